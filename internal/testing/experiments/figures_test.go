package experiments

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	runoutcome "raftscope/internal/explain/outcome"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func equal[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func within[T cmp.Ordered](t *testing.T, what string, got, low, high T) {
	t.Helper()
	if got < low || got > high {
		t.Errorf("%s: got %v, want %v to %v", what, got, low, high)
	}
}

// lostWhilePending counts the lost writes whose clients still wait, as those of a frozen leader do. An outcome has them as pending.
func lostWhilePending(end replay.View) (lost int) {
	for write := range end.Recent(catalog.Exec, "", len(end.Machines())) {
		if write.Open() && facts.FateOf(end, write.Machine) == facts.Lost {
			lost++
		}
	}
	return lost
}

func checkTotals(t *testing.T, end replay.View, r reading) {
	n := naiveAt(end)
	calls := n.calls()
	longest := func(counts func(call) bool) (most sm.Time) {
		for _, c := range calls {
			if c.ended != never && counts(c) {
				most = max(most, c.ended-c.born)
			}
		}
		return most
	}
	equal(t, "ok", r.figures.OK, count(calls, func(c call) bool { return c.ok }))
	equal(t, "failed", r.figures.Failed, count(calls, func(c call) bool { return !c.ok && c.ended != never }))
	acknowledged, _ := r.Outcome.Worst(runoutcome.Lost)
	equal(t, "lost", acknowledged.Count+r.Outcome.Counts.Fates[facts.Lost]+lostWhilePending(end), n.lost())
	equal(t, "waiting", r.Writes.Pending, n.waiting(0))
	equal(t, "overdue", r.figures.Unanswered, n.waiting(overdue))
	equal(t, "slowest", r.Slowest[0].Took, longest(func(call) bool { return true }))
	leaderless := n.withoutLeader(latency.TimeSpan{From: n.tenures[0].from, To: n.now})
	equal(t, "time without a leader", r.figures.Leaderless, leaderless)
}

func checkIncidents(t *testing.T, n *naive, nodes []string, all health.Incidents) {
	for _, x := range all.Of(health.Failover) {
		if x.Took() > 0 && !slices.Contains(n.leaderless(), x.TimeSpan) {
			t.Errorf("no leader: got %v, want one of %v", x.TimeSpan, n.leaderless())
		}
	}
	for _, node := range nodes {
		own := all.Where(func(x health.Incident) bool { return x.Node == node })
		var down []latency.TimeSpan
		for _, x := range own.Of(health.Down) {
			down = append(down, x.TimeSpan)
		}
		equal(t, "downtimes of "+node, fmt.Sprint(down), fmt.Sprint(n.downtimes(node)))
	}
}

func checkStuck(t *testing.T, n *naive, items []stuck.Item) {
	then := n.now - overdue
	for _, x := range items {
		switch x.Kind {
		case stuck.Writes:
			checkStuckWrites(t, n, x.Node, items)
		case stuck.Elections:
			inVain := func(r *record) bool {
				return r.ended > x.Since && (r.state == catalog.Lost || r.state == catalog.TimedOut)
			}
			equal(t, x.Line, x.Count, count(n.byKind["election"], inVain))
			equal(t, x.Line, x.Since, slices.MaxFunc(n.tenures, func(a, b tenure) int { return cmp.Compare(a.to, b.to) }).to)
		case stuck.Follower:
			if lacksEntries := n.stored(x.Node, n.now) < n.stored(n.leader(n.now).node, then); lacksEntries {
				equal(t, x.Line, x.Count, n.lacks(x.Node, n.now))
				checkNoProgress(t, n, x)
			}
		case stuck.Lag:
			equal(t, x.Line, x.Count, n.lacks(x.Node, n.now))
			before := min(n.lacks(x.Node, then), n.lacks(x.Node, n.now-2*second))
			within(t, "a second or two before "+x.Line, before, 0, x.Count-1)
		case stuck.StateMachine:
			if n.leader(n.now).node != "" { // otherwise, no node may know the commit index
				equal(t, x.Line, x.Count, n.unapplied(x.Node, n.now))
			}
			within(t, "a second before "+x.Line, n.unapplied(x.Node, then), 0, n.unapplied(x.Node, n.now))
		}
	}
}

// checkNoProgress tests that a follower has stored nothing since it is said to be stuck, and that it was not stuck before.
func checkNoProgress(t *testing.T, n *naive, x stuck.Item) {
	has, before := n.stored(x.Node, n.now), x.Since-1
	if n.stored(x.Node, x.Since) < has {
		t.Errorf("it has made progress: %s", x.Line)
	}
	if n.ranThrough(x.Node, before, n.now) && n.stored(x.Node, before) == has && n.commitIndex(before) > has {
		t.Errorf("it has been stuck for longer: %s", x.Line)
	}
}

func checkStuckWrites(t *testing.T, n *naive, node string, items []stuck.Item) {
	total, since := 0, never
	for _, x := range items {
		if x.Kind == stuck.Writes && x.Node == node {
			total, since = total+x.Count, min(since, x.Since)
		}
	}
	open := slices.DeleteFunc(slices.Clone(n.byKind["exec"]), func(r *record) bool { return r.node != node || r.ended != never })
	// A young write only counts if it waits for the same thing as an overdue one.
	within(t, "stuck writes", total, count(open, func(r *record) bool { return n.now-r.born >= overdue }), len(open))
	equal(t, "oldest stuck write", since, open[0].born)
}
