package replay

import (
	"slices"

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

// hasCorruptedVoter reports whether a user has set a variable that a running node votes by.
func (v View) hasCorruptedVoter() bool {
	for _, x := range recorded.Corruptions(v.t, v.Events()) {
		switch x.Field.Variable {
		case raftvar.CurrentTerm, raftvar.LastLogTerm, raftvar.LastLogIndex:
			if n := v.Node(x.Node); n.Up && n.Life == x.Life {
				return true
			}
		}
	}
	return false
}

// claimOf returns the change of commitIndex that has made an entry count as committed on its node. Raft itself does not act on such
// a value. A leader applies by the index in its commitment (raft.go, leaderLoop), and a follower when a request raises its own.
func (v View) claimOf(entry MachineView) (_ recorded.Corruption, ok bool) {
	for _, c := range slices.Backward(recorded.Corruptions(v.t, v.Events())) {
		if c.Field.Variable != raftvar.CommitIndex || c.Node != entry.Node() || c.Life != entry.Life() || entry.key == nil {
			continue
		}

		event, at, isCommitted := entry.reached(roleCommitted)
		if isCommitted && c.Event < int(event) {
			isInForce := at == c.At || (lifeView{entry.life, event}).commit() == c.New // the new value is recorded after its instant
			return c, isInForce && entry.key.Index <= c.New
		}
	}
	return recorded.Corruption{}, false
}

// commitOf returns when raft committed a leader's entry. After a claim, no event shows that before the call of the FSM.
func (v View) commitOf(entry MachineView) (event uint32, at sm.Time, ok bool) {
	if _, isClaimed := v.claimOf(entry); !isClaimed {
		return entry.reached(roleCommitted)
	}

	for mv := range entry.EachMove {
		if state := entry.Kind().StateName(mv.State); state == catalog.Applying || state == catalog.Applied {
			return uint32(mv.Event), mv.At, true
		}
	}
	return 0, 0, false
}

// missingFor returns an entry that a leader's log lacks after a change of a variable, although its next request to a peer needs it.
// Otherwise, it returns 0. Raft reads the entry before the next index, and then one batch (replication.go, setupAppendEntries).
func (v View) missingFor(leader, peer string) uint64 {
	l := v.life(leader)
	if !v.hasCorruptions() || !l.leads() || v.clusterLine() == nil {
		return 0
	}

	previous := max(v.Progress(leader, peer).Next, 1) - 1
	_, last := v.RaftEnd(leader)
	last = max(previous, min(last, previous+uint64(v.clusterLine().MaxAppendEntries)))

	log := v.LogSpan(leader)
	for index := max(previous, log.Covered()+1, log.Untracked.Last+1); index <= last; index++ {
		if l.slot(index) == nil && l.forgottenTerm(index) == 0 {
			return index
		}
	}
	return 0
}

func (t asWindow) Claim(events int, entry sm.ID) (event int, ok bool) {
	v := t.At(events)
	c, ok := v.claimOf(v.Machine(entry))
	return c.Event, ok
}

func (t asWindow) MissingFor(events int, leader, peer string) uint64 {
	return t.At(events).missingFor(leader, peer)
}
