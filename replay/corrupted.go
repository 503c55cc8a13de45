package replay

import (
	"slices"

	"raftscope/internal/base/election"
	"raftscope/internal/base/raftvar"
	"raftscope/internal/grammar/recorded"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// noteCorruption handles catalog.AttrCorrupted.
func (t *Timeline) noteCorruption(l *life, e *sm.Event, event uint32) {
	set(&l.corrupted, event, true)
	if change, ok := raftvar.ParseChange(e.Text); ok {
		recorded.AddCorruption(t, recorded.Corruption{Change: change, Node: l.node.name, Life: l.number, Event: int(event), At: e.At})
	}
}

// isCorrupted reports whether a user has set a variable of raft in this life. Its term and its indexes then no longer follow from
// each other, and the events have raft's own values.
func (l lifeView) isCorrupted() bool { return stepAt(&l.corrupted, l.n) }

// termOfReplication returns the term in the requests of a replication that began at an event. It has its own copy of the leader's.
func (l lifeView) termOfReplication(began uint32) uint64 {
	if l.isCorrupted() {
		l.n = began + 1
	}
	return l.term()
}

// pipelineDiffers reports whether a replication is a pipeline whose own next index may differ from raft's field. It copies the
// field when it begins, and is ahead of it by the entries in flight.
func (v View) pipelineDiffers(replication MachineView, p Progress) bool {
	if replication.State() != catalog.ReplicationPipelining {
		return false
	}

	leader, peer, _ := replication.Ends()
	isIgnored := func(c recorded.Corruption) bool {
		return c.Pipelined && c.Node == leader && c.Field.Peer == peer && c.At >= replication.Since()
	}
	return len(p.Requests) > 0 || slices.ContainsFunc(recorded.Corruptions(v.t, v.Events()), isIgnored)
}

func (v View) hasCorruptions() bool { return len(recorded.Corruptions(v.t, v.Events())) > 0 }

// allowForCorruptions takes away what the proof of safety cannot rely on after a user has set raft's variables.
func (v View) allowForCorruptions(c *election.Cluster) {
	for _, x := range recorded.Corruptions(v.t, v.Events()) {
		c.Committed = catalog.Position{}
		switch x.Field.Variable {
		case raftvar.CurrentTerm, raftvar.LastLogTerm, raftvar.LastLogIndex:
			n := v.Node(x.Node)
			c.Unsound = c.Unsound || n.Up && n.Life == x.Life
		}
	}
}

// isCommittedTooEarly reports whether a node can win without a committed entry, because a user has set raft's variables.
func (v View) isCommittedTooEarly(entry *Machine) bool {
	return v.hasCorruptions() && v.electorate(stakeOf(entry)).Safety().Risk == election.AtRisk
}
