package finding

var hungDisk = Finding{
	Name:  "hung-disk",
	Title: "A leader whose disk hangs is never replaced",
	Place: "raft.go, dispatchLogs",
	Cause: "A leader writes to its log in its main loop, without a timeout (raft.go, dispatchLogs). Other goroutines send " +
		"the heartbeats. If its disk hangs, it answers no client, and nobody starts an election.",
}
