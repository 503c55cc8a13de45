package paper

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// recordedReason is what a run records about why a node has acted. At most one field is set.
type recordedReason struct {
	rejection catalog.RejectionCause // of a request that it handles
	heartbeat catalog.RefusalCause   // in the answer to its heartbeat
	stepDown  facts.StepDownCause    // as a leader
	timer     bool                   // it campaigns, and nobody has told it to
	preVote   bool                   // its election has timed out before the real vote
	nextIndex bool                   // a user has set that, and no pipeline ignores it
}

// nodeDecision is one act of a node, with its reason.
type nodeDecision struct {
	recordedReason
	node, peer    string
	term          uint64             // that the reason names
	op            replay.MachineView // that has the reason
	before, after replay.View        // its instant
}

// decisionAt reads an event of the instant between two moments. The reason is zero if the event has none.
func decisionAt(before, after replay.View, event int) nodeDecision {
	e := after.Timeline().Event(event)
	isCorruption := e.Type == sm.Attributed && e.Key == catalog.AttrCorrupted
	if !isCorruption && !facts.IsMove(e.Type) {
		return nodeDecision{}
	}

	m := after.Machine(e.Machine)
	d := nodeDecision{node: e.Node, op: m, before: before, after: after}
	switch {
	case isCorruption:
		change, ok := raftvar.ParseChange(e.Text)
		d.nextIndex = ok && change.Field.Variable == raftvar.NextIndex && !change.Pipelined
		d.peer = change.Field.Peer

	case facts.IsKind(m, catalog.Node) && before.Node(e.Node).Role == catalog.Leader:
		s, _ := facts.StepDownAfter(after, e.Node, event)
		d.stepDown = s.Cause
		d.peer = s.Peer
		d.term = s.PeerTerm

	case facts.IsKind(m, catalog.Election) && e.Type == sm.Born:
		d.timer = m.Number(catalog.AttrTimeoutNow) == 0 && !facts.IsForcedTimeout(after, m)

	case facts.IsKind(m, catalog.Election):
		d.preVote = facts.IsIn(m, catalog.TimedOut) && facts.RoundOf(m) == catalog.PreVoteRPC
		d.term = after.Node(e.Node).Term

	case facts.IsKind(m, catalog.Heartbeat) && facts.IsIn(m, catalog.Rejected):
		r := catalog.ParseRefusal(m.Text(catalog.AttrReason))
		d.heartbeat = r.Cause
		d.term = r.Term
		d.node, d.peer, _ = m.Ends()

	case facts.IsIn(m, catalog.Rejected):
		r := facts.RejectionOf(m)
		d.rejection = r.Cause
		d.term = r.Term
		d.peer, d.node, _ = m.Ends()
	}
	return d
}

// The paper has some of these reasons too. The following conditions single out the decisions that it would make differently.

// deniesDueVote reports whether the voter's leader has been silent for too long, and the candidate's log is new enough.
func (d nodeDecision) deniesDueVote() bool {
	v := d.after
	if !facts.RefusesAfterSilence(v.Timeline(), d.op) || !v.Quorum(d.peer).UpToDate(d.node) {
		return false
	}

	if isUp := func(voter string) bool { return v.Node(voter).Up }; !v.Quorum(d.peer).Majority(isUp) { // it would lose in the paper too
		return false
	}

	// If only its lease has silenced the leader, the paper's voter would still get heartbeats, and refuse too.
	leader := v.Node(v.Node(d.node).Leader)
	s, _ := facts.LastStepDown(v, leader.Name)
	wouldBeHeard := s.Cause == facts.LeaseExpired && leader.Up && !leader.Frozen && !v.IsCut(leader.Name, d.node)
	return !wouldBeHeard
}

// lacksLeader reports whether a majority is out of the candidate's reach, and nobody leads. Only then do all terms stay as they are.
func (d nodeDecision) lacksLeader() bool {
	q := d.after.Quorum(d.node)
	return d.after.NewestLeader() == "" && !q.Majority(q.Reaches)
}

func (d nodeDecision) keepsTerm() bool { return d.after.Node(d.node).Term < d.term }

func (d nodeDecision) keepsLeading() bool {
	return d.keepsTerm() && d.after.Node(d.node).Role == catalog.Leader
}

func (d nodeDecision) lacksEntry() bool {
	return d.after.MissingFor(d.node, d.peer) > d.after.Node(d.node).Last
}

// precedesElectionTimeout reports whether a follower has surely heard from a leader, or started, within its ElectionTimeout.
func (d nodeDecision) precedesElectionTimeout() bool {
	n := d.before.Node(d.node)
	timeouts := facts.TimeoutsOf(d.after, d.node)
	if n.Role != catalog.Follower || timeouts.Election <= timeouts.Heartbeat {
		return false
	}
	silentSince := max(facts.TimerOf(d.before, n).Contact.Lo, d.before.Newest(catalog.Node, d.node).Born())
	return d.after.Now()-silentSince < timeouts.Election
}

// repeatsTerm reports whether the follower has just rejected the same leader over the next entry, which has the same term.
func (d nodeDecision) repeatsTerm() bool {
	const requestsBack = 16 // heartbeats can come in between

	index := facts.RejectionOf(d.op).Index
	for earlier := range d.after.Recent(catalog.AppendFollower, d.node, requestsBack) {
		r := facts.RejectionOf(earlier)
		isSameLeader := earlier.Number(catalog.AttrTerm) == d.op.Number(catalog.AttrTerm)
		if isSameLeader && r.Cause == d.rejection && r.Term == d.term && r.Index == index+1 {
			return true
		}
	}
	return false
}
