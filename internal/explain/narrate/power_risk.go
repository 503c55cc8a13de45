package narrate

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file has the words for an entry that is committed, but not safe, because a disk does not sync, or has lost it.

// IfPowerFails begins a sentence about a candidate that needs power cuts: "If n2 loses power".
func IfPowerFails(nodes []string) string { return "If " + LosePower(nodes) }

// LosePower is "n2 loses power", or "n1 and n2 lose power".
func LosePower(nodes []string) string { return listDoes(nodes, " loses power", " lose power") }

// weakWords names the copies that are not on a disk: "n2 has only cached it". It is empty if there are none.
func weakWords(w facts.WeakCopies, it string) string {
	var all []string
	if len(w.Forgotten) > 0 {
		all = append(all, listDoes(w.Forgotten, " has lost ", " have lost ")+it+" in a power cut")
		it = "it"
	}
	if len(w.Erased) > 0 {
		all = append(all, listDoes(w.Erased, " has lost "+it+" with its files", " have lost "+it+" with their files"))
		it = "it"
	}
	if len(w.Cached) > 0 {
		all = append(all, listDoes(w.Cached, " has", " have")+" only cached "+it)
	}
	return List(all)
}

// whyUnsafe says that an entry is not safe, without the last period, and in a sentence who can win without it. Both are empty if
// it is safe, or if every disk keeps what it stores. The entry may be nil.
func whyUnsafe(v replay.View, entry *replay.Machine) (claim, rival string) {
	if entry == nil || !facts.MayHaveWeakCopies(v) {
		return "", ""
	}

	name := "entry " + itoa(facts.IndexOf(entry))
	why := Colon(weakWords(facts.WeakCopiesOf(v, entry), "it"))
	switch s := facts.SafetyOf(v, entry); {
	case s.NeedsPowerCut():
		return "It is not safe yet" + why, IfPowerFails(s.Rivals[0].Cuts) + ", " + s.Rivals[0].Name + " can win without " + name + "."
	case s.Risk == facts.AtRisk:
		return "It is not safe" + why, s.Rivals[0].Name + " can win without " + name + "."
	case s.Risk == facts.UnknownRisk && why != "":
		return "It is not known to be safe" + why, ""
	}
	return "", ""
}

// withRisk adds to the finding of an applied entry that it is not safe.
func withRisk(v replay.View, f explainedHeadline, entry *replay.Machine) explainedHeadline {
	if claim, rival := whyUnsafe(v, entry); claim != "" {
		f.More = JoinSentences(claim+".", f.More)
		f.Lead = JoinSentences(rival, f.Lead)
	}
	return f
}

// weakCopiesAt returns those of a node's entry.
func weakCopiesAt(v replay.View, node string, index uint64) facts.WeakCopies {
	if !facts.MayHaveWeakCopies(v) {
		return facts.WeakCopies{}
	}
	term, _ := facts.TermAt(v, node, index)
	return facts.WeakCopiesOf(v, v.Entry(node, term, index).Machine)
}

// countedWeakly is weakWords for the copies that a leader has counted.
func countedWeakly(v replay.View, leader string, index uint64) string {
	w := weakCopiesAt(v, leader, index)
	isUncounted := func(node string) bool { return node != leader && !slices.Contains(confirmed(v, leader, index), node) }
	w.Cached = slices.DeleteFunc(w.Cached, isUncounted)
	w.Forgotten = slices.DeleteFunc(w.Forgotten, isUncounted)
	w.Erased = slices.DeleteFunc(w.Erased, isUncounted)
	return weakWords(w, "entry "+itoa(index))
}

// confirmedIn says where a follower has the entry that its answer confirms. It may have lost power since it answered.
func confirmedIn(v replay.View, leader, follower string, index uint64) string {
	if slices.Contains(weakCopiesAt(v, leader, index).Forgotten, follower) {
		return " (lost in a power cut since)"
	}
	return entryMedium(v, follower, index).inIts()
}

// MeaningAt is stateMeaning, but without the promises that only hold for disks that sync.
func MeaningAt(v replay.View, m replay.MachineView, state sm.State) string {
	name := m.Kind().StateName(state)
	if name == catalog.Done && writeMedium(v, m) == cacheMedium {
		return "The store returned without an error, and without a sync. Until the next flush, that survives a crash, but no power cut."
	}
	if v.TrustsCommits() {
		return stateMeaning(m, state)
	}

	_, hasLostPower := facts.LastPowerCut(v, m.Node())
	mayLackSync := hasLostPower || v.Cache(m.Node()).NoSync
	isEntry := facts.IsKind(m, catalog.Entry)
	sendsWrite := facts.IsKind(m, catalog.Apply) && name == catalog.Replicating
	sendsChange := facts.IsKind(m, catalog.ConfigChange) && state == catalog.ConfigChangeAppended
	switch stake, _ := facts.StakeOf(v, m); {
	case name == catalog.Committed && !stake.IsSafe(v):
		return "This node's commit index has reached the entry. In this run, that does not prove that a majority will keep it."
	case name == catalog.Stored && isEntry && isUnsynced(v, m):
		return "The entry has reached this node's cache. It counts toward a majority, although a power cut takes it."
	case (sendsWrite || sendsChange) && mayLackSync:
		return "The leader has stored the entry, and sends it to the other nodes. It counts its own copy, synced or not."
	case name == catalog.Done && mayLackSync && facts.IsKind(m, catalog.AppendFollower):
		return "The node answered yes: its log equals the leader's up to the last entry sent. It does not say whether that is synced."
	}
	return stateMeaning(m, state)
}

// isUnsynced reports whether a copy of an entry has never got past its node's cache.
func isUnsynced(v replay.View, entry replay.MachineView) bool {
	return facts.IsCached(v, entry.Node(), facts.IndexOf(entry.Machine)) || facts.IsForgotten(v, entry.Machine)
}
