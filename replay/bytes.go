package replay

import (
	"slices"
	"time"

	"raftscope/internal/base/quantity"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file keeps the time that bytes take from looking like a stall. A patience does not cover it, because sizes have no limit.

// slowestLink returns the lowest rate of all links, or zero if none has a limit.
func (v View) slowestLink() (slowest quantity.Rate) {
	if !v.t.HasRates() {
		return 0
	}
	nodes := v.Roster()
	for _, from := range nodes {
		for _, to := range nodes {
			if r := v.Bandwidth(from, to); from != to && r > 0 && (slowest == 0 || r < slowest) {
				slowest = r
			}
		}
	}
	return slowest
}

// neverLeaves reports whether the sender of a request gives up before its kernel has taken all of it, so that it does not arrive when it
// is due. The kernel takes what the link carries in 100 ms, or 64 KiB (docs/reference/simulation.md).
func (m MachineView) neverLeaves(due sm.Time) bool {
	if !m.t().HasRates() || m.model() != catalog.AppendRPC {
		return false
	}
	options, _ := m.t().Options()
	p := m.Payload()
	afterWrite := max(100*time.Millisecond, p.Rate.Time(64<<10)) + options.Net.Hi
	return p.Rate > 0 && p.Wire == 0 && time.Duration(due-m.Born()) > options.RPCTimeout+afterWrite && p.Time() > options.RPCTimeout
}

// slowBytesThreshold returns from which time on bytes can explain a stall: they take a second, or they make a request miss its deadline.
func (w quietPeriod) slowBytesThreshold() time.Duration {
	t := w.now.timing()
	return min(time.Duration(hungAfter), t.RPCTimeout-t.request())
}

// overlaps reports whether an operation was open at some time in the window.
func (w quietPeriod) overlaps(op MachineView) bool { return op.Open() || op.Since() > w.then.Now() }

// movesBytes reports whether a node's raft has waited in the window for a disk operation with many bytes.
func (w quietPeriod) movesBytes(node string) bool {
	options, _ := w.now.t.Options()
	if options.DiskRate == 0 {
		return false
	}
	for _, kind := range []*sm.Kind{catalog.Append, catalog.Snapshot, catalog.Restore} {
		for op := range w.now.Recent(kind, node, busyKept) {
			why := op.Text(catalog.AttrWhy)
			inBackground := kind == catalog.Snapshot && why != catalog.WhyInstall && why != catalog.WhyBackup && !options.SharedDisk
			if w.overlaps(op) && !inBackground && !op.IsHeld() && op.Payload().Time() >= w.slowBytesThreshold() {
				return true
			}
		}
	}
	return false
}

// isOccupied reports whether bytes have kept a node from voting or campaigning in the window.
func (w quietPeriod) isOccupied(node string) bool {
	install := w.now.Newest(catalog.Install, node)
	streams := install.Known() && w.overlaps(install) && w.isSlowRequest(install.cause(catalog.ArrivesAs))
	return streams || w.movesBytes(node)
}

// isFed reports whether bytes explain that a follower has got nothing in the window. They are on their way, or they miss their
// deadline, which is a matter of settings.
func (w quietPeriod) isFed(leader, follower string) bool {
	options, _ := w.now.t.Options()
	if !w.now.t.HasRates() && options.SnapshotSize == 0 {
		return false
	}
	all := w.now.Requests(leader, follower)
	newest := tail(all, 2*closedBack)
	if wait, ok := w.now.Paused(follower); ok && wait.Stuck || w.isRefusedAgain(newest) {
		return false
	}
	return w.isOccupied(follower) || w.readsSnapshot(leader, follower) ||
		slices.ContainsFunc(newest, func(m *Machine) bool { return w.isSlowRequest(w.now.Of(m)) })
}

// readsSnapshot reports whether a leader is reading a large snapshot for a follower.
func (w quietPeriod) readsSnapshot(leader, follower string) bool {
	return slices.ContainsFunc(w.now.Unfinished(catalog.Replication), func(m MachineView) bool {
		from, to, _ := m.Ends()
		return from == leader && to == follower && m.Payload().Time() > 0
	})
}

// isSlowRequest reports whether a request was open in the window, and slow because of its bytes. It may be the zero view.
func (w quietPeriod) isSlowRequest(request MachineView) bool {
	if !request.Known() || !w.overlaps(request) {
		return false
	}
	p := request.Payload()
	_, took := w.now.Motion(request)
	if request.model() == catalog.InstallRPC { // its deadline grows with its size
		return p.Known() && (request.Open() || time.Duration(took) >= w.slowBytesThreshold())
	}
	onWire := p.Wire
	if p.Rate > 0 && p.Wire == 0 {
		onWire = max(p.Time(), time.Duration(took))
	}
	return onWire+w.now.clusterLine().DiskRate.Time(p.Size) >= w.slowBytesThreshold()
}

// isRefusedAgain reports whether the last two answers to some requests reject the same one. More bytes will not help then.
func (w quietPeriod) isRefusedAgain(requests []*Machine) bool {
	ended := slices.DeleteFunc(slices.Clone(requests), func(m *Machine) bool { return w.now.Of(m).Open() })
	if len(ended) < 2 {
		return false
	}
	a, b := w.now.Of(ended[len(ended)-2]), w.now.Of(ended[len(ended)-1])
	qa, qb := a.request(), b.request()
	qa.entries = qb.entries // the leader may have more by now
	return a.StateName() == catalog.Rejected && b.StateName() == catalog.Rejected && qa == qb && !qa.pipelined
}
