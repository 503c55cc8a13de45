package finding

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var leaderOverwrites = Finding{
	Name:  "leader-overwrites",
	Title: "A leader overwrites an entry in its own log",
	Rules: []string{rules.CachedLastEntry, rules.LeaderAppendOnly},
	Place: inDispatchLogs,
	Cause: "A leader's append reports an error although it was done. The leader continues from the entry before (raft.go, " +
		"dispatchLogs). When it is elected again, it overwrites the entry on its disk. A follower " +
		"also loses track of such entries. If only some are replaced, old ones follow new ones, which breaks `log-matching`.",
	explains: (*scene).hasUnknownEntry,
}

var stuckFollower = Finding{
	Name:  "stuck-follower",
	Title: "A follower refuses all entries after one disk error",
	Rules: []string{rules.CachedLastEntry},
	Place: inAppendEntries,
	Cause: "If the append after a truncation fails, raft remembers a last entry that its store does not have (raft.go, " +
		"appendEntries, has a TODO). It then refuses all entries until a restart. Together with wrong-commit, raft " +
		"applies entries that it lacks and panics, which breaks `durable-log`.",
	explains: (*scene).missedTruncation,
}

// hasUnknownEntry reports whether the violation is about an entry that raft does not know of, because
// the store reported an error for it.
func (s *scene) hasUnknownEntry() bool {
	switch {
	case s.breaks(rules.CachedLastEntry):
		n := s.Node(s.culprit())
		last := s.Entry(n.Name, n.LastTerm, n.Last)
		return n.RaftLast != n.Last && last.Known() && last.Life() == n.Life && s.storedDespiteError(last)
	case s.breaks(rules.LeaderAppendOnly):
		entries := s.involved(catalog.Entry)
		return len(entries) > 0 && s.storedDespiteError(entries[0])
	case s.breaks(rules.LogMatching):
		entries := s.involved(catalog.Entry)
		return slices.ContainsFunc(entries, s.isLeftOver) || slices.ContainsFunc(entries, s.survivedInstall)
	}
	return false
}

// storedDespiteError reports whether an entry is on disk although its append failed.
func (s *scene) storedDespiteError(entry replay.MachineView) bool {
	write := effectOf(s.View, entry, catalog.StoredBy)
	if request := causeOf(s.View, entry, catalog.Brings); request.Known() {
		write = effectOf(s.View, request, catalog.StoresBy)
	}
	return write.Known() && write.StateName() == catalog.Failed && write.Number(catalog.AttrWrote) > 0
}

// isLeftOver reports whether an entry is the rest of a failed append, and raft has since stored another
// entry before it. The log then has an old entry after a new one.
func (s *scene) isLeftOver(entry replay.MachineView) bool {
	_, index, _ := entry.Position()
	before := s.LogBetween(entry.Node(), index-1, index-1)
	return s.storedDespiteError(entry) && len(before) > 0 && before[0].BornEvent() > entry.BornEvent()
}

// survivedInstall reports whether a node has loaded an entry of a failed append below its snapshot. Raft
// did not know of it, so it did not remove it when it installed the snapshot.
func (s *scene) survivedInstall(entry replay.MachineView) bool {
	_, index, _ := entry.Position()
	for m := range newestFirst(s.View, catalog.Entry, entry.Node()) {
		if m.Life() != entry.Life() && replay.SameEntry(m.Machine, entry.Machine) && s.storedDespiteError(m) {
			return index <= s.Node(entry.Node()).Snapshot
		}
	}
	return false
}

// missedTruncation reports whether a node's raft takes entries for stored that a truncation has
// removed, or has left a gap in its log where they were.
func (s *scene) missedTruncation() bool {
	if !s.lacksEntry() && !s.breaks(rules.CachedLastEntry, rules.StoredConfiguration, rules.FollowerCatchesUp) {
		return false
	}
	n := s.Node(s.culprit())
	for truncate := range newestFirst(s.View, catalog.Truncate, n.Name) {
		_, last, _ := truncate.Range()
		request := causeOf(s.View, truncate, catalog.TruncatesBy)
		removed := truncate.StateName() == catalog.Done || truncate.StateName() == catalog.Failed && truncate.DoneAnyway()
		if !removed || !request.Known() || request.StateName() != catalog.Rejected {
			continue
		}
		if !s.lacksEntry() {
			return truncate.Life() == n.Life && s.remembers(n, last)
		}
		if last > n.Snapshot && !inLog(s.View, n.Name, last) && !s.hadSince(n.Name, last, request) {
			return true
		}
	}
	return false
}

// remembers reports whether a node's raft still takes a truncated entry for its last one. The probe only
// compares indexes. So it misses that if the failed append has stored another entry at the same index.
func (s *scene) remembers(n replay.NodeState, truncated uint64) bool {
	if n.RaftLast != 0 || n.Last != truncated {
		return n.RaftLast == truncated
	}
	return s.storedDespiteError(s.Entry(n.Name, n.LastTerm, n.Last)) && slices.ContainsFunc(s.refusals(), func(m replay.MachineView) bool {
		return m.Number(catalog.AttrPrevIndex) == truncated && rejection(m).Cause == catalog.RejectPrevDiffers
	})
}

// hadSince reports whether a node has stored an entry at an index after it handled a request.
func (s *scene) hadSince(node string, index uint64, request replay.MachineView) bool {
	for entry := range newestFirst(s.View, catalog.Entry, node) {
		if entry.BornEvent() < int(lastEvent(request)) {
			break
		}
		if _, i, _ := entry.Position(); i == index && entry.StateName() != catalog.Failed {
			return true
		}
	}
	return false
}
