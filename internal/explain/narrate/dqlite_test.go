package narrate_test

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/timelinetest"
)

// TestDqlite prints what is said about the machines of a trace of dqlite, whenever that changes, and the important events. The trace has a write, a follower
// that stores four entries at once, a disk write that waits for a removal of entries, a rejected request and a heartbeat.
func TestDqlite(t *testing.T) {
	run := timelinetest.Recorded(t, repo.Root+"/testdata/traces/dqlite.trace")
	var b strings.Builder
	said := map[string]string{}
	for i := range run.Events() {
		v := run.At(i + 1)
		for _, m := range v.Machines() {
			label, h := narrate.LabelOf(v, m), narrate.HeadlineOf(v, m)
			text := fmt.Sprintf("%-20s %-40s %s\n", m.Name(), strings.TrimSpace(label.What+" "+label.Detail), h.Text)
			if said[m.Name()] != text {
				said[m.Name()] = text
				b.WriteString(text)
			}
		}
	}
	end := run.View()
	fmt.Fprintf(&b, "\n%s\n\n", narrate.HeadlineOf(end, nil).Text)
	for i := run.NextNotable(-1, 1); i >= 0; i = run.NextNotable(i, 1) {
		fmt.Fprintln(&b, narrate.Notable(run, i))
	}
	if next := narrate.Forecast(end, 5); len(next) > 0 {
		t.Errorf("the trace says what comes next: %v", next)
	}
	golden.Same(t, "testdata/dqlite.txt", b.String())
}
