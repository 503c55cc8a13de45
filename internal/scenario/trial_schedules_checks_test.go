package scenario

import (
	"errors"
	"slices"
	"testing"

	"raftscope/replay/grammar"
)

// A run only counts for the checks that it has reached, in whichever order the runs come.
func TestChecksOfSchedules(t *testing.T) {
	f := parseText(t, "run until leader\nexpect leader\nrun until idle\nheal")
	line := func(n int) grammar.Pos { return grammar.Pos{Line: n, Column: 1} }
	runs := []scheduleRun{
		{schedule: 0, stopped: &PlaceError{Pos: line(1), Err: errors.New("no leader")}},
		{schedule: 1, stopped: &PlaceError{Pos: line(3), Err: errors.New("busy")}},
		{schedule: 2, missed: []grammar.Pos{line(2)}},
		{schedule: 3, broke: "two leaders"},
		{schedule: 4},
	}
	want := []string{
		"4 of 5 line 1: run until leader (no leader)",
		"3 of 4 line 2: expect leader",
		"3 of 4 line 3: run until idle (busy)",
		"2 of 3 free of unexpected violations (with schedule=3, two leaders)",
	}
	for first := range runs {
		var got []string
		for _, c := range checksOf(f, slices.Concat(runs[first:], runs[:first])) {
			got = append(got, c.often()+" "+c.text())
		}
		if !slices.Equal(got, want) {
			t.Errorf("from schedule %d on:\n got %q\nwant %q", first, got, want)
		}
	}
}
