package knownbugs

import (
	"slices"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// longLease breaks no rule, so it explains no violation. LongLease finds it.
var longLease = RaftBug{
	Name:  "long-lease",
	Title: "A leader that is cut off leads for two leases",
	Place: "replication.go, pipelineDecode",
	Cause: "A leader that is cut off leads for up to one lease longer than LeaderLeaseTimeout, because a failed request " +
		"counts as contact with the follower (replication.go, pipelineDecode). Meanwhile the others may elect a leader, " +
		"so two nodes lead.",
}

// LongLease returns the finding of that name, and whether a node was elected while it kept another one leading.
// lease is the cluster's LeaderLeaseTimeout.
func LongLease(v replay.View, lease time.Duration) (f RaftBug, happened bool) {
	for election := range newestFirst(v, catalog.Election, "") {
		if at, won := lastEntered(election, catalog.Won); won && window.IsExactFrom(v, at) {
			then := v.Timeline().At(at)
			outlives := func(node string) bool {
				answered, counted := hasLease(then, node, lease)
				return node != election.Node() && !answered && counted && !ignoresLease(v, then, node, lease)
			}
			if slices.ContainsFunc(then.Nodes(), outlives) && facts.TamperingAt(then).IsZero() {
				return longLease, true
			}
		}
	}
	return longLease, false
}

// hasLease reports whether a node leads, and a majority has answered it within its lease. counted is the same if the failed
// requests of a pipeline count as answers.
func hasLease(v replay.View, leader string, lease time.Duration) (answered, counted bool) {
	if !leads(v, leader) {
		return false, false
	}
	since := v.Now() - sm.Time(lease)
	answers, counts := map[string]bool{leader: true}, map[string]bool{leader: true}
	for _, kind := range []*sm.Kind{catalog.Heartbeat, catalog.AppendRPC, catalog.InstallRPC} {
		for m := range v.Recent(kind, leader, leaseRequests) {
			if _, to, _ := m.Ends(); !m.Open() && m.Since() >= since {
				failed := m.StateName() == catalog.Failed
				answers[to] = answers[to] || !failed
				counts[to] = counts[to] || !failed || m.Number(catalog.AttrPipelined) != 0
			}
		}
	}
	q := v.Quorum(leader)
	return q.Majority(func(node string) bool { return answers[node] }), q.Majority(func(node string) bool { return counts[node] })
}

// ignoresLease reports whether a node that leads at some moment of a run still does when even its renewed lease is over.
// Raft only checks the lease from time to time, and not while it writes entries.
func ignoresLease(run, then replay.View, leader string, lease time.Duration) bool {
	lease += lease / 4
	end := then.Now() + sm.Time(lease)
	if end > run.Now() {
		return false
	}
	later := run.Timeline().AtTime(end).Later(end)
	n, write := later.Node(leader), later.Newest(catalog.Append, leader)
	isBusy := n.Frozen || facts.IsOpen(write)
	_, counted := hasLease(later, leader, lease)
	return leads(later, leader) && n.Term == then.Node(leader).Term && !counted && !isBusy
}

func leads(v replay.View, node string) bool {
	n := v.Node(node)
	return n.Up && n.Role == catalog.Leader
}

// leaseRequests is how many requests of each kind show whom a leader has heard from.
const leaseRequests = 1024
