package experiments

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// sampleEvery is how often lag is measured, according to docs/reference/invariants.md.
const sampleEvery = second / 2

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

func checkTotals(t *testing.T, n *naive, r reading) {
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
	equal(t, "lost", r.Census.Last(health.LostWrites).Count, n.lost())
	equal(t, "waiting", r.Writes.Pending, n.waiting(0))
	equal(t, "overdue", r.figures.Unanswered, n.waiting(overdue))
	equal(t, "slowest", r.Slowest[0].Took, longest(func(call) bool { return true }))
	for _, p := range r.Writes.Phases {
		equal(t, "longest of a phase", p.Longest, longest(func(c call) bool { return c.ok && p.From <= c.born && c.born < p.To }))
	}
	var leaderless sm.Time
	for _, s := range n.leaderless() {
		leaderless += s.To - s.From
	}
	equal(t, "time without a leader", r.figures.Leaderless, leaderless)
}

func checkIncidents(t *testing.T, n *naive, nodes []string, all health.Incidents) {
	for _, x := range all.Of(health.Failover) {
		if x.Took() > 0 && !slices.Contains(n.leaderless(), x.Span) {
			t.Errorf("no leader: got %v, want one of %v", x.Span, n.leaderless())
		}
	}
	retried := 0
	for _, x := range all.Of(health.Retries) {
		retried += x.Count
	}
	equal(t, "retried", retried, count(n.byKind["exec"], func(r *record) bool { return r.retryOf == nil && r.numbers[catalog.AttrRetry] > 0 }))
	checkStalls(t, n, all.Of(health.Stall))
	for _, node := range nodes {
		own := all.Where(func(x health.Incident) bool { return x.Node == node })
		var down []latency.Span
		for _, x := range own.Of(health.Down) {
			down = append(down, x.Span)
		}
		equal(t, "downtimes of "+node, fmt.Sprint(down), fmt.Sprint(n.downtimes(node)))
		checkLags(t, n, node, own.Of(health.Lag).Where(func(x health.Incident) bool { return !x.Follower.Down }))
	}
}

func checkStalls(t *testing.T, n *naive, stalls health.Incidents) {
	silences := slices.DeleteFunc(n.silences(), func(s latency.Span) bool { return s.To-s.From < second/2 })
	for _, x := range stalls {
		if !slices.Contains(silences, x.Span) {
			t.Errorf("stall: got %v, want one of %v", x.Span, silences)
		}
		// The count begins with the write that waited longest, which can be older than the stall.
		oldest := x.From
		for _, r := range n.byKind["exec"] {
			if r.ended > x.From {
				oldest = min(oldest, r.born)
			}
		}
		since := func(from sm.Time) int {
			return count(n.byKind["exec"], func(r *record) bool { return from <= r.born && r.born < x.To })
		}
		within(t, "attempts in a stall", x.Count, since(x.From), since(oldest))
	}
	for _, s := range silences {
		if s.To-s.From >= overdue && !slices.ContainsFunc(stalls, func(x health.Incident) bool { return x.To == s.To }) {
			t.Errorf("no write succeeded in %v, but there is no stall", s)
		}
	}
}

func checkLags(t *testing.T, n *naive, node string, lags health.Incidents) {
	lacksOverdue := func(at sm.Time) bool {
		return n.ranThrough(node, at-overdue, at) && n.stored(node, at) < n.commitIndex(at-overdue)
	}
	for at := sm.Time(0); at < n.now; at += sampleEvery {
		leader := n.leader(at)
		couldHaveIt := leader.node != "" && leader.node != node && leader.from <= at-overdue
		covers := func(x health.Incident) bool { return x.From <= at-overdue && at <= x.To }
		if couldHaveIt && !slices.ContainsFunc(lags, covers) && lacksOverdue(at) {
			t.Errorf("%s lags at %v, but no incident says so", node, at)
		}
	}
	for _, x := range lags {
		what := fmt.Sprint("lag of ", node, x.Span)
		if n.lacks(node, x.From) <= 0 || !n.ranThrough(node, x.From, x.To-1) {
			t.Errorf("%s: it lacked nothing at first, or was down", what)
		}
		if x.Open {
			if n.leader(n.now).node != "" {
				equal(t, what, x.Count, n.lacks(node, n.now))
			}
			continue
		}
		// A follower that is about a second behind can cross that line between two samples.
		if n.ranThrough(node, x.From, x.To) && n.stored(node, x.To) < n.commitIndex(x.To-overdue-sampleEvery) {
			t.Errorf("%s: it has not ended", what)
		}
		most := n.lacks(node, x.To-1)
		for _, r := range n.byKind["append"] {
			if x.From <= r.ended && r.ended < x.To && r.node == n.leader(r.ended).node {
				most = max(most, n.lacks(node, r.ended))
			}
		}
		equal(t, "peak of the "+what, x.Count, most)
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
			within(t, "a second before "+x.Line, n.lacks(x.Node, then), 0, x.Count-1)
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
