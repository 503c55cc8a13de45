package finding

var snapshotLoop = Finding{
	Name:  "snapshot-loop",
	Title: "A follower with conflicting entries installs the same snapshot forever",
	Place: "raft.go, installSnapshot",
	Cause: "After a follower installs a snapshot, its own log continues with conflicting entries. It refuses what follows, " +
		"and gets the same snapshot again until the leader has one that covers this log. Others reported this as issue " +
		"697.",
}

var stuckInstall = Finding{
	Name:  "stuck-install",
	Title: "One lost answer makes a follower install the same snapshot forever",
	Place: "raft.go, appendEntries",
	Cause: "One lost answer after a follower has installed a snapshot has the same effect, without any conflict. The " +
		"leader repeats its request, and the follower looks for the snapshot's last entry in its log, which does not " +
		"have it (raft.go, appendEntries). Real clusters install the same snapshot hundreds of times per second.",
}

var trailingZero = Finding{
	Name:  "trailing-zero",
	Title: "A follower refuses all entries if its log has none that matches",
	Place: "raft.go, appendEntries",
	Cause: "A follower compares a request with its log, but not with its snapshot (raft.go, appendEntries). With " +
		"`TrailingLogs=0`, its log may only have entries that conflict with the leader's. It then refuses everything, " +
		"until the leader compacts its log and has a snapshot that covers the follower's.",
}
