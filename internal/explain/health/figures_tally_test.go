package health_test

import (
	"context"
	"errors"
	"math"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/window"
)

const lightLoad = "cluster leader=n1\nrun until leader\nclient rate=20 set=1\nadvance 1s\n"

func of(t *testing.T, scenario string) health.RunFigures {
	t.Helper()
	v := scenariotest.Lines(t, scenario).View()
	s := new(health.Survey)
	err := window.Scan(t.Context(), v, func(p window.Part) error { return s.Add(t.Context(), p) })
	if err != nil {
		t.Fatal(err)
	}
	return health.FiguresOf(v, s)
}

func TestFailoverInOneAndManyParts(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, lightLoad+"crash n1\nadvance 20s")
	s, gap := surveyOfView(t, run.View()).Writes, new(health.IncidentTracker).LeaderChanges(run.View())[0].Gap()
	all := new(health.Survey)
	err := window.Scan(t.Context(), run.View(), func(p window.Part) error { return all.Add(t.Context(), p) })
	whole := health.FiguresOf(run.View(), all)
	if err != nil || whole.OK != s.OK || whole.Failed != s.Failed+s.Unknown || whole.Failed == 0 || whole.P50 != s.Median || whole.P99 != s.P99 || whole.Leaderless != gap {
		t.Errorf("got %+v, %v\nslow has %+v, and %d without a leader", whole, err, s, gap)
	}
	if whole.Cause.Kind != string(health.Failover) || !strings.Contains(whole.Cause.Text, "after the crash of the leader n1") || whole.Behind != 0 {
		t.Errorf("got %+v", whole)
	}

	tally := new(health.Survey)
	end := windowtest.Roll(t, run, 500, func(p window.Part) error { return tally.Add(t.Context(), p) }).Newest()
	if err := tally.Add(t.Context(), window.Part{View: end.View(), From: window.ExactFrom(end), Last: true}); err != nil {
		t.Fatal(err)
	}
	long := health.FiguresOf(end.View(), tally)
	if long.P99 != whole.P99 || long.OK != whole.OK || long.Failed != whole.Failed || long.Loaded != whole.Loaded || long.Leaderless != gap || long.Cause != whole.Cause {
		t.Errorf("in parts: %+v\nas a whole: %+v", long, whole)
	}
}

func TestHangingWritesLowerTheRate(t *testing.T) {
	tier.Slow(t)
	healthy, hung := of(t, lightLoad), of(t, lightLoad+"hold fsm n1\nadvance 9s")
	if rate, _ := healthy.Rate(); math.Abs(rate-20) > 8 || healthy.Unanswered != 0 || healthy.Cause.Stuck {
		t.Errorf("healthy: %v a second, %+v", rate, healthy)
	}
	if rate, _ := hung.Rate(); rate > 3 || hung.Unanswered+hung.Failed < 100 || !hung.Cause.Stuck {
		t.Errorf("hung: %v a second, %+v", rate, hung)
	}
}

func TestRunWithoutAnyLeader(t *testing.T) {
	if r := of(t, "crash n1 ; crash n2 ; advance 5s"); r.Leaderless < 4e9 || r.Writes() != 0 {
		t.Errorf("got %+v", r)
	}
}

// The cockpit cancels a survey when the user leaves its view. Measuring the lag of a whole part would keep a core busy long after.
func TestCanceledSurveyMeasuresNoLag(t *testing.T) {
	v := scenariotest.Lines(t, "cluster seed=1\nrun until leader; write leader set x 1 wait").View()
	lagging := func(ctx context.Context) int {
		var sheet periods.SliceSums
		sheet.ReadOthers(ctx, v, 0, new(periods.EventLog))
		return len(sheet.Total().Behind)
	}

	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	if got, control := lagging(canceled), lagging(t.Context()); got > 0 || control == 0 {
		t.Errorf("it measures %d followers if it is canceled, and %d if not", got, control)
	}
	if err := new(health.Survey).Add(canceled, window.Part{View: v}); !errors.Is(err, context.Canceled) {
		t.Errorf("the incomplete survey returns %v", err)
	}
}
