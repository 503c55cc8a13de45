package stuck

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// shutdowns reports the nodes on which Raft.Shutdown does not return.
func (m stuckCheck) shutdowns() (all []Item) {
	for _, node := range m.Nodes() {
		n := m.Node(node)
		if then := m.then.Node(node); !n.Stopping || !then.Stopping || then.Life != n.Life {
			continue
		}
		called := facts.FirstView(m.View, 0, func(v replay.View) bool { return v.Node(node).Life == n.Life && v.Node(node).Stopping }).Now()
		op := facts.ShutdownWait(m.View, n)
		line := fmt.Sprintf("%s has been shutting down for %s: it waits for %s", node, m.since(called), m.awaitedText(op))
		if kept := m.keptByHeartbeats(n, op); len(kept) > 0 {
			line += ". Its heartbeats continue, and keep " + human.JoinAnd(kept) + " from electing another leader"
		}
		all = append(all, Item{Kind: Shutdown, Node: node, Count: 1, Since: called, Line: line, Cause: m.causedBy(op)})
	}
	return all
}

func (m stuckCheck) awaitedText(op replay.MachineView) string {
	if !op.Known() { // heartbeats have no machines
		return "something that is not recorded, such as a heartbeat in flight (rpc-timeout)"
	}
	_, peer, _ := op.Ends()
	switch kind := op.Kind().Model(); {
	case facts.IsReading(op):
		return "its disk to read the snapshot for " + peer + ByUser(m.View, op)
	case kind == catalog.Replication:
		return "its deadlocked replication to " + peer + " (see raftscope bug stuck-replication)"
	case kind == catalog.Entry:
		return fmt.Sprintf("its FSM.Apply of entry %d%s", facts.IndexOf(op.Machine), ByUser(m.View, op))
	case facts.SnapshotInCapture(m.View, op.Node()).Machine == op.Machine:
		return "its FSM.Snapshot"
	case catalog.IsDisk(kind):
		return "its disk to finish " + latency.NounOf(op.Machine) + ByUser(m.View, op)
	}
	return peer + " to answer " + latency.NounOf(op.Machine) + ByUser(m.View, op) + ", or for rpc-timeout"
}

// keptByHeartbeats returns the nodes that still follow a stopping leader because of its heartbeats. Those to a peer only end with
// its replication (replication.go, replicate), and all replications only end with the main goroutine (raft.go, runLeader).
func (m stuckCheck) keptByHeartbeats(leader replay.NodeState, op replay.MachineView) (kept []string) {
	if !op.Known() || leader.Role != catalog.Leader || m.leader != "" {
		return nil
	}
	mainBusy := facts.MainBlockerOf(m.View, leader.Name).Main.Known()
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
