package experiments

import (
	"maps"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// answers are what clients were told in some time.
type answers struct {
	took            []sm.Time // of each call that succeeded, since its first attempt
	failed, retried int
	errors          map[string]int
}

// answersIn counts the answers to writes or to reads.
func (n *naive) answersIn(kind string, in rowTime) answers {
	all := answers{errors: map[string]int{}}
	for _, r := range n.byKind[kind] {
		if r.told == "" || !in.has(in.countsAt(r)) {
			continue
		}
		first := r
		for first.retryOf != nil {
			first = first.retryOf
		}

		switch {
		case r.told == catalog.ToldOK:
			all.took = append(all.took, r.ended-first.born)
			continue
		case r.numbers[catalog.AttrRetry] > 0:
			all.retried++
		default:
			all.failed++
		}
		all.errors[r.told]++
	}
	return all
}

// median is cut to three digits, like that of a row.
func (a answers) median() sm.Time {
	if len(a.took) == 0 {
		return 0
	}
	middle := slices.Sorted(slices.Values(a.took))[len(a.took)/2]

	unit := sm.Time(1)
	for middle >= 1000*unit {
		unit *= 10
	}
	return middle - middle%unit
}

// inFlight adds up for how much of a span each write had no final answer.
func (n *naive) inFlight(s latency.TimeSpan) (sum sm.Time) {
	for _, c := range n.calls() {
		sum += max(0, min(c.ended, s.To)-max(c.born, s.From))
	}
	return sum
}

// withoutLeader returns for how much of a span no node led. A leader that is shutting down takes no writes, so it does not count.
func (n *naive) withoutLeader(s latency.TimeSpan) (sum sm.Time) {
	changes := []sm.Time{s.From, s.To}
	for _, x := range n.tenures {
		for _, at := range []sm.Time{x.from, x.stopping, x.to} {
			changes = append(changes, min(max(at, s.From), s.To))
		}
	}
	slices.Sort(changes)

	for i, at := range changes[:len(changes)-1] {
		leads := func(x tenure) bool { return x.from <= at && at < min(x.stopping, x.to) }
		if !slices.ContainsFunc(n.tenures, leads) {
			sum += changes[i+1] - at
		}
	}
	return sum
}

// mostBehind returns the most entries that each follower lacked: when its leader had stored some, and at each step of the table
// before which it had not.
func (n *naive) mostBehind(end replay.View, in rowTime) map[string]int {
	most := map[string]int{}
	measure := func(at sm.Time) {
		has := int(n.stored(n.leader(at).node, at))
		for _, node := range end.Nodes() {
			if lacks := has - int(n.stored(node, at)); lacks > most[node] {
				most[node] = lacks
			}
		}
	}

	for _, r := range n.byKind["append"] {
		if in.has(r.ended) && r.node == n.leader(r.ended).node {
			measure(r.ended)
		}
	}
	for at := in.From / periods.Step * periods.Step; at <= in.To; at += periods.Step {
		leader := n.leader(at - 1)
		hasEvents := end.Timeline().AtTime(at+periods.Step-1).Events() > end.Timeline().AtTime(at-1).Events()
		if in.has(at) && hasEvents && leader.node != "" && at <= leader.stopping && !n.wroteBefore(leader.node, at) {
			measure(at - 1)
		}
	}
	return most
}

// wroteBefore reports whether a write of a node's log has moved within the step before a time.
func (n *naive) wroteBefore(node string, at sm.Time) bool {
	isRecent := func(moved sm.Time) bool { return at-periods.Step < moved && moved < at }
	return slices.ContainsFunc(n.byKind["append"], func(r *record) bool {
		return r.node == node && slices.ContainsFunc(slices.Collect(maps.Values(r.entered)), isRecent)
	})
}
