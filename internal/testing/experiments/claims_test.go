package experiments

import (
	"fmt"
	"iter"
	"slices"
	"testing"
	"time"

	"raftscope/internal/explain/health"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
)

// TestClaims shares one run of each cluster between the experiments on figures, periods, health, windows and the past.
func TestClaims(t *testing.T) {
	tier.Slow(t)
	eachCluster(t, func(t *testing.T, c cluster) {
		c.length += time.Second // so that the last fault can get stuck
		end := c.run(t)
		checkClaims(t, end)
		t.Run("past", func(t *testing.T) { checkPast(t, c, end) })
	})
}

// TestClaimsInRareRuns has what the generator does not draw.
func TestClaimsInRareRuns(t *testing.T) {
	tier.Slow(t)
	const (
		load = "\nrun until leader; client rate=10 set=1; advance 1s; "
		thin = "bandwidth=100Mbit rpc-timeout=10s"
	)
	for name, text := range map[string]string{
		"behind a large write": thin + load + "write n1 set big x size=100MB; advance 4s",
		"after a large write":  thin + "\nrun until leader; write n1 set big x size=50MB wait" + load + "hold append n1; advance 3s",
		"lag outlasts leader":  load + "fail append n3; advance 2s; transfer n2 wait; advance 3s",
		"backlog drains":       load + "delay fsm n2 by=400ms; advance 3s; client stop; advance 1500ms",
		"broken rule":          "\nrun until leader; hold append n1; write n1 set a 1; advance 15s; clear all; advance 31s" + load + "advance 1s",
		"never caught up": "TrailingLogs=5" + load + "stop n3; advance 1s; snapshot n1 wait; snapshot n2 wait; restart n3; fail restore n3; " +
			"advance 2s; stop n1; advance 6s",
		"reads":      load + "client rate=20 get=1; client rate=10 get=1 retry=on; advance 500ms; cut n1 | n2 n3; advance 4s",
		"a pause":    load + "client stop; advance 130ms; transfer n2; advance 1s; set x 1 wait; advance 10ms; crash n3; transfer n1; advance 1s",
		"slow votes": load + "delay meta all by=400ms for=5s; crash n1 for=500ms; advance 8s",
		"stall begins in a backoff": "\nrun until leader; client rate=10 set=1 retry=on; advance 1s; crash n1; advance 1s; run until leader; " +
			"write n2 set a 1; write n3 set a 1; advance 20ms; hold append all; advance 2s",
	} {
		t.Run(name, func(t *testing.T) { checkClaims(t, runScenario(t, "cluster leader=n1 "+text)) })
	}
}

func checkClaims(t *testing.T, end replay.View) {
	whole := readRun(t, end)
	t.Run("figures", func(t *testing.T) {
		var tracker health.IncidentTracker
		for v, n := range moments(t, end) {
			checkIncidents(t, n, v.Nodes(), tracker.At(v))
			checkStuck(t, n, health.StateAt(v).Stuck)
		}
		checkTotals(t, end, whole)
	})
	t.Run("periods", func(t *testing.T) { checkPeriods(t, end, whole) })
	t.Run("outcome", func(t *testing.T) { checkOutcome(t, end, whole) })
	t.Run("health", func(t *testing.T) { checkHealth(t, end, whole) })
	t.Run("rows", func(t *testing.T) { checkRows(t, end) })
	t.Run("windows", func(t *testing.T) {
		long := windowtest.Roll(t, end.Timeline(), end.Events()/(5+end.Events()%8), nil)
		last, err := long.End(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		got, want := readRun(t, last.Later(end.Now())).values(), whole.values()
		if !slices.Equal(got, want) {
			t.Errorf("in windows: %q\nas a whole: %q", missing(got, want), missing(want, got))
		}
	})
}

// missing returns the values of a that b lacks.
func missing(a, b []string) []string {
	return slices.DeleteFunc(slices.Clone(a), func(x string) bool { return slices.Contains(b, x) })
}

// moments yields views of a run up to its end, and stops at the first failure.
func moments(t *testing.T, end replay.View) iter.Seq2[replay.View, *naive] {
	const step = 370e6 // out of step with the product's samples
	return func(yield func(replay.View, *naive) bool) {
		n := newNaive()
		for at := end.Now() % step; at <= end.Now(); at += step {
			v := end.Timeline().AtTime(at).Later(at)
			n.advance(v)
			if !yield(v, n) || t.Failed() {
				t.Log("at", at)
				return
			}
		}
	}
}

func naiveAt(v replay.View) *naive {
	n := newNaive()
	n.advance(v)
	return n
}

func checkHealth(t *testing.T, end replay.View, whole reading) {
	var live health.TrafficWindow
	for v, n := range moments(t, end) {
		f := live.At(v)
		if isUnhealthy(v, n) && len(f.Wrong) == 0 && !f.Present.Slow && f.Outage == nil {
			t.Errorf("%d writes are overdue, but the cockpit only says: %s", n.waiting(overdue), f.Sentence)
		}
		for i, row := range f.Table.Periods {
			checkAnswers(t, fmt.Sprint("live row ", row.TimeSpan), row, n, rowTime{row.TimeSpan, i == len(f.Table.Periods)-1, f.Table.Events})
		}
	}
	if isUnhealthy(end, naiveAt(end)) && whole.isCalm() {
		t.Errorf("the summary has no trouble: %s", whole.figures.Cause.Text)
	}
}

func isUnhealthy(v replay.View, n *naive) bool {
	return n.waiting(overdue) > 0 || len(v.BrokenRules()) > 0
}

// reading is what the summaries of a run select from.
type reading struct {
	*health.Survey
	figures health.RunFigures
}

func readRun(t *testing.T, end replay.View) reading {
	s := new(health.Survey)
	s.Top = 1
	if err := window.Scan(t.Context(), end, func(p window.Part) error { return s.Add(t.Context(), p) }); err != nil {
		t.Fatal(err)
	}
	return reading{s, health.FiguresOf(end, s)}
}

// isCalm reports whether any summary would only say how long a write usually takes.
func (r reading) isCalm() bool {
	usual := r.figures.Cause.Kind == "usual" && r.figures.Broke == ""
	return usual || !r.IsWrong() && !r.Undecided || len(r.Findings) == 0
}

// values returns the figures and verdicts, in a form that can be compared between timelines.
func (r reading) values() (all []string) {
	add := func(values ...any) { all = append(all, fmt.Sprintf("%v", values)) }
	f := r.figures
	add("writes", f.OK, f.Failed, f.Unanswered, r.Slowest[0].Took)
	add("run", f.Leaderless, f.Behind, f.Installs, f.Cause.Kind)
	for _, x := range r.Incidents {
		add(x.Kind, x.Node, x.TimeSpan, x.Open, x.Count, x.Change.Old, x.Change.Why.Cause, x.Change.CutOff)
	}
	for _, x := range r.Stuck {
		add("stuck", x.Kind, x.Node, x.Count, x.Since, x.Cause.Absence, x.Cause.Fault)
	}
	table := r.Table(health.PeriodsMax)
	for _, p := range table.Periods {
		add(cellsOf(p), p.Slow)
	}
	for _, e := range table.Events {
		add(e.At, e)
	}
	return all
}
