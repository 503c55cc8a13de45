package tui

import (
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
)

func TestHeadlineOfEndedWriteSaysWhatIsStuck(t *testing.T) {
	run := scenariotest.Lines(t, "cluster leader=n2\nrun until leader; run until idle; fail append n1; write n2 set a 1 wait; advance 3s")
	c := newCockpit(t, runSource(run), 140, 30)
	c.keys("end")
	c.shows("set a 1 is committed", "It took ")
	c.shows("Stuck: n1 is 2 entries behind, and has made no progress")
	if c.keys("home"); strings.Contains(c.screen(), "Stuck:") {
		t.Errorf("nothing is stuck at the start:\n%s", c.screen())
	}
}
