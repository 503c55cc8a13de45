package facts

import (
	"sort"

	"raftscope/internal/base/bounds"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// applyingMax is among how many committed entries [EntryInApply] looks. Only entries without a command come before the one it wants.
const applyingMax = 256

// EntryInApply returns the entry that a running node's state machine is applying, or the zero view. It can be a catalog.FSMApply.
func EntryInApply(v replay.View, node string) replay.MachineView {
	n := v.Node(node)
	if IsTampered(v) { // a lowered commit index takes nothing back from the FSM
		n.Commit = n.Last
	}
	if !n.Up || n.Applied >= n.Commit {
		return replay.MachineView{}
	}
	if m := openFSMApply(v, node); m.Known() {
		return m
	}
	for _, e := range v.LogBetween(node, n.Applied+1, min(n.Commit, n.Applied+applyingMax)) {
		if entry := v.Of(e); entry.StateName() == catalog.Applying {
			return entry
		}
	}
	return replay.MachineView{}
}

// openFSMApply returns the first fsm-apply of the call in progress, or the zero view.
func openFSMApply(v replay.View, node string) (first replay.MachineView) {
	for m := range v.Recent(catalog.FSMApply, node, bounds.BatchMax) {
		if !m.Open() {
			break
		}
		first = m
	}
	return first
}

// EntryAt returns the entry that a node's state machine has just got for an index, or else the one in its log, or the zero view.
func EntryAt(v replay.View, node string, index uint64) replay.MachineView {
	for m := range v.Recent(catalog.FSMApply, node, bounds.BatchMax) {
		if IndexOf(m.Machine) == index && m.Life() == v.Node(node).Life {
			return m
		}
	}
	for _, entry := range v.LogBetween(node, index, index) {
		return v.Of(entry)
	}
	return replay.MachineView{}
}

// SnapshotInCapture returns the snapshot for which a simulated node is in FSM.Snapshot, or the zero view.
func SnapshotInCapture(v replay.View, node string) replay.MachineView {
	for m := range v.Recent(catalog.Snapshot, node, snapshotsBack) {
		if m.Open() && m.Number(catalog.AttrCaptureDue) > 0 && m.Number(catalog.AttrCaptured) == 0 {
			return m
		}
	}
	return replay.MachineView{}
}

// BlockingApply returns the entry that a node is applying, if a request waits because the queue of its state machine is full.
// The number of waiting entries cannot show that, because the queue holds batches.
func BlockingApply(v replay.View, node string) replay.MachineView {
	if n := v.Node(node); n.Commit <= n.Applied || n.Paused || MainBlockerOf(v, node).Main.Known() {
		return replay.MachineView{}
	}
	const back = 4 // the newest request may have just arrived
	for _, kind := range [...]*sm.Kind{catalog.AppendFollower, catalog.Apply} {
		for m := range v.Recent(kind, node, back) {
			waits := m.Open() && m.Since() < v.Now() && (kind != catalog.Apply || m.StateName() == catalog.Queued)
			if waits && FSMQueueFull(v, node, m.Since(), v.Now()) {
				return EntryInApply(v, node)
			}
		}
	}
	return replay.MachineView{}
}

// FSMQueueSize is how many batches fit into fsmMutateCh (api.go, NewRaft). No option sets it.
const FSMQueueSize = 128

// FSMQueueFull reports whether a main goroutine that had nothing else to do in some time was blocked in processLogs. No event
// says so. In virtual time, nothing else can keep it while the state machine has work. On a real clock, the state machine must
// be behind by enough disk writes, because each makes at most two batches.
func FSMQueueFull(v replay.View, node string, from, to sm.Time) bool {
	const noticeable = 1e6 // on a real clock, every request waits a little
	virtual := v.Records().Repeatable
	if !virtual && to-from < noticeable {
		return false
	}
	for _, at := range [...]sm.Time{from, from + (to-from)/2, max(from, to-1)} {
		then := ViewAt(v, at)
		n := then.Node(node)
		if n.Commit <= n.Applied+FSMQueueSize {
			continue
		}
		if virtual && IsTampered(then) { // a raised commit index queues nothing
			return n.Last > n.Applied+FSMQueueSize && IsFSMBusy(then, node)
		}
		if virtual {
			return true
		}
		writes := then.ByKindOn(catalog.Append, node)
		applied := sort.Search(len(writes), func(i int) bool {
			_, last, _ := writes[i].Range()
			return last > n.Applied
		})
		if 2*(len(writes)-applied) > FSMQueueSize {
			return true
		}
	}
	return false
}

// isAppliedUncommitted reports whether a real server has applied the entry of a write, although raft has only committed another one.
func isAppliedUncommitted(v replay.View, o replay.Outcome) bool {
	if o.Fate != replay.FateApplied || !v.Records().FSMResults {
		return false
	}
	_, isCommitted := v.Decided(o)
	return !isCommitted && v.CommittedInstead(o.Entry) != nil
}

// IsFSMBusy reports whether a simulated node is in a call of its state machine.
func IsFSMBusy(v replay.View, node string) bool {
	return EntryInApply(v, node).Known() || SnapshotInCapture(v, node).Known() || IsOpen(v.Newest(catalog.Restore, node))
}

// ReplaysUntil returns when a life of a node had applied the entries that it found on its disk. A restart empties the FSM, so raft
// passes it the whole log after the snapshot again. The result is Forever while that lasts, and 0 for a first life.
func ReplaysUntil(v replay.View, life replay.MachineView) sm.Time {
	node := life.Node()
	previous := ViewBefore(v, life).Newest(catalog.Node, node)
	if !previous.Known() || previous.Machine == life.Machine {
		return 0
	}

	found := LastStored(v.Timeline().At(LastMove(previous)), node)
	isOver := func(then replay.View) bool {
		n := then.Node(node)
		applied := max(n.Applied, n.Snapshot)
		next := EntryAt(then, node, applied+1)
		isReplaced := next.Known() && !isLoaded(next)
		return applied >= found || isReplaced || !IsOpen(then.Of(life.Machine))
	}
	if !isOver(v) {
		return Forever
	}
	return FirstView(v, life.BornEvent()+1, isOver).Now()
}
