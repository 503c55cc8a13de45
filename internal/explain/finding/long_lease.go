package finding

// longLease breaks no rule, so it explains no violation.
var longLease = Finding{
	Name:  "long-lease",
	Title: "A leader that is cut off leads for two leases",
	Place: "replication.go, pipelineDecode",
	Cause: "A leader that is cut off leads for up to one lease longer than LeaderLeaseTimeout, because a failed request " +
		"counts as contact with the follower (replication.go, pipelineDecode). Meanwhile the others may elect a leader, " +
		"so two nodes lead.",
}
