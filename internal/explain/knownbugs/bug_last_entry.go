package knownbugs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var leaderOverwrites = RaftBug{
	Name:  "leader-overwrites",
	Title: "A leader overwrites an entry in its own log",
	Rules: []string{rules.LeaderAppendOnly},
	Place: inDispatchLogs,
	Cause: "An append reports an error although it was done. Raft continues from the entry before (raft.go, " +
		"dispatchLogs). When the node is elected, it overwrites the entry on its disk.",
	explains: func(s *violationContext) bool {
		entries := s.entries
		return s.breaksRule(rules.LeaderAppendOnly) && len(entries) > 0 && s.storedDespiteError(entries[0])
	},
}

var stuckFollower = RaftBug{
	Name:  "stuck-follower",
	Title: "A follower refuses all entries after one disk error",
	Rules: []string{rules.CachedLastEntry},
	Place: inAppendEntries,
	Cause: "If the append after a truncation fails, raft remembers a last entry that its store does not have (raft.go, " +
		"appendEntries, has a TODO). It then refuses all entries until a restart. So it does with a monotonic store, if an " +
		"append reports an error although it was done. Together with wrong-commit, raft applies entries that it lacks and panics.",
	explains: func(s *violationContext) bool {
		if s.breaksRule(rules.CachedLastEntry, rules.StoredConfiguration) {
			return s.missedTruncation() && s.refusesLater(lacksStored) || s.lastEntryUnknown() && s.refusesLater(s.storeRefuses)
		}
		if s.breaksRule(rules.FollowerCatchesUp) {
			refusals := s.refusals()
			return len(refusals) > 0 && s.missedTruncation() || s.lastEntryUnknown() && slices.ContainsFunc(refusals, s.storeRefuses)
		}
		return s.missedTruncation()
	},
}

// isNearMiss reports whether the violation only says that a failed write has made raft's memory differ from its log.
// That is how leader-overwrites, stuck-follower and leftover-entries begin, but it often heals.
func (s *violationContext) isNearMiss() bool {
	return s.breaksRule(rules.CachedLastEntry) && s.lastEntryUnknown() ||
		s.breaksRule(rules.CachedLastEntry, rules.StoredConfiguration) && s.missedTruncation()
}

// lastEntryUnknown reports whether a node's raft does not know of its last entry, because the store reported an error for it.
func (s *violationContext) lastEntryUnknown() bool {
	n, last := s.culpritState, s.lastStored(s.culprit)
	return last.Known() && n.RaftLast != indexOf(last) && last.Life() == n.Life && s.storedDespiteError(last)
}

// lastStored returns the last entry on a node's disk, or the zero view if the node's snapshot ends later. A log also shows the
// entries of an append in flight, which hide the stored ones at their indexes.
func (s *violationContext) lastStored(node string) replay.MachineView {
	for v := s.View; ; {
		index := v.Node(node).Last
		log := v.LogBetween(node, index, index)
		if len(log) == 0 {
			return replay.MachineView{}
		}
		last := s.Of(log[0])
		if last.StateName() != catalog.Created {
			return last
		}
		v = s.before(last)
	}
}

// refusesLater reports whether a node refuses a request for some reason, after the violation and before it restarts.
func (s *violationContext) refusesLater(because func(request replay.MachineView) bool) bool {
	n := s.culpritState
	for m := range newestFirst(s.end, catalog.AppendFollower, n.Name) {
		if m.Life() < n.Life {
			break
		}
		if m.Life() == n.Life && facts.LastEvent(m) >= s.View.Events() && m.StateName() == catalog.Rejected && because(m) {
			return true
		}
	}
	return false
}

// lacksStored reports whether a request was refused because the store lacks an entry that raft remembers.
func lacksStored(request replay.MachineView) bool {
	return facts.RejectionOf(request).Cause == catalog.RejectMissing
}

// storeRefuses reports whether a request was refused because a working store did not take entries that it has already,
// or a truncation that ends before its last entry.
func (s *violationContext) storeRefuses(request replay.MachineView) bool {
	truncate := facts.EffectAs(s.end, request, catalog.TruncatesBy)
	if facts.IsIn(truncate, catalog.Failed) && truncate.Text(catalog.AttrFault) == "" {
		_, last, _ := truncate.Range()
		return last < s.before(request).Node(request.Node()).Last
	}
	write := facts.EffectAs(s.end, request, catalog.StoresBy)
	if !facts.IsIn(write, catalog.Failed) || write.Text(catalog.AttrFault) != "" {
		return false
	}
	first, _, _ := write.Range()
	return first <= s.before(request).Node(request.Node()).Last
}

// storedDespiteError reports whether an entry is on disk although its append failed.
func (s *violationContext) storedDespiteError(entry replay.MachineView) bool {
	write := facts.EffectAs(s.View, entry, catalog.StoredBy)
	if request := facts.CauseAs(s.View, entry, catalog.Brings); request.Known() {
		write = facts.EffectAs(s.View, request, catalog.StoresBy)
	}
	return facts.IsIn(write, catalog.Failed) && write.Number(catalog.AttrWrote) > 0
}

// missedTruncation reports whether a node's raft takes entries for stored that a truncation has
// removed, or has left a gap in its log where they were.
func (s *violationContext) missedTruncation() bool {
	if !s.lacksEntry() && !s.breaksRule(rules.CachedLastEntry, rules.StoredConfiguration, rules.FollowerCatchesUp) {
		return false
	}
	n := s.culpritState
	for truncate := range newestFirst(s.View, catalog.Truncate, n.Name) {
		_, last, _ := truncate.Range()
		request := facts.CauseAs(s.View, truncate, catalog.TruncatesBy)
		removed := truncate.StateName() == catalog.Done || truncate.StateName() == catalog.Failed && truncate.DoneAnyway()
		if !removed || !request.Known() || facts.RejectionOf(request).Cause != catalog.RejectStoreFailed {
			continue
		}
		if !s.lacksEntry() {
			return truncate.Life() == n.Life && s.remembers(n, last)
		}
		lasts := truncate.Life() == n.Life || s.hadSince(n.Name, last+1, request) // a restart repairs raft's memory, but no gap
		if lasts && last > n.Snapshot && !inLog(s.View, n.Name, last) && !s.hadSince(n.Name, last, request) {
			return true
		}
	}
	return false
}

// remembers reports whether a node's raft still takes a truncated entry for its last one. The probe only
// compares indexes. So it misses that if the failed append has stored another entry at the same index.
func (s *violationContext) remembers(n replay.NodeState, truncated uint64) bool {
	if n.RaftLast != 0 || n.Last != truncated {
		return n.RaftLast == truncated
	}
	return s.storedDespiteError(s.Entry(n.Name, n.LastTerm, n.Last)) && slices.ContainsFunc(s.refusals(), func(m replay.MachineView) bool {
		return m.Number(catalog.AttrPrevIndex) == truncated && facts.RejectionOf(m).Cause == catalog.RejectPrevDiffers
	})
}

// hadSince reports whether a node has stored an entry at an index after it handled a request.
func (s *violationContext) hadSince(node string, index uint64, request replay.MachineView) bool {
	for entry := range newestFirst(s.View, catalog.Entry, node) {
		if entry.BornEvent() < facts.LastEvent(request) {
			break
		}
		if indexOf(entry) == index && entry.StateName() != catalog.Failed {
			return true
		}
	}
	return false
}
