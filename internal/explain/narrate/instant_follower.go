package narrate

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeAppendEntries describes requests that followers receive, handle or accept.
// describeCommits has covered those that brought a commit.
func (s *stepEvents) describeAppendEntries() {
	s.describeEach(catalog.AppendFollower, "", "", func(c *machineChange) {
		to := c.to
		call := s.markRequest(c)
		request := messageWords(c.m)
		switch {
		case c.done:
			s.describeAccepted(c, s.answerLost(c, call))
		case c.failed:
			s.say(rankArrived, to, " does not answer ", request, failureReason(c))
		case c.entered(catalog.Appending):
			s.describeStores(c)
		case c.entered(catalog.Processing):
			s.describeNewTerm(c)
		case c.entered(catalog.Received):
			if isCopy(c.m) {
				request = "a second copy of " + request
			}
			s.sayUnderway(request+" arrives at "+to, whyWaiting(s.after, to))
		}
	})
}

func (s *stepEvents) describeAccepted(c *machineChange, back string) {
	from, to := c.from, c.to
	follows := s.follows(to, from)
	write := s.markStoring(c)
	switch first, last, ok := requestEntries(c.m); {
	case facts.IsIn(write, catalog.Done):
		s.say(rankDiskDone, onDisk(s.after, write), ", so ", to, " answers ", from, " that their logs match up to entry ", itoa(last), byTerm(s.after, from, 1, last, to), back)
	case ok && c.num(catalog.AttrNewEntries) > 0:
		s.say(rankArrived, to, " answers ", from, " that their logs match up to entry ", itoa(last), byTerm(s.after, from, 1, last, to), back)
	case ok:
		says := ", and says so to " + from
		if isCopy(c.m) {
			says = " and says yes again"
		}
		s.say(rankArrived, to, " has ", spanOn(s.after, c.m), " already", byTerm(s.after, from, first, last, to), says, back)
	case c.m.Label() == catalog.LabelHeartbeat && isCopy(c.m):
		s.say(rankArrived, to, " answers a second copy of ", messageWords(c.m), back)
	case c.m.Label() == catalog.LabelHeartbeat:
		s.markDescribed(catalog.Meta, to, catalog.Done)
		s.say(rankArrived, to, " answers ", from, "'s heartbeat", cmp.Or(follows, ", and accepts "+from+" as its leader"), back)
	default:
		s.markDescribed(catalog.Meta, to, catalog.Done)
		s.say(rankArrived, to, " answers ", from, " that their logs are equal up to ", previousEntry(s.after, c.m), byTerm(s.after, from, 1, c.num(catalog.AttrPrevIndex), to), follows, back)
	}
}

// follows says that the node has a new leader.
func (s *stepEvents) follows(node, leader string) string {
	c := s.first(catalog.Node, node, "")
	if c == nil {
		return ""
	}
	e, ok := c.attr(catalog.AttrLeader)
	if !ok || e.Text != leader || e.Text == s.before.Node(node).Leader {
		return ""
	}
	c.described = true
	return ", and follows " + leader + " from now on"
}

// describeStores describes a follower that writes the entries of a request.
func (s *stepEvents) describeStores(c *machineChange) {
	from, to := c.from, c.to
	a := s.changeOf(s.markStoring(c))
	if a == nil {
		s.say(rankDiskBegun, to, " begins to store ", messageWords(c.m))
		return
	}
	s.markDescribed(catalog.Entry, to, catalog.Created)
	what := spanOn(s.after, a.m)
	begins := " will write "
	if a.entered(catalog.Writing) {
		begins = " starts writing "
	}
	follows := s.follows(to, from)
	hasUsedDisk := facts.Truncation(s.after, c.m).Known() || facts.EffectAs(s.after, c.m, catalog.Persists).Known()
	if !hasUsedDisk { // comparing the logs is all that came before
		s.say(rankDiskBegun, to, matchWords(s.after, c, from), partlyWords(s.after, c, what, begins), follows, s.withFault(a, false))
		return
	}
	s.say(rankDiskBegun, to, begins, what, " from ", from, s.medium(c).toShort(), follows, s.withFault(a, false))
}

// matchWords says that the logs are equal up to the new entries.
func matchWords(v replay.View, c *machineChange, from string) string {
	prev := c.num(catalog.AttrPrevIndex)
	if prev == 0 {
		return " takes " + messageWords(c.m) + ", which begins with the first entry"
	}
	return "'s log matches " + from + "'s up to " + previousEntry(v, c.m) + byTerm(v, from, 1, prev, c.node)
}

// partlyWords says which entries of a request the follower lacks, and so writes.
func partlyWords(v replay.View, c *machineChange, what, begins string) string {
	if fresh, all := c.num(catalog.AttrNewEntries), c.num(catalog.AttrEntries); fresh > 0 && fresh < all {
		first, _, _ := requestEntries(c.m)
		return " and has " + Entries(first, first+all-fresh-1) + " too" + byTerm(v, c.from, first, first+all-fresh-1, c.to) + ", so it writes only " + what + nodeMedium(v, c.node).toShort()
	}
	return ", so " + c.node + begins + what + nodeMedium(v, c.node).toShort()
}

// describeNewTerm describes a request with a newer term. The follower writes the term first.
func (s *stepEvents) describeNewTerm(c *machineChange) {
	from, to := c.from, c.to
	meta := s.first(catalog.Meta, to, "")
	if meta == nil || !meta.born {
		s.say(rankDetail, to, " handles ", messageWords(c.m))
		return
	}
	meta.described = true
	s.markNoLeader(to)
	who := to
	if !slices.Contains(s.stepped, to) {
		who += " hears from " + from + " as leader of term " + c.digits(catalog.AttrTerm) + ", newer than its own term " + itoa(s.before.Node(to).Term) + ": it"
	}
	s.say(rankArrived, who, writesWords(meta), "that term", s.medium(meta).toIts(), " before it answers", s.withFault(meta, false))
}

// markNoLeader marks that a node has no leader for a moment, because it has just moved to a newer term.
func (s *stepEvents) markNoLeader(node string) {
	if c := s.first(catalog.Node, node, ""); c != nil && len(c.moves) == 0 {
		if e, ok := c.attr(catalog.AttrLeader); ok && e.Text == "" {
			c.described = true
		}
	}
}
