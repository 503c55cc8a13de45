package scenariotest

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/replay"
)

// schedulesMax is enough to find a run that one schedule in four gives: all of them miss it once in 100,000 Go releases.
const schedulesMax = 40

// Search is for a test that needs one case of a select in raft. It runs a scenario with one schedule after another, and returns the
// first run that fits. If none does, the test fails. The scenario must begin with its cluster command, and may break any invariant.
func Search(t testing.TB, text string, fits func(*replay.Timeline) bool) *replay.Timeline {
	t.Helper()
	for schedule := range schedulesMax {
		run := Breaking(t, strings.Replace(text, "cluster", fmt.Sprint("cluster schedule=", schedule), 1))
		if fits(run) {
			return run
		}
	}
	t.Fatalf("none of %d schedules gives the run that the test needs:\n%s", schedulesMax, text)
	return nil
}
