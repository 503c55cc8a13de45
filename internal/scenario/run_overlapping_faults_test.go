//go:build slow

package scenario

import (
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

func TestOverlappingFaultsRepeat(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	t.Parallel()
	run := passed(t, ledByN1+`set a 1 wait; run 100ms
		bandwidth n1>n2 n3 1Mbit for=100ms; bandwidth n1|n2 2Mbit for=200ms; cut n2 for=150ms; cut n2>n1 for=300ms
		disk n2 unreadable 1; disk n2 full for=100ms; disk n2 unreadable 2 for=200ms; stop n3 for=100ms; crash n3 for=250ms
		run 1s; disk follower heal unreadable 1; set b 1 wait`)
	for _, at := range run.View().Commands() {
		if run.CommandAt(int(at)).Done() == nil {
			t.Errorf("readers ignore %q", run.Event(int(at)).Text)
		}
		if !run.IsGiven(int(at)) {
			jump(t, run.At(int(at)+1), engine.SessionOptions{})
		}
	}
	story, _ := saved(t, journalAt(t, run.View()), nil, engine.SessionOptions{})
	if got := actionsOf(passed(t, story)); got != actionsOf(run) {
		t.Errorf("%s\ngives: %s", story, got)
	}
	shared(t, journalAt(t, run.View()))
}
