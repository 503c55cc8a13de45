package stuck

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// shutdowns reports the nodes on which Raft.Shutdown does not return.
func (m moment) shutdowns() (all []Item) {
	for _, node := range m.Nodes() {
		n := m.Node(node)
		if then := m.then.Node(node); !n.Stopping || !then.Stopping || then.Life != n.Life {
			continue
		}
		called := facts.First(m.View, 0, func(v replay.View) bool { return v.Node(node).Life == n.Life && v.Node(node).Stopping }).Now()
		op := ShutdownWait(m.View, n)
		line := fmt.Sprintf("%s has been shutting down for %s: it waits for %s", node, m.since(called), m.awaitedText(op))
		if kept := m.keptByHeartbeats(n, op); len(kept) > 0 {
			line += ". Its heartbeats continue, and keep " + human.JoinAnd(kept) + " from electing another leader"
		}
		all = append(all, Item{Shutdown, node, 1, called, line})
	}
	return all
}

func (m moment) awaitedText(op replay.MachineView) string {
	if !op.Known() { // heartbeats have no machines
		return "its heartbeats in flight to be answered, or to time out (rpc-timeout)"
	}
	_, peer, _ := op.Ends()
	switch kind := op.Kind().Model(); {
	case kind == catalog.Replication:
		return "its deadlocked replication to " + peer + " (see raftscope bug stuck-replication)"
	case kind == catalog.Entry:
		_, index, _ := op.Position()
		return fmt.Sprintf("its FSM.Apply of entry %d%s", index, byUser(op))
	case latency.Capturing(m.View, op.Node()).Machine == op.Machine:
		return "its FSM.Snapshot"
	case catalog.IsDisk(kind):
		return "its disk to finish " + op.Name() + byUser(op)
	}
	return peer + " to answer " + op.Name() + byUser(op) + ", or for rpc-timeout"
}

// keptByHeartbeats returns the nodes that still follow a stopping leader because of its heartbeats. Those to a peer only end with
// its replication (replication.go, replicate), and all replications only end with the main goroutine (raft.go, runLeader).
func (m moment) keptByHeartbeats(leader replay.NodeState, op replay.MachineView) (kept []string) {
	if !op.Known() || leader.Role != catalog.Leader || m.leader != "" {
		return nil
	}
	disk := m.busyDisk(leader.Name)
	mainBusy := disk.Known() && disk.Kind().Model() != catalog.Compact
	for _, node := range m.Nodes() {
		n := m.Node(node)
		if node == leader.Name || !n.Up || n.Leader != leader.Name || !facts.HearsLeader(m.View, leader.Name, node) {
			continue
		}
		// A follower that gets no heartbeats gives up within seconds. Until then, only the awaited one is certain.
		if _, peer, _ := op.Ends(); peer == node || mainBusy {
			kept = append(kept, node)
		}
	}
	return kept
}

// recentMax is how many of a node's newest replications or requests ShutdownWait looks at.
const recentMax = 64

// ShutdownWait returns what keeps a goroutine of a stopping node from ending: a deadlocked replication, a disk operation, an entry
// in FSM.Apply, FSM.Snapshot or a request. Of several, it returns the one that lasts longest. It returns the zero view if no event shows one.
func ShutdownWait(v replay.View, n replay.NodeState) (last replay.MachineView) {
	for m := range v.Recent(catalog.Replication, n.Name, recentMax) {
		if m.Life() == n.Life && (m.StateName() == catalog.Stuck || m.Kind().StateName(m.StateBefore()) == catalog.Stuck) {
			return m
		}
	}
	var all []replay.MachineView
	for _, kind := range diskKinds {
		if m := v.Newest(kind, n.Name); m.Known() && m.Life() == n.Life && m.Open() && (m.IsHeld() || m.Due() != 0 || v.Timeline().WallClock()) {
			all = append(all, m)
		}
	}
	all = append(all, Applying(v, n.Name), latency.Capturing(v, n.Name), awaitedRequest(v, n))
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
