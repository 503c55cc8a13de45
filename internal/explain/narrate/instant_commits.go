package narrate

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// describeCommits describes new commits: why a leader commits, or how a follower learns of it.
func (s *stepEvents) describeCommits() {
	s.find(catalog.Entry, "", catalog.Committed, func(c *machineChange) {
		node := c.node
		indexes := s.markEntries(node, catalog.Committed)
		s.find(catalog.Apply, node, catalog.Committed, func(a *machineChange) { a.described = !a.done })
		if len(indexes) == 0 {
			return
		}
		indexes = s.withForgottenCommits(node, indexes)
		if claim, ok := facts.ClaimOf(s.after, c.m); ok {
			s.important = true
			s.say(rankCommit, claimedEntriesWords(claim, entryList(indexes)))
			return
		}
		applies := s.applies(node)
		if s.leads(node) {
			s.describeLeaderCommits(node, indexes, applies)
		} else {
			s.describeFollowerCommits(node, indexes, Around(" and", applies, ""))
		}
	})
}

// withForgottenCommits adds the entries that a window of a long run has no machines for. They are older, and commits leave no gaps.
func (s *stepEvents) withForgottenCommits(node string, known []uint64) []uint64 {
	count, last := len(known), slices.Max(known)
	for i := s.from; i < s.to && s.t.FirstEvent() > 0; i++ {
		if e := s.t.Event(i); e.Type == sm.Moved && e.Node == node && e.State == catalog.EntryCommitted && !s.after.Machine(e.Machine).Known() {
			count++
		}
	}
	if count == len(known) || uint64(count) > last {
		return known
	}
	all := make([]uint64, count)
	for i := range all {
		all[i] = last - uint64(count-1-i)
	}
	return all
}

// applies says which entry the state machine begins to apply. Raft may have handed it more, which follow one by one.
func (s *stepEvents) applies(node string) string {
	if batch := s.batch(node); batch != "" {
		return " starts applying " + batch
	}
	for _, c := range s.changes {
		if c.kind != catalog.Entry || c.node != node || !c.entered(catalog.Applying) || c.entered(catalog.Applied) {
			continue
		}
		c.described = true
		if _, index, ok := c.m.Position(); ok {
			return " starts applying entry " + itoa(index)
		}
	}
	return ""
}

func (s *stepEvents) describeFollowerCommits(node string, indexes []uint64, applies string) {
	news := listOn(s.after, node, indexes) + human.Pick(len(indexes), " is committed", " are committed")
	f := s.first(catalog.AppendFollower, node, catalog.Done)
	if f == nil || f.num(catalog.AttrCommit) < slices.Max(indexes) { // an earlier request has brought the news
		s.say(rankCommit, node, " knows that ", news, applies)
		return
	}
	f.described = true
	call := s.markRequest(f)
	if write := s.markStoring(f); facts.IsIn(write, catalog.Done) {
		s.markDescribed(catalog.Entry, node, catalog.Stored)
		stored := spanOn(s.after, write)
		if facts.Truncation(s.after, f.m).Known() { // the removed entries had the same indexes
			stored = f.from + "'s " + stored
		}
		s.say(rankCommit, node, " has ", stored, s.medium(f).inIts(), " and answers ", f.from, "; the same message told it that ", news,
			", so it commits ", pronoun(slices.Min(indexes), slices.Max(indexes)), " too", applies, s.answerLost(f, call))
		return
	}
	leader := f.from
	if s.follows(node, leader) != "" {
		leader = "its new leader " + leader
	}
	s.say(rankCommit, node, " learns from ", leader, " that ", news, applies, s.answerLost(f, call))
}

