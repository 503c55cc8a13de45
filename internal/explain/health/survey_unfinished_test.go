//go:build slow

package health_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// wholeAndInParts returns two surveys of a run.
func wholeAndInParts(t *testing.T, run *replay.Timeline) [2]*health.Survey {
	t.Helper()
	wants := latency.SurveyOptions{Calls: true, Top: 3}
	whole := &health.Survey{SurveyOptions: wants}
	if err := whole.Add(t.Context(), window.OnlyPart(run.View())); err != nil {
		t.Fatal(err)
	}

	inParts := &health.Survey{SurveyOptions: wants}
	end, err := windowtest.Roll(t, run, 300, nil).At(t.Context(), run.Events())
	if err != nil {
		t.Fatal(err)
	}
	err = window.ScanBetween(t.Context(), end, 0, end.Events(), func(p window.Part) error {
		if p.Last { // the rolled run ends with its last event
			p.View = p.Later(run.View().Now())
		}
		return inParts.Add(t.Context(), p)
	})
	if err != nil {
		t.Fatal(err)
	}
	return [2]*health.Survey{whole, inParts}
}

func TestUnfinishedCallsAreTheLongest(t *testing.T) {
	tier.Slow(t)
	const hungApply, longSnapshot = "hold fsm n1; write n1 set a 1; advance 2s", "write n1 set a 1 wait; snapshot n1; advance 2s"
	const crash = "; crash n1; advance 1s; restart n1; advance 100ms"
	for text, method := range map[string]string{
		hungApply: "FSM.Apply",
		"write n1 set b 1 wait; " + hungApply + crash: "FSM.Apply",
		longSnapshot:         "FSM.Snapshot",
		longSnapshot + crash: "FSM.Snapshot",
	} {
		for _, s := range wholeAndInParts(t, scenariotest.Lines(t, "cluster leader=n1 fsm-snapshot=9s\nrun until leader; "+text)) {
			tookTwoSeconds := func(c latency.FSMCalls) bool {
				return c.Node == "n1" && c.Method == method && c.Longest > 1900e6 && c.Longest <= 2e9
			}
			if !slices.ContainsFunc(s.Writes.StateMachines, tookTwoSeconds) {
				t.Errorf("%s:%s", text, s.Writes.StateMachinesText())
			}
		}
	}
}

func TestWritesInFlightAreAmongTheSlowest(t *testing.T) {
	tier.Slow(t)
	for _, fault := range []string{"crash n1 n2", "hold fsm n1", "hold fsm all; crash n1; advance 2s"} {
		run := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; client rate=6 set=1 retry=on; advance 1s; "+fault+"; advance 2s")
		v := run.View()

		var want []sm.Time
		for _, exec := range v.ByKind(catalog.Exec) {
			if !v.RetryOf(exec).Known() {
				want = append(want, facts.CallOf(v, exec).Took)
			}
		}
		live := new(health.TrafficWindow).At(v)
		if newest := latency.Last(live.Newest); !newest.Status.IsPending() || newest.Took != latency.Last(want) {
			t.Errorf("%s: the newest write took %d, want %d so far", fault, newest.Took, latency.Last(want))
		}

		slices.Sort(want)
		slices.Reverse(want)
		for i, w := range live.Slowest {
			if w.Took != want[i] {
				t.Errorf("%s: live write %d took %d, want %d", fault, i, w.Took, want[i])
			}
		}

		for _, s := range wholeAndInParts(t, run) {
			for i, w := range s.Writes.WithPending(s.Slowest) {
				if w.Took != want[i] || !strings.HasSuffix(w.Label, "(in flight)") {
					t.Errorf("%s: %q took %d, want %d so far", fault, w.Label, w.Took, want[i])
				}
			}
			if j := latency.ToJSON(s.Writes, s.Slowest); len(j.SlowestPending) != s.Top || j.Slowest[0].Answer != "ok" {
				t.Errorf("%s: the JSON has %d pending writes, and %+v", fault, len(j.SlowestPending), j.Slowest[0])
			}
		}
	}
}
