package finding

import (
	"slices"
	"time"

	"raftscope/internal/window/parts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// longLease breaks no rule, so it explains no violation. LongLease finds it.
var longLease = Finding{
	Name:  "long-lease",
	Title: "A leader that is cut off leads for two leases",
	Place: "replication.go, pipelineDecode",
	Cause: "A leader that is cut off leads for up to one lease longer than LeaderLeaseTimeout, because a failed request " +
		"counts as contact with the follower (replication.go, pipelineDecode). Meanwhile the others may elect a leader, " +
		"so two nodes lead.",
}

// LongLease returns the finding of that name, and whether a node was elected while it kept another one leading.
// lease is the cluster's LeaderLeaseTimeout.
func LongLease(v replay.View, lease time.Duration) (f Finding, happened bool) {
	for election := range newestFirst(v, catalog.Election, "") {
		if at, won := entered(election, catalog.Won); won && parts.Has(v, at) {
			then := v.Timeline().At(at)
			if slices.ContainsFunc(then.Nodes(), func(node string) bool { return node != election.Node() && outlivesLease(then, node, lease) }) {
				return longLease, true
			}
		}
	}
	return longLease, false
}

// outlivesLease reports whether a node leads although no majority has answered it within its lease,
// because it counts the failed requests of a pipeline as answers.
func outlivesLease(v replay.View, leader string, lease time.Duration) bool {
	if n := v.Node(leader); !n.Up || n.Role != catalog.Leader {
		return false
	}
	since := v.Now() - sm.Time(lease)
	answered, counted := map[string]bool{leader: true}, map[string]bool{leader: true}
	for _, kind := range []*sm.Kind{catalog.Heartbeat, catalog.AppendRPC, catalog.InstallRPC} {
		for m := range v.Recent(kind, leader, leaseRequests) {
			if _, to, _ := m.Ends(); !m.Open() && m.Since() >= since {
				failed := m.StateName() == catalog.Failed
				answered[to] = answered[to] || !failed
				counted[to] = counted[to] || !failed || m.Number(catalog.AttrPipelined) != 0
			}
		}
	}
	q := v.Quorum(leader)
	return !q.Majority(func(node string) bool { return answered[node] }) && q.Majority(func(node string) bool { return counted[node] })
}

// leaseRequests is how many requests of each kind show whom a leader has heard from.
const leaseRequests = 1024
