package knownbugs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// byUser reports whether a user has taken away what raft relies on. Then the violation is real, but
// it is no bug in raft.
func (s *violationContext) byUser() bool {
	return s.Overridden || !facts.TamperingAt(s.View).IsZero() || s.followsSplit() || s.filesChanged() || s.forgedBroken() || s.snapshotUnreadable()
}

// followsSplit reports whether power cuts explain a violation that this package has found. Package rules decides that for its own.
func (s *violationContext) followsSplit() bool {
	return !rules.Known(s.Rule) && len(facts.SplittingOutages(s.View)) > 0
}

// filesChanged reports whether a user has changed the files of a node that had run before. Raft
// relies on a node to remember its log and its vote.
func (s *violationContext) filesChanged() bool {
	for _, life := range s.ByKind(catalog.Node) {
		m := s.Of(life)
		if life.Life() > 1 && m.Text(catalog.AttrForged) != "" || life.AtBirth().StateName() == catalog.Alone {
			return true
		}
	}
	return false
}

// forgedBroken reports whether forged files broke the rule before raft could do anything with them.
func (s *violationContext) forgedBroken() bool {
	if s.breaksRule(rules.LogMatching, rules.OneConfiguration) {
		return len(s.entries) > 0 && !slices.ContainsFunc(s.entries, func(m replay.MachineView) bool { return !s.isForged(m) })
	}
	life := s.Newest(catalog.Node, s.culprit)
	starting := s.breaksRule(PanicRule) && life.Known() && crashOf(life).Cause == catalog.PanicAtStart || s.Restoring(s.culprit).Known()
	return s.lacksEntry() && starting && life.Known() && life.Text(catalog.AttrForged) != ""
}

// isForged reports whether a node found an entry in forged files.
func (s *violationContext) isForged(entry replay.MachineView) bool {
	life := s.before(entry).Newest(catalog.Node, entry.Node())
	return entry.Number(catalog.AttrLoaded) != 0 && life.Known() && life.Text(catalog.AttrForged) != ""
}

// snapshotUnreadable reports whether a node lacks entries because its disk failed to load its newest
// snapshot at the start.
func (s *violationContext) snapshotUnreadable() bool {
	n := s.culpritState
	for restore := range newestFirst(s.View, catalog.Restore, n.Name) {
		if restore.Life() == n.Life && isFor(restore, catalog.WhyStart) && restore.Failed() {
			return s.lacksEntry() && n.Commit < restore.Number(catalog.AttrIndex)
		}
	}
	return false
}
