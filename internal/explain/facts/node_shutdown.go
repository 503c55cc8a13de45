package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// recentMax is how many of a node's newest replications or requests ShutdownWait looks at.
const recentMax = 64

// ShutdownWait returns what keeps a goroutine of a stopping node from ending: a deadlocked replication, one that reads a
// snapshot, a disk operation, an entry in FSM.Apply, FSM.Snapshot or a request. Of several, it returns the one that lasts longest.
// It returns the zero view if no event shows one.
func ShutdownWait(v replay.View, n replay.NodeState) (last replay.MachineView) {
	var all []replay.MachineView
	for m := range v.Recent(catalog.Replication, n.Name, recentMax) {
		if m.Life() == n.Life && (m.StateName() == catalog.Stuck || m.Kind().StateName(m.StateBefore()) == catalog.Stuck) {
			return m
		}
		if IsReading(m) {
			all = append(all, m)
		}
	}
	for _, kind := range catalog.DiskKinds() {
		m := v.Newest(kind, n.Name)
		if !m.Known() || m.Life() != n.Life || !m.Open() {
			continue
		}
		// Only a simulated disk says when an operation is due.
		if hasTheDisk := m.IsHeld() || m.Due() != 0 || !v.Records().Repeatable; hasTheDisk {
			all = append(all, m)
		}
	}
	all = append(all, EntryInApply(v, n.Name), SnapshotInCapture(v, n.Name), awaitedRequest(v, n))
	for _, m := range slices.DeleteFunc(all, func(m replay.MachineView) bool { return !m.Known() }) {
		if !last.Known() || !last.IsHeld() && (m.IsHeld() || dueOf(m) > dueOf(last)) {
			last = m
		}
	}
	return last
}

func dueOf(m replay.MachineView) sm.Time {
	return max(m.Due(), sm.Time(m.Number(catalog.AttrCaptureDue)))
}

// awaitedRequest returns the oldest request for whose answer a goroutine of the node waits. On a pipeline, it only
// waits if another request follows.
func awaitedRequest(v replay.View, n replay.NodeState) (oldest replay.MachineView) {
	followed := map[string]bool{}
	for _, kind := range []*sm.Kind{catalog.AppendRPC, catalog.Heartbeat, catalog.InstallRPC, catalog.VoteRPC, catalog.PreVoteRPC} {
		for m := range v.Recent(kind, n.Name, recentMax) {
			if m.Life() != n.Life || !m.Open() {
				continue
			}
			if _, peer, _ := m.Ends(); m.Number(catalog.AttrPipelined) != 0 && !followed[peer] {
				followed[peer] = true
			} else if !oldest.Known() || m.ID() < oldest.ID() {
				oldest = m
			}
		}
	}
	return oldest
}
