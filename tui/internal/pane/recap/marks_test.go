package recap

import (
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/outcome"
	"raftscope/tui/internal/theme"
)

func TestOutageEndsWithEachStall(t *testing.T) {
	stalls := []latency.TimeSpan{{From: 1e9, To: 2e9}, {From: 7e9, To: 8e9}}
	item := outcome.Item{Kind: outcome.Stall, From: 1e9, To: 8e9, Stalls: stalls}
	var r RunSummary

	marks := marksOf([]outcomeRow{r.itemRow(item)}, 9e9).All
	if len(marks) != len(stalls) {
		t.Fatalf("got %+v, want a mark for each of %v", marks, stalls)
	}
	for i, m := range marks {
		if m.Rest != theme.Outage || m.From != stalls[i].From || m.To-stalls[i].To > 1e6 {
			t.Errorf("got %+v for the stall %v", m, stalls[i])
		}
	}
}
