package finding

var stuckTransfer = Finding{
	Name:  "stuck-transfer",
	Title: "A leader refuses all writes because of a transfer that is over",
	Place: "raft.go, leadershipTransfer",
	Cause: "A leader refuses all writes forever, because it never learns that its transfer is over. The goroutine that " +
		"waits for replication misses the end while its channel is full (raft.go, leadershipTransfer).",
}
