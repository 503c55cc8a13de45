package periods

import (
	"slices"
	"testing"

	"raftscope/sm"
)

func TestRepeatsFoldUntilSomethingChanges(t *testing.T) {
	a := Event{Kind: Violation, Text: "a"}
	b := Event{Kind: Violation, Text: "b"}
	crash := Event{Kind: Crash, Node: "n1"}
	table := Table{Events: []Event{a, b, a, a, b, a, crash, crash, crash, a}}
	for i := range table.Events {
		table.Events[i].At = sm.Time(i) * 1e9
	}

	var got []string
	for _, l := range table.Lines(len(table.Events)) {
		got = append(got, l.Text())
	}
	want := []string{
		"the invariant a is broken (3 more times until 5.000 s)", "the invariant b is broken", "the invariant b is broken",
		"n1 crashes", "n1 crashes", "n1 crashes", "the invariant a is broken",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q\nwant %q", got, want)
	}
	if all := table.JSON().Events; len(all) != 10 || all[0].Text != a.String() {
		t.Errorf("JSON has %v, want each event", all)
	}
}
