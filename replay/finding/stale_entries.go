package finding

import "raftscope/replay/rules"

var staleEntries = Finding{
	Name:  "stale-entries",
	Title: "Lost writes survive below a snapshot, and spread from there",
	Rules: []string{rules.StateMachineSafety, rules.Catalogue},
	Place: "raft.go, installSnapshot",
	Cause: "A follower that installs a snapshot keeps up to TrailingLogs entries below it, even if they conflict with the " +
		"leader's (raft.go, installSnapshot). When it leads later, it sends them to others. A MonotonicLogStore is " +
		"cleared, so it does not have this problem.",
}
