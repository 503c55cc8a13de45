package narrate

import (
	"cmp"
	"slices"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeRoles describes nodes that become leader, candidate or follower.
func (s *stepEvents) describeRoles() {
	s.find(catalog.Node, "", "", func(c *machineChange) {
		old := s.before.Node(c.node)
		switch {
		case c.entered(catalog.Leader):
			s.describeLeader(c)
		case c.entered(catalog.Candidate):
			s.describeCandidate(c, old)
		case c.entered(catalog.Follower) && old.Role == catalog.Leader:
			s.say(rankRole, stepsDown(s.before, c.node), s.whyFollows(c.node))
		case c.entered(catalog.Follower):
			s.describeLostElection(c)
		default:
			return
		}
		c.described = true
	})
}

// describeLostElection describes a candidate that becomes follower.
func (s *stepEvents) describeLostElection(c *machineChange) {
	lost := ""
	s.describeEach(catalog.Election, c.node, catalog.Lost, func(e *machineChange) {
		lost = whyLost(s.after, e)
	})
	s.say(rankRole, stepsDown(s.before, c.node), s.whyFollows(c.node), lost)
}

// whyFollows says why a leader or a candidate becomes follower, or "" if the events do not say.
func (s *stepEvents) whyFollows(node string) string {
	down, _ := facts.StepDownAfter(s.after, node, s.from)
	if down.PeerTerm > 0 {
		s.stepped = append(s.stepped, node)
	}
	if c := s.changeOf(down.By); c != nil && down.Cause == facts.NewerAnswer {
		c.described = true
	}
	if down.Cause == facts.LeaseExpired && len(down.Silent) > 0 {
		s.describeSilence(node, down.Silent)
	}
	return Colon(whyStepsDown(down, inPresent))
}

// describeSilence names the voters that let a lease expire.
func (s *stepEvents) describeSilence(leader string, all []facts.PeerSilence) {
	var silent []string
	var longest time.Duration
	failed := ""
	for _, x := range all {
		least := "at least "
		switch {
		case isFailedContact(s.after, leader, x.Peer, x.For):
			failed = ". The real silence is longer, because raft mistook a failed request for a response"
		case isEndOfPipeline(s.after, leader, x.Peer, x.For):
			failed = cmp.Or(failed, ". The real silence can be longer, because raft even counts a pipeline's failure as a response")
		default:
			least = ""
		}
		silent = append(silent, "from "+clipLabel(x.Peer)+" for "+least+x.For.Round(time.Millisecond).String())
		longest = max(longest, x.For)
	}
	s.important = true
	s.say(rankSilence, leader, " has heard nothing ", List(silent), failed, s.notDue(leader, longest))
}

// contactError is the tolerance for matching an event with the start of a silence that raft has logged.
const contactError = time.Millisecond

// isFailedContact reports whether raft's last contact with the peer was a failed request on a
// pipeline. Raft counts it as contact, because pipelineDecode does not look at the error.
func isFailedContact(v replay.View, leader, peer string, silence time.Duration) bool {
	const back = 256
	for m := range v.Recent(catalog.AppendRPC, leader, back) {
		if _, to := endsOf(m); to != peer || m.StateName() != catalog.Failed || m.Number(catalog.AttrPipelined) == 0 {
			continue
		}
		if ago := time.Duration(v.Now() - m.Since()); (ago - silence).Abs() < contactError {
			return true
		}
	}
	return false
}

// isEndOfPipeline reports whether the pipeline to the peer ended at raft's last contact. An idle leader's requests are
// hidden, so that end is the only trace of their failure.
func isEndOfPipeline(v replay.View, leader, peer string, silence time.Duration) bool {
	replication := facts.NewestTo(v, catalog.Replication, leader, peer, replicationsBack)
	if !replication.Known() {
		return false
	}

	return slices.ContainsFunc(replication.Moves(), func(move replay.Move) bool {
		ago := time.Duration(v.Now() - move.At)
		return move.From == catalog.ReplicationPipelining && (ago-silence).Abs() < contactError
	})
}

// notDue says that the leader had no heartbeat to send while its lease ran. Its lease is then too
// short for its HeartbeatTimeout.
func (s *stepEvents) notDue(leader string, silence time.Duration) string {
	every := time.Duration(facts.HeartbeatInterval(s.before, leader))
	if every <= silence {
		return ""
	}
	return ". But no heartbeat was due: it sends one every " + every.String() + " to " + (2 * every).String() +
		" (a tenth to a fifth of HeartbeatTimeout), and its lease is shorter than that"
}

// awaitsLeader says how long a node that has just started waits for a leader.
func awaitsLeader(v replay.View, node string) string {
	if !v.Quorum(node).HasVote() {
		return "waits for a leader: it is not a voter, so it starts no election"
	}
	return "waits for a leader until its HeartbeatTimeout expires"
}

// writesMeta reports whether a node writes its term or its vote.
func (s *stepEvents) writesMeta(node string) bool {
	return slices.ContainsFunc(s.changes, func(c *machineChange) bool { return c.node == node && c.kind == catalog.Meta })
}
