//go:build slow

package cli

import (
	"fmt"
	"maps"
	"testing"

	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
)

// sumOf adds up the figures of some periods, by their names. Times are in nanoseconds.
func sumOf(all ...periods.PeriodJSON) (counts map[string]int, times map[string]sm.Time) {
	counts, times = map[string]int{}, map[string]sm.Time{}
	for _, p := range all {
		counts["ok"] += p.OK
		counts["failed"] += p.Failed
		for _, e := range p.Errors {
			counts[e.Error] += e.Writes
		}

		times["length"] += p.To - p.From
		times["leaderless"] += p.Leaderless
		for _, w := range p.Waits {
			times["all waits"] += w.Took
			times[w.For+" "+w.Node] += w.Took
		}
	}
	return counts, times
}

// TestSlowOfARow checks that --from and --to give the figures of a row again, and that its halves add up to them.
func TestSlowOfARow(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	t.Chdir(t.TempDir())
	const scenario = "cluster leader=n1\nrun until leader; client rate=20 set=1; advance 500ms\n" +
		"delay append n1 by=700ms count=1; advance 1s; cut n1; advance 3s"
	answers(t, scenario, "run --record a.rsc -", "digest")

	// --to keeps its own instant, but a row ends before it.
	between := func(from, to sm.Time) []periods.PeriodJSON {
		return slowOf(t, answers(t, "", fmt.Sprintf("slow --json --from %dns --to %dns a.rsc", from, to-1), "")).Periods
	}
	rows := slowOf(t, answers(t, "", "slow --json a.rsc", "")).Periods
	if len(rows) < 5 {
		t.Fatalf("got %d rows, want those of a slow disk, a cut and an election", len(rows))
	}

	for _, row := range rows[:len(rows)-1] { // the last one does have the instant at its end
		middle := (row.From + row.To) / 2
		again := between(row.From, row.To)
		checkSum(t, "the same span", row, again)
		checkSum(t, "the halves", row, append(between(row.From, middle), between(middle, row.To)...))
		if len(again) == 1 && (again[0].Median != row.Median || again[0].P99 != row.P99) {
			t.Errorf("got the percentiles of %+v, want those of %+v", again[0], row)
		}
	}
}

func checkSum(t *testing.T, name string, row periods.PeriodJSON, parts []periods.PeriodJSON) {
	t.Helper()
	gotCounts, gotTimes := sumOf(parts...)
	wantCounts, wantTimes := sumOf(row)
	if !maps.Equal(gotCounts, wantCounts) {
		t.Errorf("%d–%d, %s: got %v, want %v", row.From, row.To, name, gotCounts, wantCounts)
	}

	const missing = 1000 // each write in flight lacks the last nanosecond of each part
	compared := []string{"length", "leaderless", "all waits"}
	if isStall := row.OK == 0 && row.InFlight > 1; isStall {
		compared = append(compared, row.Waits[0].For+" "+row.Waits[0].Node)
	}
	for _, what := range compared {
		if got, want := gotTimes[what], wantTimes[what]; got > want || got < want-missing {
			t.Errorf("%d–%d, %s: got %d ns for %s, want %d", row.From, row.To, name, got, what, want)
		}
	}
}
