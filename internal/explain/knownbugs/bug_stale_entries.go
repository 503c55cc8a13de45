package knownbugs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var staleEntries = RaftBug{
	Name:  "stale-entries",
	Title: "Lost writes survive below a snapshot, and spread from there",
	Rules: []string{rules.StateMachineSafety, rules.Catalogue},
	Place: inInstallSnapshot,
	Cause: "A follower that installs a snapshot keeps up to TrailingLogs entries below it, even if they conflict with the " +
		"leader's (raft.go, installSnapshot). When it leads later, it sends them to others. A MonotonicLogStore is " +
		"cleared, so it does not have this problem.",
	explains: (*violationContext).hasStaleEntry,
}

// hasStaleEntry reports whether the violation is about a lost entry that a leader had kept below
// an installed snapshot, and then used in a request.
func (s *violationContext) hasStaleEntry() bool {
	if !s.breaksRule(rules.StateMachineSafety, rules.Catalogue, rules.LogMatching, rules.LeaderCompleteness) {
		return false
	}
	return slices.ContainsFunc(s.entries, func(entry replay.MachineView) bool {
		return slices.ContainsFunc(s.View.Nodes(), func(node string) bool { return s.sentStale(node, entry) }) && isOverwritten(s.View, entry)
	})
}

// sentStale reports whether a node kept an entry when it installed a snapshot that covers it, and later
// sent a request that begins below that snapshot.
func (s *violationContext) sentStale(node string, entry replay.MachineView) bool {
	index := indexOf(entry)
	for snapshot := range newestFirst(s.View, catalog.Snapshot, node) {
		covers := snapshot.Number(catalog.AttrIndex)
		installed := isFor(snapshot, catalog.WhyInstall) && isOnDisk(snapshot)
		if !installed || covers < index || !copyOn(s.before(snapshot), node, entry).Known() {
			continue
		}
		for sent := range newestFirst(s.View, catalog.AppendRPC, node) {
			if sent.BornEvent() < snapshot.BornEvent() {
				break
			}
			if sent.Number(catalog.AttrPrevIndex) < covers && facts.LastIndexOf(sent) >= index && copyOn(s.before(sent), node, entry).Known() {
				return true
			}
		}
	}
	return false
}
