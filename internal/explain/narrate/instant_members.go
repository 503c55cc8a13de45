package narrate

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeMembers describes membership changes and leadership transfers.
func (s *stepEvents) describeMembers() {
	for _, c := range s.changes {
		if c.described || len(c.moves) == 0 {
			continue
		}
		//raftscope:covers adminRequestKind
		switch c.kind {
		case catalog.ConfigChange:
			s.describeConfigChange(c)
		case catalog.Transfer:
			s.describeTransfer(c)
		case catalog.UserRestore:
			s.describeUserRestore(c)
		default:
			continue
		}
		c.described = true
	}
	s.find(catalog.Node, "", "", func(c *machineChange) {
		newest, _ := s.after.Members(c.node)
		before, _ := s.before.Members(c.node)
		ok := c.hasSet(catalog.AttrConfig)
		if !ok || newest == nil || before == nil || c.born || s.after.Node(c.node).Life != s.before.Node(c.node).Life || before.Index == newest.Index {
			return
		}
		rollsBack := func(o *machineChange) bool { return o.node == c.node && o.hasSet(catalog.AttrRollsBack) }
		if newest.Index < before.Index && (s.t.Records().InferredState || slices.ContainsFunc(s.changes, rollsBack)) {
			s.say(rankTruncation, c.node, " goes back from configuration ", itoa(before.Index), " to ", members(newest), ": what was truncated no longer counts")
			return
		}
		s.say(rankDiskDone, c.node, " uses configuration ", members(newest), " from now on, committed or not")
	})
}

// members names a configuration and its members.
func members(m *replay.Members) string {
	if m.Index == 0 {
		return "none, and knows nobody"
	}
	return clipReason(m.String())
}

func (s *stepEvents) describeConfigChange(c *machineChange) {
	what := clipLabel(c.m.Label())
	switch {
	case c.done:
		s.say(rankAnswer, c.node, " answers the request to ", what, ": ok")
	case c.failed:
		s.say(rankAnswer, c.node, " answers the request to ", what, ": \"", clipReason(c.text(catalog.AttrTold)), "\"", errorMeaning(c.text(catalog.AttrTold)), storedWords(s.after, c))
	case c.entered(catalog.Committed):
		s.say(rankCommit, "the change to ", what, " is committed: it cannot be rolled back now")
	case c.born: // other clauses cover the steps in between
		s.say(rankClient, c.node, " is asked to ", what)
	}
}

// storedWords says what became of a change that failed.
func storedWords(v replay.View, c *machineChange) string {
	if c.text(catalog.AttrStored) == catalog.StoredNever {
		return ": nothing was stored"
	}
	switch o := v.Outcome(c.m.Machine); o.Fate {
	case replay.FateUndecided:
		return ": it " + prospectWords[facts.ProspectOf(v, o.Entry)]
	case replay.FateCommitted, replay.FateApplied:
		return ": it is committed anyway"
	case replay.FateUnknown:
		return ": it may have taken effect"
	case replay.FateLost:
		return ": it is lost, because a conflicting entry is committed"
	}
	return ": no log holds it"
}

func (s *stepEvents) describeTransfer(c *machineChange) {
	to := clipLabel(c.m.Label())
	if to == catalog.LabelAnyPeer {
		to = "to the voter that has most of its log"
	}
	switch {
	case c.done:
		s.say(rankAnswer, c.node, " answers the request to hand over its leadership: ok, it has stepped down")
	case c.failed:
		s.say(rankAnswer, c.node, " answers the request to hand over its leadership: \"", clipReason(c.text(catalog.AttrTold)), "\"", s.whyNotTransferred(c))
	case c.entered(catalog.Sent):
		s.say(rankVote, "the node that ", c.node, " hands over to has its whole log")
	case c.entered(catalog.CatchingUp):
		s.say(rankRole, c.node, " begins to hand over its leadership ", to, ", and takes no writes meanwhile")
	case c.born:
		s.say(rankClient, c.node, " is asked to hand over its leadership ", to)
	}
}

// whyNotTransferred explains a failed transfer. Raft reports the same error whether the other node
// lacked entries or won no election (raft.go, leaderLoop).
func (s *stepEvents) whyNotTransferred(c *machineChange) string {
	told := c.text(catalog.AttrTold)
	before := s.before.Of(c.m.Machine)
	switch {
	case catalog.ParseFailure(told) != catalog.FailTransferTimeout || !before.Known():
		return errorMeaning(told)
	case before.StateName() == catalog.Sent:
		return " (the other node was sent TimeoutNow, but did not take over within ElectionTimeout)"
	}
	return " (the other node did not have the whole log within ElectionTimeout)"
}
