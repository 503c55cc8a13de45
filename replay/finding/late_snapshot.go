package finding

import "raftscope/replay/rules"

var lateSnapshot = Finding{
	Name:  "late-snapshot",
	Title: "An old snapshot takes a follower back, and it panics",
	Rules: []string{rules.DurableLog},
	Place: "raft.go, installSnapshot",
	Cause: "A late InstallSnapshot takes raft back to an old snapshot, after the entries above it were compacted (raft.go, " +
		"installSnapshot). No message needs to be late for that: as in stuck-install, a leader can send a snapshot that " +
		"is older than the follower's own.",
}
