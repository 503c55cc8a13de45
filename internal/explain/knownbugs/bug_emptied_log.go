package knownbugs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var emptiedLog = RaftBug{
	Name:  "emptied-log",
	Title: "An install deletes the entries after the snapshot from a monotonic log",
	Rules: []string{rules.Catalogue, rules.AcknowledgedWrite, rules.CachedLastEntry, rules.LeaderCompleteness},
	Place: inInstallSnapshot,
	Cause: "A follower that installs a snapshot empties a MonotonicLogStore, even if the log goes beyond the snapshot (raft.go, " +
		"installSnapshot). Raft still remembers the old last entry, so it refuses new ones. After a restart, the node votes " +
		"for a candidate that lacks entries which it had confirmed.",
	explains: (*violationContext).lacksDeleted,
}

// lacksDeleted reports whether the violation is about entries that an install has deleted, although its snapshot ends before them.
func (s *violationContext) lacksDeleted() bool {
	switch entries, leader := s.entries, s.incompleteLeader(); {
	case len(entries) > 0 && leader.Known():
		return s.deleted(leader.Node(), entries[0]) ||
			s.electedBy(leader, func(vote replay.MachineView) bool { return s.deleted(vote.Node(), entries[0]) })
	case len(entries) > 0 && s.breaksRule(rules.Catalogue, rules.AcknowledgedWrite):
		return len(s.lives) == 0 && s.deleted(entries[0].Node(), entries[0])
	case s.breaksRule(rules.CachedLastEntry, rules.FollowerCatchesUp) || s.lacksEntry():
		n := s.culpritState
		return slices.ContainsFunc(s.deletions(n.Name), func(d excessCompaction) bool { return d.Life() == n.Life && d.lost.Has(n.RaftLast) })
	}
	return false
}

// excessCompaction is the compaction of an install that has also removed entries after the snapshot.
type excessCompaction struct {
	replay.MachineView
	lost catalog.Range
}

func (s *violationContext) deletions(node string) (all []excessCompaction) {
	if options, known := s.Timeline().Options(); known && !options.Monotonic { // raft only compacts other stores
		return nil
	}
	for compact := range newestFirst(s.View, catalog.Compact, node) {
		install := facts.CauseAs(s.View, compact, catalog.CompactsBy)
		if _, last, _ := compact.Range(); facts.IsKind(install, catalog.Install) && isOnDisk(compact) && last > install.Number(catalog.AttrLastIndex) {
			all = append(all, excessCompaction{compact, catalog.Range{First: install.Number(catalog.AttrLastIndex) + 1, Last: last}})
		}
	}
	return all
}

// deleted reports whether a node lacks an entry because an install has deleted it.
func (s *violationContext) deleted(node string, entry replay.MachineView) bool {
	index := indexOf(entry)
	after := facts.AfterInstant(s.View, s.View.Events()-1) // a rule can be broken by the first event of the removal
	return !copyOn(after, node, entry).Known() && slices.ContainsFunc(s.deletions(node), func(d excessCompaction) bool {
		return d.lost.Has(index) && copyOn(s.before(d.MachineView), node, entry).Known()
	})
}
