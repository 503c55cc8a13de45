//go:build slow

package health_test

import (
	"fmt"
	"slices"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// answersIn reads from the writes' own states when they succeeded during a span, and how many failed for good.
func answersIn(v replay.View, span latency.TimeSpan) (ok []sm.Time, failed int) {
	for _, exec := range v.ByKind(catalog.Exec) {
		switch m := v.Of(exec); {
		case m.Open() || m.Since() < span.From || m.Since() >= span.To:
		case m.StateName() == catalog.Done:
			ok = append(ok, m.Since())
		case facts.HasFailed(v, exec):
			failed++
		}
	}
	return ok, failed
}

// checkOutages compares the counts, the band and the length of the outage with the writes. It reports whether there is a band.
func checkOutages(t *testing.T, f *health.Traffic, v replay.View) bool {
	t.Helper()
	const length = health.TrafficSpan / health.TrafficSlots
	series := f.Series(health.TrafficSlots)
	for i, point := range series.Points {
		from := series.End - health.TrafficSpan + sm.Time(i)*length
		span := latency.TimeSpan{From: from, To: from + length}
		if point.Unknown || from < 0 {
			continue
		}

		ok, failed := answersIn(v, span)
		if point.OK != len(ok) || point.Failed != failed {
			t.Fatalf("at %v, %v has %+v, want %d ok and %d failed", v.Now(), span, point, len(ok), failed)
		}

		isIdle := failed == 0 && waitedIn(v, span) == 0
		isServed := len(ok) > 0 && slices.Max(ok)-slices.Min(ok) > length*3/4
		around, _ := answersIn(v, latency.TimeSpan{From: from - length, To: span.To + length})
		isDown := len(around) == 0 && (failed >= 3 || waitedIn(v, span) >= length) && span.To+length <= v.Now()
		if got := series.Outages[i]; got && (isIdle || isServed) || !got && isDown {
			t.Fatalf("at %v, %v has %+v, but outage is %t", v.Now(), span, point, got)
		}
	}

	if o := f.Outage; o != nil {
		ok, _ := answersIn(v, latency.TimeSpan{To: v.Now() + 1})
		if want := v.Now() - slices.Max(ok); o.Lasted > want || o.Lasted < want && !o.AtLeast || o.OK > 0 {
			t.Fatalf("at %v, the outage has lasted %v, but the last success is %v old", v.Now(), o.Lasted, want)
		}
	}
	return slices.Contains(series.Outages, true)
}

func TestOutagesAreThoseOfTheEvents(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		load, faults    string
		hasBand, isDown bool // at the end
	}{
		{"rate=100", "cut n2; advance 1200ms", true, true},
		{"rate=30", "crash n2; advance 5s", true, false},
		{"rate=30 retry=on", "crash n2; crash n1; advance 3s", true, true},
		{"rate=3", "crash n2; crash n1; advance 6s", true, true},
		{"rate=3", "hold append n2; advance 4s", true, true},
		{"rate=30", "freeze n1; freeze n3; advance 2s", true, true},
		{"rate=30", "disk n1 full; disk n3 full; advance 2s", true, true},
		{"rate=30", "delay append n2 by=700ms count=1; advance 2s", true, false},
		{"rate=30", "crash n2; crash n1; advance 1s; client stop; advance 4s", true, false},
		{"rate=30", "client stop; advance 1s; crash n2; crash n1; advance 4s; client rate=30 set=1; advance 1s", true, true},
		{"rate=30", "client stop; advance 1s; crash n2; advance 5s", false, false},
		{"rate=30", "crash n1; delay disk n3 by=40ms; advance 2s", false, false},
		{"rate=30", "client rate=30 set=1 node=n1; advance 2s", false, false},
		{"rate=1", "advance 10s", false, false},
	} {
		t.Run(c.load+" "+c.faults, func(t *testing.T) {
			whole := scenariotest.Lines(t, fmt.Sprintf("cluster seed=1 leader=n2\nrun until leader; client set=1 %s; advance 2s; %s", c.load, c.faults))
			long := windowtest.Roll(t, whole, 3000, nil)

			var ofWhole, ofLong health.TrafficWindow
			for at := sm.Time(2e9); at < whole.View().Now(); at += 230e6 {
				part, err := long.At(t.Context(), whole.AtTime(at).Events())
				if err != nil {
					t.Fatal(err)
				}
				v := whole.At(part.Events())
				checkOutages(t, ofWhole.At(v), v)
				checkOutages(t, ofLong.At(part), v)
			}

			f := ofWhole.At(whole.View())
			if hasBand := checkOutages(t, f, f.View); hasBand != c.hasBand || (f.Outage != nil) != c.isDown {
				t.Errorf("band: %t, outage now: %+v", hasBand, f.Outage)
			}
		})
	}
}
