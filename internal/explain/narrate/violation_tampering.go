package narrate

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/replay/resolve"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// ForgedTermsWarning returns a warning if the command at a position starts a cluster from impossible terms, or else "". A mismatch
// of the logs comes first, because no current term fixes that.
func ForgedTermsWarning(t *replay.Timeline, event int) string {
	if m, found := facts.ImpossibleLogsAt(t, event); found {
		return fmt.Sprintf("warning: no real cluster has these logs. %s and %s both have entry %d of term %d, but differ at entry %d. "+
			"That breaks log matching, which raft relies on", m.Node, m.Other, m.Index, m.Term, m.Index-1)
	}
	if s, found := facts.SplitTermAt(t, event); found {
		return fmt.Sprintf("warning: no real cluster has these logs. Term %d begins at entry %d on %s, but at entry %d on %s. "+
			"That takes two leaders in one term", s.Term, s.Index, s.Node, s.OtherIndex, s.Other)
	}

	x, found := facts.ImpossibleTermsAt(t, event)
	if !found {
		return ""
	}
	return fmt.Sprintf("warning: no real cluster has these terms. %s has an entry of term %d, but no majority has voted in that term, "+
		"so it may get a second leader. Before the start, add: %s", x.Holder, x.Term, resolve.Line(x.Repair()))
}

// describeCorruptions describes the variables that a user sets. They come before the violations that they cause at once.
func (s *stepEvents) describeCorruptions() {
	for _, c := range s.changes {
		if e, ok := c.attr(catalog.AttrCorrupted); ok {
			s.say(rankViolation, corruptionWords(c.node, e.Text))
		}
	}
}

// corruptionWords describes the value of catalog.AttrCorrupted.
func corruptionWords(node, value string) string {
	c, ok := raftvar.ParseChange(value)
	if !ok { // a later release may know more variables
		return "you set " + node + "'s " + clipReason(value)
	}

	text := fmt.Sprintf("you set %s's %s from %d to %d", node, clipLabel(c.Field.String()), c.Old, c.New)
	if c.Pipelined {
		return text + ", but the running pipeline ignores it. For a cluster without pipelines, use inflight=1"
	}
	return text + ". " + GuardedRule(c.Field.Variable)
}

// claimedEntriesWords describes entries that are only committed by a changed commitIndex. See facts.ClaimOf.
func claimedEntriesWords(c replay.Corruption, entries string) string {
	return fmt.Sprintf("%s takes %s for committed, because you set its commitIndex to %d. That alone applies nothing on %[1]s", c.Node, entries, c.New)
}

// GuardedRule says what raft needs a variable for, without the last period.
func GuardedRule(v raftvar.Variable) string {
	text := "It guards this rule: " + v.Spec().Rule
	if v == raftvar.CommitIndex { // the rule suggests that the node itself applies too early
		text += ". Raising a leader's makes its followers apply early. Raising a follower's stops its applies"
	}
	return text
}

// timerExpires describes catalog.AttrTimedOut.
func timerExpires(node string) string {
	return "you make " + node + "'s heartbeat timer expire, as if it had heard from no leader"
}

// splitViolation separates what a user has broken before a violation, so that clipping the sentence does not lose it.
func splitViolation(b rules.Violation) (sentence, postscript string) {
	postscript = b.Reason.Tampering.Postscript()
	return strings.TrimSuffix(b.Sentence, postscript), postscript
}

// whyEnded returns the reason for the end of a node's life, or "".
func whyEnded(v replay.View, life replay.MachineView) string {
	return clipReason(life.Text(catalog.AttrReason)) + facts.TamperingBeforePanic(v, life).Postscript()
}

// commitMeans says in a sentence whether a committed entry can be lost. usual is that sentence while raft's rules hold.
func commitMeans(v replay.View, entry *replay.Machine, usual string) string {
	if v.TrustsCommits() {
		return usual
	}
	if claim, rival := whyUnsafe(v, entry); claim != "" {
		return JoinSentences(claim+".", rival)
	}

	name := "entry " + itoa(facts.IndexOf(entry))
	switch facts.RiskAfterCommit(v, entry) {
	case facts.Safe:
		return "No node can win an election without " + name + "."
	case facts.AtRisk:
		return "But " + name + " can still be lost" + facts.TamperingAt(v).Postscript() + "."
	}
	return "That does not prove that " + name + " stays" + facts.TamperingAt(v).Postscript() + "."
}

// brokenCommit says which rule a leader breaks by committing up to an index, or returns "".
func brokenCommit(v replay.View, leader string, index uint64) string {
	if !facts.IsTampered(v) {
		return ""
	}
	term, _ := facts.TermAt(v, leader, index)
	entry := v.Entry(leader, term, index)
	if !entry.Known() {
		return ""
	}

	s := facts.SafetyOf(v, entry.Machine)
	switch copies := len(s.Holders); {
	case s.Voters > 0 && copies < election.Majority(s.Voters):
		return "only " + outOf(copies, s.Voters) + " voters" + human.Pick(copies, " has", " have") + " entry " + itoa(index)
	case term < v.Node(leader).Term:
		return "entry " + itoa(index) + " is of the older term " + itoa(term)
	}
	return ""
}

// electionTimerExpires describes catalog.AttrTimedOut for a candidate.
func electionTimerExpires(node string) string { return "you make " + node + "'s election timer expire" }
