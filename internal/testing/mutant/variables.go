package mutant

// variables returns changes to the variables that raftscope derives, and to the members in a snapshot.
func variables() []Change {
	return []Change{
		{"keep-members", "a truncation does not roll the members back", "raft.go", 1529, force(false)},
		{"snapshot-members", "an installed snapshot does not bring its members", "raft.go", 1937, skip},
		{"forget-members", "a restart forgets the membership changes in the log", "api.go", 605, first("if index > 1 { continue }")},
		{"restart-next", "a rejection sets the next index to 1", "replication.go", 256, then("s.nextIndex = 1")},
		{"short-match", "the match index lacks the last entry of a batch", "replication.go", 660, first("last = logs[0]")},
		{"falling-commit", "a follower forgets its commit index", "raft.go", 1573, then("r.setCommitIndex(1)")},
		{"short-snapshot", "a snapshot lacks a member", "snapshot.go", 163, then("committed.Servers = committed.Servers[1:]")},
		{"stored-members", "a leader only uses members that it has stored, which is a fix", "raft.go", 1236,
			then("if r.getLastIndex() < index { return }")},
	}
}
