package finding

import "raftscope/replay/rules"

var leaderOverwrites = Finding{
	Name:  "leader-overwrites",
	Title: "A leader overwrites an entry in its own log",
	Rules: []string{rules.CachedLastEntry, rules.LeaderAppendOnly},
	Place: "raft.go, dispatchLogs",
	Cause: "A leader's append reports an error although it was done. The leader continues from the entry before (raft.go, " +
		"dispatchLogs). When it is elected again, it overwrites the entry on its disk.",
}

var stuckFollower = Finding{
	Name:  "stuck-follower",
	Title: "A follower refuses all entries after one disk error",
	Rules: []string{rules.CachedLastEntry},
	Place: "raft.go, appendEntries",
	Cause: "If the append after a truncation fails, raft remembers a last entry that its store does not have (raft.go, " +
		"appendEntries, has a TODO). It then refuses all entries until a restart. Together with wrong-commit, raft " +
		"applies entries that it lacks and panics, which breaks `durable-log`.",
}
