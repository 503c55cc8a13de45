package knownbugs

import (
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var lateSnapshot = RaftBug{
	Name:  "late-snapshot",
	Title: "An old snapshot takes a follower back, and it panics",
	Rules: []string{rules.DurableLog},
	Place: inInstallSnapshot,
	Cause: "A late InstallSnapshot takes raft back to an old snapshot, after the entries above it were compacted (raft.go, " +
		"installSnapshot). No message needs to be late for that: a leader whose entries are refused can send a snapshot that " +
		"is older than the follower's own.",
	explains: (*violationContext).wentBack,
}

// wentBack reports whether a node lacks entries because it has installed a snapshot that is older than
// one that it already had.
func (s *violationContext) wentBack() bool {
	node := s.culprit
	if !s.lacksEntry() && !s.breaksRule(rules.CachedLastEntry) {
		return false
	}
	restore := newestDone(s.View, catalog.Restore, node)
	if !isFor(restore, catalog.WhyInstall) || restore.Life() != s.culpritState.Life {
		return false
	}
	index, newest := restore.Number(catalog.AttrIndex), s.before(restore).Node(node).Snapshot // a forged one has no machine
	for snapshot := range newestFirst(s.View, catalog.Snapshot, node) {
		if snapshot.StateName() == catalog.Done {
			newest = max(newest, snapshot.Number(catalog.AttrIndex))
		}
	}
	if s.breaksRule(rules.CachedLastEntry) && s.culpritState.RaftLast > newest {
		return false
	}
	// A compaction leaves a gap right after the old snapshot, and a restored backup leaves one later.
	return index < newest && uint64(len(s.LogBetween(node, index+1, newest))) < newest-index
}
