package health_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const withTraffic = "cluster seed=1 leader=n2\nrun until leader; client rate=30 set=1; advance 1500ms\n"

func TestFindings(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{ // # is a number, and … is any text
		{"idle clients are no gap", "client stop; advance 2s; client rate=30 set=1; advance 1s", "The cluster keeps up…"},
		{"only reads", "client stop; client rate=30 get=1; advance 3s", "The cluster serves # reads a second, and no writes."},
		{"follower down", "crash n1; advance 1s", "n1 is # entries behind (crashed), but writes do not wait for it."},
		{"leader cut off", "cut n2 | n1 n3; advance 4s", "…Writes stopped for # s when n2 was cut off. # writes failed in the last 30 s."},
		{"disk pauses", "delay append n2 by=800ms count=1; advance 2s", "Writes stopped for # ms because of n2's disk."},
		{"disk hangs", "hold append n2; advance 2s", "# writes have had no answer for up to # s, and wait for …"},
		{"slow followers", "delay disk n1 by=40ms; delay disk n3 by=90ms; advance 3s", "Writes have slowed from # ms to # ms, mostly because of n1's disk and n3's disk. A commit needs one of these followers."},
		{"old election", "crash n2 for=3s; advance 11s", "# writes a second take # ms each.\n…Writes stopped…"},
		{"slow after an election", "crash n2 for=3s; advance 9s; delay disk all by=40ms; advance 2s", "Writes have slowed …Writes stopped…"},
		{"wrong node", "client rate=10 set=1 node=n1 calls=3; advance 2s", "3 writes failed in the last 30 s. The last error: …leader…"},
	} {
		t.Run(c.name, func(t *testing.T) {
			all := new(health.TrafficWindow).At(scenariotest.Lines(t, withTraffic+c.text).View()).Findings
			pattern := strings.NewReplacer("#", `[\d,.]+`, "…", "(?s:.*)").Replace(regexp.QuoteMeta(c.want))
			if got := strings.Join(all, "\n"); !regexp.MustCompile("^" + pattern + "\n").MatchString(got + "\n") {
				t.Errorf("got\n%s\nwant\n%s", got, c.want)
			}
		})
	}
}

func describe(f *health.Traffic) string {
	text := fmt.Sprint(f.Writes, f.P50, f.P99, f.Usual, f.InFlight, f.Failed, f.Nodes, f.Findings, f.Series(health.TrafficSlots/2))
	for _, w := range slices.Concat(f.Slowest, f.Newest) {
		text += fmt.Sprint(w.Name(), w.Took, w.Brief, w.Full)
	}
	return text
}

// The figures depend only on the moment, and not on where the window has been before.
func TestTrafficInAnyOrder(t *testing.T) {
	run := scenariotest.Lines(t, "cluster seed=1 leader=n2\nrun until leader; client rate=8 set=1; advance 5s; crash n2; advance 35s")
	var moved health.TrafficWindow
	var earlier *health.Traffic
	var was string
	for _, ms := range []sm.Time{4000, 4100, 4150, 4120, 9000, 42000, 41900, 6000, 36000, 36300, 0, 39000} {
		v := run.AtTime(ms * 1e6)
		f := moved.At(v)
		if got, want := describe(f), describe(new(health.TrafficWindow).At(v)); got != want {
			t.Errorf("at %d ms:\n got %s\nwant %s", ms, got, want)
		}
		if earlier != nil && describe(earlier) != was {
			t.Errorf("at %d ms, earlier figures have changed", ms)
		}
		earlier, was = f, describe(f)
		recent, slowest := durations(v, v.Now()/500e6*500e6-2e9), durations(v, v.Now()/500e6*500e6-health.TrafficSpan)
		if n := len(recent); n > 0 && (f.P50 != recent[n/2] || f.P99 != recent[n*99/100] || f.Slowest[0].Took < slowest[len(slowest)-1]) {
			t.Errorf("at %d ms: p50 %v and p99 %v of %v", ms, f.P50, f.P99, recent)
		}
	}
	if f := moved.At(run.View()); f.Failed > 0 || strings.Contains(f.Findings[0], "stopped") {
		t.Errorf("the crash is more than 30 s ago, but %d have failed: %s", f.Failed, f.Findings)
	}
}

// durations returns how long the writes took that have succeeded since a time, sorted.
func durations(v replay.View, since sm.Time) (all []sm.Time) {
	for _, exec := range v.ByKind(catalog.Exec) {
		if w := v.Of(exec); w.StateName() == catalog.Done && w.Since() >= since {
			all = append(all, w.Since()-w.Born())
		}
	}
	slices.Sort(all)
	return all
}
