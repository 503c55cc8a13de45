package finding

import "raftscope/replay/rules"

var wrongCommit = Finding{
	Name:  "wrong-commit",
	Title: "A follower commits entries that the leader does not have",
	Rules: []string{rules.StateMachineSafety, rules.Catalogue},
	Place: "raft.go, appendEntries",
	Cause: "A follower commits up to the last index of its own log, not up to the last entry in the message (raft.go, " +
		"appendEntries). The paper's figure 2 says \"index of last new entry\". This happens after one disk error during " +
		"a truncation, if the logs differ by more entries than one message carries.",
}

var emptyCommit = Finding{
	Name:  "empty-commit",
	Title: "A request without entries makes a follower commit a lost write",
	Rules: []string{rules.StateMachineSafety, rules.Catalogue},
	Place: "replication.go, replicateTo",
	Cause: "The same bug without a disk error. A new leader reads the end of its log, waits before it retries a follower, " +
		"and then reads its commit index (replication.go, replicateTo). If it has committed its first entry meanwhile, " +
		"the request has no entries and a higher commit index. The follower applies its own entry at that index.",
}
