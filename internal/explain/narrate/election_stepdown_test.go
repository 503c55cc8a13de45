package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
)

func TestNewerAnswerIsToldOnce(t *testing.T) {
	run := scenariotest.Lines(t, "cluster leader=n1 PreVoteDisabled=true\nrun until leader; advance 200ms\n"+
		"cut n3 | n1 n2; advance 4s; heal; run until node@n1 follower")
	down, _ := facts.LastStepDown(run.View(), "n1")
	from, to := narrate.StepBounds(run, down.Event)
	if got := narrate.TellInstant(run, from, to); strings.Count(got, "newer than") != 1 {
		t.Errorf("got %q, want the newer term once", got)
	}
}
