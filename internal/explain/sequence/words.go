package sequence

import (
	"cmp"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/sm/diskwork"
)

// labelMax is the largest number of characters of a label. It can hold a user's values, and the name of a node.
const labelMax = 80

// wordingLength picks one of two wordings.
type wordingLength func(full, brief string) string

func inFull(full, _ string) string   { return full }
func inBrief(_, brief string) string { return brief }

// roleWords says what a node does when its role changes.
func roleWords(life replay.MachineView, was, is string, length wordingLength) string {
	switch {
	case is == catalog.Leader:
		return length("becomes leader", "leads")
	case is == catalog.Candidate:
		return "campaigns"
	case is == catalog.Crashed && facts.EndsByPowerCut(life):
		return powerCutWords(length)
	case narrate.EndOf(is) != "":
		return narrate.EndOf(is)
	case is == catalog.Unseen:
		return "is no longer recorded"
	case was == catalog.Leader:
		return "steps down"
	case was == catalog.Candidate:
		return length("stops campaigning", "follows")
	}
	return is
}

func powerCutWords(length wordingLength) string { return length("loses power", "no power") }

// diskWords says what a disk does, or has done.
func diskWords(v replay.View, m *replay.Machine, done bool, length wordingLength) string {
	work := diskwork.Of(m.Kind().Ordinary())
	verb := tense(done, work.Brief().Does, work.Brief().Did) + " "
	if work.Object != diskwork.OldEntries && facts.DurabilityOf(v, v.Of(m)) != facts.Synced {
		verb = tense(done, "caches ", "cached ")
	}

	if work.Object == diskwork.TermOrVote {
		return metaWords(m, verb, done, length)
	}
	return about(verb, m)
}

// metaWords is diskWords for the term and the vote of a node. A vote takes three writes: the node's term, the term of
// the vote, and whom it is for. The second one has no words while it runs.
func metaWords(m *replay.Machine, verb string, done bool, length wordingLength) string {
	label := catalog.ParseLabel(m.Label())
	switch label.Form {
	case catalog.LabelVoteFor:
		votes := tense(done, "votes ", "voted ")
		if label.Text == m.Node() {
			return length(votes+"for itself", "own vote")
		}
		return votes + length("for ", "") + human.Clip(label.Text, labelMax)
	case catalog.LabelTerm:
		return length(verb, "") + m.Label()
	case catalog.LabelVoteTerm:
		return tense(done, "", length(verb+"term ", "term ")+strconv.FormatUint(label.Term, 10))
	}
	return verb + human.Clip(m.Label(), labelMax)
}

func tense(done bool, present, past string) string {
	if done {
		return past
	}
	return present
}

// about returns a text that ends in what a disk operation is about: "stores 4–6", "saves snapshot 14".
func about(before string, m *replay.Machine) string {
	if diskwork.Of(m.Kind().Ordinary()).Object.IsSnapshot() {
		return before + "snapshot " + strconv.FormatUint(facts.IndexOf(m), 10)
	}
	if r, ok := catalog.ParseRange(m.Subject()); ok {
		return r.After(before)
	}
	return before + cmp.Or(human.Clip(m.Label(), labelMax), "entries")
}

// requestWords says what a request is about.
func requestWords(w replay.MachineView, length wordingLength) string {
	//raftscope:covers messageKind
	switch w.Kind().Ordinary() {
	case catalog.PreVoteRPC:
		return length("would you vote?", "prevote")
	case catalog.VoteRPC:
		return length("vote for me", "vote?")
	case catalog.TimeoutNow:
		return length("campaign now", "elect")
	case catalog.Heartbeat:
		return length("heartbeat", "beat")
	case catalog.InstallRPC:
		return "snapshot " + strconv.FormatUint(w.Number(catalog.AttrLastIndex), 10)
	case catalog.AppendRPC:
		first := w.Number(catalog.AttrPrevIndex) + 1
		if n := w.Number(catalog.AttrEntries); n == 1 {
			return narrate.Entries(first, first)
		} else if n > 1 {
			return catalog.Range{First: first, Last: first + n - 1}.After(length("entries ", ""))
		}
		if commit := w.Number(catalog.AttrCommit); commit > 0 {
			return length("", "commit ") + strconv.FormatUint(commit, 10) + length(" is committed", "")
		}
		return length("do you have entry ", "has ") + strconv.FormatUint(first-1, 10) + "?"
	}
	return human.Clip(w.Label(), labelMax)
}

// rejected is the answer to entries that a node does not accept.
const rejected = "rejected"

// rejects reports whether the receiver of a request rejected it.
func rejects(v replay.View, w replay.MachineView) bool {
	switch w.StateName() {
	case catalog.Rejected:
		return true
	case catalog.Done:
		return false
	}
	h := facts.HandlerOf(v, w) // the sender does not know it, or not yet
	return h.Known() && h.OrdinaryState() == catalog.Rejected
}

// answerWords says what the receiver of a request answered.
func answerWords(v replay.View, w replay.MachineView, length wordingLength) string {
	kind, no, brings := w.Kind().Ordinary(), rejects(v, w), w.Number(catalog.AttrEntries) > 0
	asks := kind == catalog.PreVoteRPC || kind == catalog.VoteRPC || kind == catalog.AppendRPC && !brings && w.Number(catalog.AttrCommit) == 0
	switch {
	case asks && no:
		return "no"
	case asks:
		return "yes"
	case no:
		return length(rejected, "no")
	case brings && confirmsCached(v, w):
		return "cached"
	case kind == catalog.InstallRPC || brings:
		return "stored"
	}
	return "ok"
}

// confirmsCached reports whether the receiver of some entries had not synced them all when it answered.
func confirmsCached(v replay.View, w replay.MachineView) bool {
	h := facts.HandlerOf(v, w)
	last := w.Number(catalog.AttrPrevIndex) + w.Number(catalog.AttrEntries)
	return h.Known() && facts.IsCached(facts.AtEnd(v, h), h.Node(), last)
}
