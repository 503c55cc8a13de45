package experiments

import (
	"slices"

	"raftscope/internal/explain/latency"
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
		if r.told == "" || !in.has(r.ended) {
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
func (n *naive) inFlight(s latency.Span) (sum sm.Time) {
	for _, c := range n.calls() {
		sum += max(0, min(c.ended, s.To)-max(c.born, s.From))
	}
	return sum
}

// withoutLeader returns for how much of a span no node led. A leader that is shutting down takes no writes, so it does not count.
func (n *naive) withoutLeader(s latency.Span) (sum sm.Time) {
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

// mostBehind returns the most entries that each follower lacked when its leader had stored some.
func (n *naive) mostBehind(nodes []string, in rowTime) map[string]int {
	most := map[string]int{}
	for _, r := range n.byKind["append"] {
		if !in.has(r.ended) || r.node != n.leader(r.ended).node {
			continue
		}
		has := int(n.stored(r.node, r.ended))
		for _, node := range nodes {
			if lacks := has - int(n.stored(node, r.ended)); lacks > most[node] {
				most[node] = lacks
			}
		}
	}
	return most
}
