package narrate

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func (s *stepEvents) describeLeader(c *machineChange) {
	e := s.first(catalog.Election, c.node, catalog.Won)
	if e == nil {
		s.say(rankRole, leaderWords(s.after, c.node))
		return
	}
	e.described = true
	s.markDescribed(catalog.VoteRPC, c.node, catalog.Done)
	s.markDescribed(catalog.Meta, c.node, catalog.Done)
	b := facts.CountRound(s.after, e.m, catalog.VoteRPC)
	why := voteShare(b) + " votes, " + grantedBy(b)
	if len(b.Votes) == 1 {
		why = "its own vote, which alone is a majority"
	}
	s.say(rankRole, leaderWords(s.after, c.node), ", with ", why,
		". It first stores a no-op, because older entries only commit together with a new one")
}

func (s *stepEvents) describeCandidate(c *machineChange, old replay.NodeState) {
	text := becomesCandidate(s.after, c.node)
	// A leadership transfer skips the pre-vote, so only the timer leads to one.
	timedOut := s.logged(c.node, "heartbeat timeout reached") || s.first(catalog.Election, c.node, catalog.PreVoting) != nil
	if c.hasSet(catalog.AttrTimedOut) {
		text += ", since you made its heartbeat timer expire"
	} else if timedOut && old.Leader != "" {
		text += ", since it has heard nothing from its leader " + old.Leader + " for its HeartbeatTimeout"
	} else if timedOut {
		text += ", since it has heard from no leader for its HeartbeatTimeout"
	}
	text += s.asked(c.node)
	if e := s.first(catalog.Election, c.node, ""); e != nil && e.born {
		e.described = true
		text += ". " + s.firstStep(e, s.after.Node(c.node).Term)
		if e.entered(catalog.Voting) {
			text += s.markTermWrite(c.node)
		}
	}
	s.say(rankRole, text)
}

// asked names the leader that asked the node to start an election.
func (s *stepEvents) asked(node string) (because string) {
	s.find(catalog.TimeoutNow, "", catalog.Delivered, func(c *machineChange) {
		if c.to == node && !c.done {
			c.described = true
			because = " because " + c.from + " asked it to (TimeoutNow)"
		}
	})
	return because
}

// firstStep says what the candidate does first.
func (s *stepEvents) firstStep(e *machineChange, term uint64) string {
	switch {
	case e.entered(catalog.PreVoting) && e.entered(catalog.Voting):
		return "Its own vote is a majority, so it writes that term" + s.medium(e).toIts() + " immediately"
	case e.entered(catalog.Voting):
		return "It writes that term" + s.medium(e).toIts() + ", then asks the others for their votes"
	}
	return "It asks the others whether they would vote for it, and stays in term " + itoa(term) + " until a majority would"
}

// markTermWrite marks the write of a candidate's new term. It returns the fault on that write.
func (s *stepEvents) markTermWrite(node string) (fault string) {
	s.find(catalog.Meta, node, "", func(c *machineChange) {
		if c.born && c.m.Subject() == catalog.KeyCurrentTerm {
			c.described = true
			fault = s.withFault(c, false)
		}
	})
	return fault
}

// describeElections describes elections of nodes that stay candidates.
func (s *stepEvents) describeElections() {
	s.describeEach(catalog.Election, "", catalog.TimedOut, func(c *machineChange) {
		text := c.node + "'s election for " + c.m.Subject() + " has found no majority in time" + whyElection(s.after, c)
		s.find(catalog.Node, c.node, "", func(life *machineChange) {
			if life.hasSet(catalog.AttrTimedOut) {
				life.described = true
				text = electionTimerExpires(c.node) + ", which ends its election for " + c.m.Subject()
			}
		})
		s.find(catalog.Election, c.node, "", func(next *machineChange) {
			if next.born {
				next.described = true
				if text += "; it tries again"; next.m.Subject() != c.m.Subject() {
					text += ", for " + next.m.Subject()
				}
				if !next.entered(catalog.PreVoting) {
					text += s.markTermWrite(c.node)
				}
			}
		})
		s.say(rankRole, text)
	})
	s.describeEach(catalog.Election, "", catalog.Voting, func(c *machineChange) {
		s.markDescribed(catalog.PreVoteRPC, c.node, catalog.Done)
		b := facts.CountRound(s.after, c.m, catalog.PreVoteRPC)
		s.say(rankRole, c.node, " would get ", voteShare(b), " votes, ", grantedBy(b), ", so it raises its term to ",
			itoa(catalog.ParseLabel(c.m.Subject()).Term), ". It writes that", s.medium(c).toIts(), " before it asks for real votes", s.markTermWrite(c.node))
	})
	s.describeEach(catalog.Election, "", catalog.Lost, func(c *machineChange) {
		s.say(rankRole, c.node, " gives up its election for ", c.m.Subject())
	})
	s.describeVoteRequests(catalog.PreVoteRPC, "pre-vote")
	s.describeVoteRequests(catalog.VoteRPC, "vote")
	s.describeNewLeaders()
}

// whyElection lists how the peers answered in an election that timed out.
func whyElection(v replay.View, c *machineChange) string {
	b := facts.CountRound(v, c.m, facts.RoundOf(c.m))
	who := func(names []string, did string) string { return Around(", ", List(names), did) }
	all := who(b.Peers(facts.Granted), " agreed") + who(b.Peers(facts.Denied), " denied it") + who(append(b.Peers(facts.Unanswered), b.Peers(facts.Awaited)...), " did not answer")
	return Around(" (", strings.TrimPrefix(all, ", "), ")")
}

// whyLost names the peers that denied their vote, and the first one's reason.
func whyLost(v replay.View, c *machineChange) string {
	b := facts.CountRound(v, c.m, facts.RoundOf(c.m))
	return Around(". Before that, ", List(b.Peers(facts.Denied)), " had refused to vote for it") + whyDenied(v, b.FirstNo())
}

// describeNewLeaders describes nodes that learn of a leader or lose theirs.
func (s *stepEvents) describeNewLeaders() {
	s.find(catalog.Node, "", "", func(c *machineChange) {
		e, ok := c.attr(catalog.AttrLeader)
		if !ok || len(c.moves) > 0 || e.Text == s.before.Node(c.node).Leader {
			return
		}
		c.described = true
		switch e.Text {
		case "":
			if c.hasSet(catalog.AttrTimedOut) {
				s.say(rankRole, timerExpires(c.node), ". It is not a voter, so it starts no election")
				return
			}
			if !s.after.Quorum(c.node).HasVote() && !s.writesMeta(c.node) { // there is no newer term, so it was raft's timer
				s.say(rankRole, c.node, " has heard nothing from its leader ", s.before.Node(c.node).Leader, " for its HeartbeatTimeout. It is not a voter, so it starts no election, and knows no leader until one reaches it")
				return
			}
			s.say(rankVote, c.node, " no longer knows a leader")
		case c.node:
			s.say(rankVote, c.node, " knows itself as leader")
		default:
			s.say(rankVote, c.node, " hears from ", clipLabel(e.Text), " as leader of term ", itoa(s.after.Node(c.node).Term), " and follows it")
		}
	})
}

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
