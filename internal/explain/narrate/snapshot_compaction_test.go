package narrate_test

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/sm/catalog"
)

// The transcript, the step and the headline say that nothing is compacted exactly if raft compacts nothing.
func TestCompactSaysWhenTrailingLogsKeepsAll(t *testing.T) {
	for trailing, keepsAll := range map[int]bool{0: false, 3: false, 4: true, 10240: true} { // the log has 4 entries
		run := scenariotest.Lines(t, fmt.Sprintf(`cluster leader=n1
run until leader
write n1 set x 1 x2 wait
reload n1 TrailingLogs=%d
compact n1 wait
reload n1 TrailingLogs=1`, trailing))
		v := run.View()
		if v.Newest(catalog.Compact, "n1").Known() == keepsAll {
			t.Fatalf("TrailingLogs=%d: raft disagrees with the test", trailing)
		}

		snapshot := v.Newest(catalog.Snapshot, "n1")
		done, _, _ := snapshot.Entered(snapshot.State())
		from, to := narrate.StepBounds(run, done)
		want := fmt.Sprintf("TrailingLogs=%d keeps n1's whole log, so there is nothing to compact", trailing)
		for place, got := range map[string]string{
			"transcript":     narrate.Line(run, done),
			"step":           narrate.TellInstant(run, from, to),
			"first headline": narrate.HeadlineOf(run.At(run.EndOfInstant(snapshot.BornEvent())), snapshot.Machine).Text,
			"last headline":  narrate.HeadlineOf(v, snapshot.Machine).Text,
		} {
			if strings.Contains(got, want) != keepsAll {
				t.Errorf("TrailingLogs=%d: the %s is %q", trailing, place, got)
			}
		}
	}
}
