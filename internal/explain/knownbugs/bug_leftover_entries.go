package knownbugs

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var leftoverEntries = RaftBug{
	Name:  "leftover-entries",
	Title: "Entries of a failed append stay after newer ones",
	Rules: []string{rules.CachedLastEntry, rules.LogMatching, rules.LeaderCompleteness, rules.AcknowledgedWrite},
	Place: inAppendEntries,
	Cause: "An append reports an error although it has stored entries. Raft does not know of them, so it only replaces some " +
		"(raft.go, appendEntries). After a restart, the log ends with an old term. The node then votes for a candidate that " +
		"lacks committed entries. If the log has a gap, the node does not start.",
	explains: (*violationContext).hasLeftover,
}

// hasLeftover reports whether the violation is about entries of a failed append that stay after newer ones.
func (s *violationContext) hasLeftover() bool {
	switch leader := s.incompleteLeader(); {
	case s.breaksRule(rules.CachedLastEntry):
		return s.lastEntryUnknown() && s.endsWithLeftover(s.end, s.culprit)
	case s.breaksRule(rules.LogMatching):
		return slices.ContainsFunc(s.entries, func(entry replay.MachineView) bool {
			return s.isLeftOver(entry) || s.survivedInstall(entry)
		})
	case leader.Known():
		return s.electedBy(leader, func(vote replay.MachineView) bool { return s.endsWithLeftover(s.before(vote), vote.Node()) })
	}
	return s.lacksEntry() && s.endsWithLeftover(s.View, s.culprit)
}

// endsWithLeftover reports whether a node's log ends with an entry of a failed append, and has a newer term before it.
func (s *violationContext) endsWithLeftover(v replay.View, node string) bool {
	n := v.Node(node)
	log := v.LogBetween(node, n.Snapshot+1, n.Last)
	if !slices.ContainsFunc(log, func(m *replay.Machine) bool { term, _, _ := m.Position(); return term > n.LastTerm }) {
		return false
	}
	for m := range newestFirst(s.View, catalog.Entry, node) {
		if replay.SameEntry(m.Machine, log[len(log)-1]) && s.storedDespiteError(m) {
			return true
		}
	}
	return false
}

// isLeftOver reports whether an entry is the rest of a failed append, and raft has since stored another
// entry before it.
func (s *violationContext) isLeftOver(entry replay.MachineView) bool {
	index := indexOf(entry)
	before := s.LogBetween(entry.Node(), index-1, index-1)
	return s.storedDespiteError(entry) && len(before) > 0 && before[0].BornEvent() > entry.BornEvent()
}

// survivedInstall reports whether a node has loaded an entry of a failed append below its snapshot. Raft
// did not know of it, so it did not remove it when it installed the snapshot.
func (s *violationContext) survivedInstall(entry replay.MachineView) bool {
	index := indexOf(entry)
	for m := range newestFirst(s.View, catalog.Entry, entry.Node()) {
		if m.Life() != entry.Life() && replay.SameEntry(m.Machine, entry.Machine) && s.storedDespiteError(m) {
			return index <= s.Node(entry.Node()).Snapshot
		}
	}
	return false
}
