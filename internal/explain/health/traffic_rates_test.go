//go:build slow

package health_test

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

const column = health.TrafficSpan / health.TrafficSlots

// checkRates compares the figures next to the charts with the columns of their time.
func checkRates(t *testing.T, f *health.Traffic) {
	t.Helper()
	rated := &f.Rated
	if rated.To != f.View.Now() || rated.Took() < column {
		t.Fatalf("at %d ns, the rates are those of %v, which is not the newest column or more", f.View.Now(), rated.TimeSpan)
	}
	if strings.HasPrefix(f.Sentence, "In the last 0 ") {
		t.Fatalf("at %d ns: %s", f.View.Now(), f.Sentence)
	}

	var inside, touched health.TrafficPoint
	series := f.Series(health.TrafficSlots)
	for i := range series.Stacks {
		from := series.End - health.TrafficSpan + sm.Time(i)*column
		x := series.At(i)
		if from > rated.From {
			inside.OK += x.OK
			inside.Failed += x.Failed
		}
		if from+column > rated.From {
			touched.OK += x.OK
			touched.Failed += x.Failed
		}
	}

	failed := rated.Failed + rated.Never
	if rated.OK < inside.OK || rated.OK > touched.OK || failed < inside.Failed || failed > touched.Failed {
		t.Fatalf("%v: %d ok and %d failed, but the chart has between %v and %v", rated.TimeSpan, rated.OK, failed, inside, touched)
	}
}

// momentsOf returns regular times, and those just after each command and after the first failures of each burst.
func momentsOf(run *replay.Timeline) (all []sm.Time) {
	var w health.TrafficWindow
	failed := 0
	for at := sm.Time(0); at < run.Now(); at += 50e6 {
		all = append(all, at)
		if f := w.At(run.AtTime(at)); f.Failed > failed {
			failed = f.Failed
			all = append(all, f.Present.From+1, f.Present.From+150e3)
		}
	}
	for _, event := range run.View().Commands() {
		all = append(all, run.Event(int(event)).At+150e3)
	}
	return all
}

func TestRatesAgreeWithTheCharts(t *testing.T) {
	tier.SlowSweep(t)
	faults := []string{
		"freeze leader for=3s", "crash leader for=1s", "cut leader for=2s", "hold append all for=1s",
		"delay disk all by=80ms for=2s", "client stop; advance 1500ms; client rate=200 calls=20 set=1",
	}
	for i, fault := range faults {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			tier.Sample(t, i)
			run := scenariotest.Lines(t, fmt.Sprintf("cluster seed=%d\nrun until leader; client rate=100; advance 2s; %s; advance 4s", i+1, fault))

			var w health.TrafficWindow
			for _, at := range momentsOf(run) {
				if f := w.At(run.AtTime(at).Later(at)); len(f.Table.Periods) > 0 {
					checkRates(t, f)
				}
			}
		})
	}
}
