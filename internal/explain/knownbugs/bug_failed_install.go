package knownbugs

import (
	"slices"

	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var failedInstall = RaftBug{
	Name:  "failed-install",
	Title: "A follower keeps using data that a failed restore has changed",
	Rules: []string{rules.StateMachineSafety},
	Place: inInstallSnapshot,
	Cause: "If FSM.Restore fails during an install, raft continues as if the data were unchanged (raft.go, installSnapshot). But " +
		"Restore must discard the old data first. If the next leader sends entries instead of a snapshot, the follower applies " +
		"them to the wrong data. If the entries only set and delete keys, the data ends up right. " +
		"Raft panics if the same call fails for a user's backup.",
	explains: func(s *violationContext) bool {
		return slices.ContainsFunc(s.comparedData(), nodeData.hasFailedInstall)
	},
}

// hasFailedInstall reports whether the data comes from a restore that changed it, and then failed.
func (d nodeData) hasFailedInstall() bool {
	for s := range dataLineage(d.view, d.node) {
		for restore := range newestFirst(s.end, catalog.Restore, s.since.Node()) {
			if restore.BornEvent() <= s.since.BornEvent() {
				break
			}
			if isFor(restore, catalog.WhyInstall) && restore.StateName() == catalog.Failed && restore.DoneAnyway() {
				return true
			}
		}
	}
	return false
}
