package experiments

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// sampleEvery is how often the courses of two runs are compared.
const sampleEvery = second / 2

// harmlessPasts returns commands whose effects are over when the client starts.
func harmlessPasts(c cluster) []string {
	size := "20MB"
	if slices.ContainsFunc(c.factors, func(f factor) bool { return f.kind == bandwidth || f.kind == diskRate }) {
		size = "200KB" // a larger one could never meet its deadline
	}
	return []string{
		"write leader set old x size=" + size + "; advance 2s; write leader del old",
		"hold append " + c.followers[0] + " for=1200ms; write leader set old x",
		"transfer " + c.followers[0] + "; advance 2s; transfer " + c.leader,
		"write leader set old x; advance 1s; snapshot " + c.leader,
	}
}

// checkPast runs a cluster again after a harmless event, and compares the verdicts on the time of the client.
func checkPast(t *testing.T, c cluster, end replay.View) {
	pasts := harmlessPasts(c)
	past := pasts[end.Events()%len(pasts)]
	c.prelude += "; " + past + "; advance 3s"
	other := c.run(t)
	checkHealth(t, other, readRun(t, other))
	// The past shifts raft's random timers, so the two runs can really part ways, for example with different winners of an election.
	alike := timeAlike(c, end, other)
	t.Logf("the runs are alike for %s of %s", time.Duration(alike), c.length)
	a, b := verdicts(c, end, alike), verdicts(c, other, alike)
	// The same shift moves each time a little, so what has barely crossed a threshold in one run need not in the other.
	const clear = overdue + sampleEvery
	for _, pair := range [][2]map[string]sm.Time{{a, b}, {b, a}} {
		for verdict, took := range pair[0] {
			if _, both := pair[1][verdict]; took >= clear && !both {
				t.Errorf("%s depends on %q:\nwithout %v\n   with %v", verdict, past, a, b)
			}
		}
	}
}

// timeAlike returns for how long after the client's start the events of two runs show the same course.
func timeAlike(c cluster, a, b replay.View) (alike sm.Time) {
	const chance = 3 // writes that are in flight in one run, and done in the other
	isNear := func(i, j int) bool { return max(i-j, j-i) <= chance }
	x, y, start := naiveAt(a), naiveAt(b), a.Now()-sm.Time(c.length)
	for at := (start/sampleEvery + 1) * sampleEvery; at < x.now; at += sampleEvery {
		states, backlogs := course(x, a.Nodes(), at)
		otherStates, otherBacklogs := course(y, a.Nodes(), at+y.now-x.now)
		if !slices.Equal(states, otherStates) || !slices.EqualFunc(backlogs, otherBacklogs, isNear) {
			break
		}
		alike = at - start
	}
	return alike
}

// course returns where a run stands at a time.
func course(n *naive, nodes []string, at sm.Time) (states []any, backlogs []int) {
	states = []any{n.leader(at).node, count(n.shipments, func(began sm.Time) bool { return began <= at })}
	backlogs = []int{count(n.calls(), func(c call) bool { return c.born <= at && (c.ended > at || !c.ok) })}
	for _, node := range nodes {
		hangs := count(n.byKind["entry"], func(r *record) bool {
			return r.node == node && r.reached(catalog.Applying, at-overdue) && !r.reached(catalog.Applied, at)
		})
		installs := count(n.byKind["install"], func(r *record) bool { return r.node == node && r.born <= at })
		has := n.stored(node, at)
		committed, proposed := n.commitIndex(at-overdue), n.stored(n.leader(at).node, at-overdue)
		applied := n.commitIndex(at) - uint64(n.unapplied(node, at))
		states = append(states, n.ranThrough(node, at, at))
		states = append(states, hangs, installs, applied < committed, has < committed, has < proposed, has > n.stored(node, at-overdue))
		backlogs = append(backlogs, max(0, n.lacks(node, at)))
	}
	return states, backlogs
}

// verdicts returns the incidents in some time after the client's start, and what is stuck then, with how long each has lasted.
func verdicts(c cluster, run replay.View, after sm.Time) map[string]sm.Time {
	start := run.Now() - sm.Time(c.length)
	end := run.Timeline().AtTime(start + after).Later(start + after)
	all := map[string]sm.Time{}
	add := func(took sm.Time, values ...any) {
		verdict := fmt.Sprintf("%v", values)
		all[verdict] = max(all[verdict], took)
	}
	for _, x := range new(health.IncidentTracker).At(end) {
		if x.To > start {
			add(x.Took(), x.Kind, x.Node, x.Change.Old)
		}
	}
	for _, x := range stuck.At(end) {
		if x.Kind != stuck.Elections { // how soon a node has lost two depends on its timers
			add(end.Now()-x.Since, "stuck", x.Kind, x.Node, x.Cause.Absence)
		}
	}
	return all
}
