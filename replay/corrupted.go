package replay

import (
	"slices"
	"sort"

	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// Corruption is a change that "corrupt raft" has made.
type Corruption struct {
	raftvar.Change
	Node  string
	Life  uint32
	Event int // the position of its catalog.AttrCorrupted
	At    sm.Time
}

// Corruptions returns those so far, the oldest first. A window has all earlier ones too. Do not change the slice.
func (v View) Corruptions() []Corruption {
	all := items(&v.t.corruptions)
	return slices.Clip(all[:sort.Search(len(all), func(i int) bool { return all[i].Event >= v.Events() })])
}

// noteCorruption handles catalog.AttrCorrupted.
func (t *Timeline) noteCorruption(l *nodeLife, e *sm.Event, event uint32) {
	set(&l.corrupted, event, true)
	if change, ok := raftvar.ParseChange(e.Text); ok {
		push(&t.corruptions, Corruption{Change: change, Node: l.node.name, Life: l.number, Event: int(event), At: e.At})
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
func (v View) pipelineDiffers(replication MachineView, p PeerProgress) bool {
	if replication.State() != catalog.ReplicationPipelining {
		return false
	}

	leader, peer, _ := replication.Ends()
	isIgnored := func(c Corruption) bool {
		return c.Pipelined && c.Node == leader && c.Field.Peer == peer && c.At >= replication.Since()
	}
	return len(p.Requests) > 0 || slices.ContainsFunc(v.Corruptions(), isIgnored)
}

func (v View) hasCorruptions() bool { return len(v.Corruptions()) > 0 }

// hasCorruptedVoter reports whether a user has set a variable that a running node votes by.
func (v View) hasCorruptedVoter() bool {
	for _, x := range v.Corruptions() {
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
func (v View) claimOf(entry MachineView) (_ Corruption, ok bool) {
	for _, c := range slices.Backward(v.Corruptions()) {
		if c.Field.Variable != raftvar.CommitIndex || c.Node != entry.Node() || c.Life != entry.Life() || entry.key == nil {
			continue
		}

		event, at, isCommitted := entry.reached(roleCommitted)
		if isCommitted && c.Event < int(event) {
			isInForce := at == c.At || (lifeView{entry.life, event}).commit() == c.New // the new value is recorded after its instant
			return c, isInForce && entry.key.Index <= c.New
		}
	}
	return Corruption{}, false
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

// MissingFor returns an entry that a leader's log lacks after a change of a variable, although its next request to a peer needs it.
// Otherwise, it returns 0. Raft reads the entry before the next index, and then one batch (replication.go, setupAppendEntries).
func (v View) MissingFor(leader, peer string) uint64 {
	l := v.life(leader)
	if !v.hasCorruptions() || !l.leads() || v.clusterLine() == nil {
		return 0
	}

	previous := max(v.Progress(leader, peer).Next, 1) - 1
	_, last := v.RaftEnd(leader)
	last = max(previous, min(last, previous+uint64(v.clusterLine().MaxAppendEntries)))

	log := v.LogSpan(leader)
	for index := max(previous, log.Covered()+1, log.Untracked.Last+1); index <= last; index++ {
		if l.entryAt(index) == nil && l.forgottenTerm(index) == 0 {
			return index
		}
	}
	return 0
}

// Claim returns the change of commitIndex that has made an entry count as committed on its node.
func (v View) Claim(entry *Machine) (_ Corruption, ok bool) { return v.claimOf(v.own(entry)) }
