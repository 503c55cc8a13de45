package narrate

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeMeta describes writes of the term and the vote.
func (s *stepEvents) describeMeta(c *machineChange) {
	what := metaWords(s.after, c.m)
	if !c.done {
		switch {
		case c.failed:
			s.say(rankDiskDone, c.node, diskFailureWords(c, "write", "written", what+s.medium(c).toIts()), failureReason(c), withoutVote(s.after, c))
		case c.born:
			s.say(rankDiskBegun, c.node, writesWords(c), what, s.medium(c).toIts(), s.withFault(c, false))
		default:
			s.say(rankDiskBegun, s.diskBegins(c), "write ", what)
		}
		return
	}
	text := c.node + " has " + what + s.medium(c).inIts()
	cause := s.cause(c, catalog.Persists)
	if next := s.first(catalog.Meta, c.node, ""); next != nil && next.born {
		next.described = true
		why := ""
		if facts.IsKind(cause, catalog.Vote) {
			from, _ := endsOf(cause)
			why = ". Its response to " + from + " must wait"
		}
		s.say(rankDiskDone, text, " and", writesWords(next), metaWords(s.after, next.m), s.withFault(next, false), why)
		return
	}
	isOwnVote := facts.IsKind(cause, catalog.Election) && formOf(c.m) == catalog.LabelVoteFor
	switch {
	case !cause.Known() && formOf(c.m) == catalog.LabelTerm && !s.before.HasStarted(c.node) && s.changeOf(s.after.Newest(catalog.Restore, c.node)) == nil:
		if !s.after.Node(c.node).Up {
			return // the start failed: it cannot read its disk
		}
		s.say(rankLife, c.node, " is ready, in ", c.m.Label(), ", and ", awaitsLeader(s.after, c.node))
	case isOwnVote && !cause.Open():
		s.say(rankVote, c.node, " has its vote for itself", s.medium(c).inIts(), ", but too late: that election is over")
	case isOwnVote:
		b := facts.CountRound(s.after, cause, catalog.VoteRPC)
		s.say(rankVote, c.node, " has its vote for itself", s.medium(c).inIts(), ": it has ", voteShare(b), " votes and needs ", votesNeeded(b))
	default:
		s.say(rankDiskDone, text)
	}
}

// withoutVote says what a candidate does if it cannot write its own vote.
func withoutVote(v replay.View, c *machineChange) string {
	if cause := facts.CauseAs(v, c.m, catalog.Persists); !facts.IsKind(cause, catalog.Election) || c.m.Subject() == catalog.KeyCurrentTerm {
		return ""
	}
	if c.m.DoneAnyway() {
		return "; so raft gives up this election: " + c.node + " tries again after its election timeout"
	}
	return "; raft ignores all responses until its own vote is on disk: " + c.node + " tries again after its election timeout"
}