// describeLeaderCommits says whose answers gave the leader a majority.
func (s *stepEvents) describeLeaderCommits(node string, indexes []uint64, applies string) {
	last, what, n := slices.Max(indexes), listOn(s.after, node, indexes), len(s.after.Voters(node))
	it, older := pronoun(slices.Min(indexes), slices.Max(indexes)), s.olderEntries(node, indexes)
	andApplies := Around(" and", applies, "")
	acks := s.acks(node, last)
	earlier := confirmed(s.before, node, last)
	byTerm := byTerm(s.after, node, slices.Min(indexes), last, confirmed(s.after, node, last)...)
	own := s.first(catalog.Append, node, catalog.Done)
	weak := countedWeakly(s.after, node, last)
	switch although := brokenCommit(s.after, node, last); {
	case although != "":
		s.important = true
		s.say(rankCommit, node, " commits ", what, andApplies, ", although ", although, facts.TamperingAt(s.after).Postscript())
	case weak != "" && n > 1:
		s.important = true
		s.say(rankCommit, node, " commits ", what, ": it counts a majority", quorumShare(s.after, node, confirmed(s.after, node, last)),
			", but ", weak, older, s.afterCommit(node, applies))
	case len(earlier) > 0 && len(countedVoters(s.after, node, earlier)) >= election.Majority(n): // the majority was there before
		also := ""
		if len(acks) > 0 {
			also = ", and now " + listDoes(acks, " has ", " have ") + it + " too"
		}
		s.say(rankCommit, node, " has committed ", what, andApplies, ": a majority", quorumShare(s.after, node, earlier), " had ", it, byTerm, " on disk before", also, s.whyLate(node, last), older)
	case len(acks) > 0:
		s.say(rankCommit, node, " commits ", what, ": ", possessive(acks), human.Pick(len(acks), " response completes", " responses complete"), " a majority",
			quorumShare(s.after, node, confirmed(s.after, node, last)), " with ", it, byTerm, " on disk", older, s.afterCommit(node, applies))
	case own != nil && n == 1:
		own.described = true
		s.markDescribed(catalog.Entry, node, catalog.Stored)
		s.say(rankCommit, node, " has ", what, s.medium(own).inIts(), ", and is a majority by itself: it commits ", it, andApplies, older)
	default:
		s.say(rankCommit, node, " counts a majority for ", what, ": it commits ", it, andApplies, older)
	}
}

// acks returns the peers whose answers have just confirmed the entry.
func (s *stepEvents) acks(leader string, index uint64) (peers []string) {
	s.find(catalog.AppendRPC, leader, catalog.Done, func(c *machineChange) {
		if facts.LastIndexOf(c.m) >= index {
			c.described = true
			peers = addName(peers, c.to)
		}
	})
	return peers
}

// quorumShare names a majority: " (n1 and n2, 2 of 3)". It is empty if there is none.
func quorumShare(v replay.View, leader string, peers []string) string {
	n, who := len(v.Voters(leader)), countedVoters(v, leader, peers)
	if len(who) < election.Majority(n) {
		return ""
	}
	return " (" + List(who) + ", " + outOf(len(who), n) + ")"
}

// whyLate says that the leader commits late because its main goroutine was busy writing.
func (s *stepEvents) whyLate(node string, index uint64) string {
	for m := range s.after.Recent(catalog.Append, node, 2) {
		if m.BornEvent() >= s.from {
			continue
		}

		ended := s.t.At(facts.LastMove(m))
		hadMajority := len(countedVoters(ended, node, confirmed(ended, node, index))) >= election.Majority(len(ended.Voters(node)))
		if m.Open() || !hadMajority {
			break
		}
		return ", but " + node + "'s main goroutine was busy writing " + spanWords(m)
	}
	return ""
}

// afterCommit is a sentence on what the leader applies, and on whether the followers know of the commit. Only the next
// message tells them.
func (s *stepEvents) afterCommit(node, applies string) string {
	switch told := isOnlyNode(s.after, node) || s.first(catalog.AppendRPC, node, catalog.Sent) != nil; {
	case told && applies == "":
		return ""
	case told:
		return ". " + node + applies
	case applies != "":
		applies += ", but"
	}
	return ". " + node + applies + " has not told the others yet"
}

// olderEntries names the entries of older terms. Raft commits them only together with one of the
// leader's own term (Raft paper, section 5.4.2).
func (s *stepEvents) olderEntries(node string, indexes []uint64) string {
	term := s.after.Node(node).Term
	var old []uint64
	for _, c := range s.changes {
		if t, index, ok := c.m.Position(); c.kind == catalog.Entry && c.node == node && ok && t < term && slices.Contains(indexes, index) && !s.wasCommitted(c) {
			old = append(old, index)
		}
	}
	if len(old) == 0 || len(old) == len(indexes) {
		return ""
	}
	return ". " + human.Capital(entryListDoes(old, " is", " are")) + " of an older term, and had to wait for an entry of term " + itoa(term)
}

