package narrate

import (
	"strings"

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
