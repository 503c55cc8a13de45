//go:build slow && unix

package cli

import (
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/tuitest"
)

func TestPromiseCockpit(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	t.Parallel()
	if err := tuitest.Play("testdata/promises.txtar", stories(t)); err != nil {
		t.Error(err)
	}
}

func TestPromiseInvestigation(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	t.Parallel()
	for _, story := range []string{"investigation", "short-cut", "branches", "plan", "injection", "power", "unloaded", "held", "talk", "waiting-cut"} {
		if err := tuitest.Play("testdata/promises-"+story+".txtar", stories(t)); err != nil {
			t.Error(err)
		}
	}
}