// wasCommitted reports whether any node had committed an entry before this instant. Then the entry has not waited:
// only the new leader did not know.
func (s *stepEvents) wasCommitted(entry *machineChange) bool {
	fate := s.before.Fate(entry.m.Machine)
	return fate == replay.FateCommitted || fate == replay.FateApplied
}

// isOnlyNode reports whether the leader has no peers.
func isOnlyNode(v replay.View, leader string) bool {
	if m, _ := v.Members(leader); m != nil {
		return len(m.Voters)+len(m.Others) == 1
	}
	return len(v.Nodes()) == 1
}

// confirmed returns the peers that have confirmed the entry to the leader in its current term.
func confirmed(v replay.View, leader string, index uint64) (peers []string) {
	const back = 64
	node := v.Node(leader)
	for m := range v.Recent(catalog.AppendRPC, leader, back) {
		if m.Life() != node.Life {
			break
		}
		if _, to := endsOf(m); m.StateName() == catalog.Done && facts.LastIndexOf(m) >= index && m.Number(catalog.AttrTerm) == node.Term {
			peers = addName(peers, to)
		}
	}
	slices.Sort(peers)
	return peers
}

func (s *stepEvents) describeApplied() {
	s.find(catalog.Entry, "", catalog.Applied, func(c *machineChange) {
		s.describeAppliedOn(c.node)
	})
	s.find(catalog.Entry, "", catalog.Applying, func(c *machineChange) {
		if batch := s.batch(c.node); batch != "" {
			s.say(rankApplied, c.node, s.fsmTakes(c.node), batch)
			return
		}
		c.described = true
		s.say(rankApplied, c.node, s.fsmTakes(c.node), "entry ", indexOf(c.m), content(c.m), s.withFault(c, false))
	})
}

// fsmTakes is the verb for an FSM that gets entries. It only continues if it was applying another one until this step.
func (s *stepEvents) fsmTakes(node string) string {
	if slices.ContainsFunc(s.changes, func(c *machineChange) bool { return c.node == node && c.entered(catalog.Applied) }) {
		return "'s FSM continues with "
	}
	return "'s FSM starts applying "
}

func (s *stepEvents) describeAppliedOn(node string) {
	var indexes []uint64
	what, last := "", replay.MachineView{}
	s.describeEach(catalog.Entry, node, catalog.Applied, func(c *machineChange) {
		if _, index, ok := c.m.Position(); ok {
			indexes = append(indexes, index)
			what, last = content(c.m), c.m
		}
	})
	if len(indexes) != 1 {
		what = ""
	}
	text := node + "'s FSM " + hasApplied(s.after, last, listOn(s.after, node, indexes)+what)
	if why := whyWrong(s.after, last); why != "" {
		s.important = true
		text += ", because of " + why + ". Raft takes no notice"
	}
	text += Around(" and continues with ", s.batch(node), "")
	s.describeEach(catalog.Entry, node, catalog.Applying, func(c *machineChange) {
		if _, index, ok := c.m.Position(); ok {
			text += " and continues with entry " + itoa(index) + content(c.m) + s.withFault(c, false)
		}
	})
	s.markDescribed(catalog.Apply, node, catalog.Done)
	s.say(rankApplied, text)
}

// batch describes the entries that a node's state machine begins to apply in one call. It returns ""
// unless there are several.
func (s *stepEvents) batch(node string) string {
	var all []*machineChange
	var indexes []uint64
	for _, c := range s.changes {
		if c.kind == catalog.Entry && c.node == node && c.entered(catalog.Applying) && !c.entered(catalog.Applied) {
			_, index, _ := c.m.Position()
			all, indexes = append(all, c), append(indexes, index)
		}
	}
	if len(all) < 2 {
		return ""
	}
	var faults string // all entries of a batch have the same
	for _, c := range all {
		c.described, faults = true, s.withFault(c, false)
	}
	if faults != "" {
		s.say(rankApplied, node, "'s apply of ", entryList(indexes), ": ", strings.TrimPrefix(faults, "; "))
	}
	return entryList(indexes) + " as one batch"
}
