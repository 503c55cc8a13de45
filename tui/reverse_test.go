package tui

import (
	"slices"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/sm"
)

func TestReverseContinueStopsAtThePreviousHit(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, breakpoint := range []string{"break new-leader", "watch n1 term"} {
		c := plain(t).types(breakpoint).types("kill leader").types("c")
		hit := c.at().Now()
		c.types("delete all ; sleep 2s ; " + breakpoint)
		for _, line := range []string{"rc", "reverse-continue", "rewind", "rev c"} {
			c.keys("end").types(line).says("breakpoint 2")
			if got := c.at().Now(); got != hit {
				t.Errorf("%s, %s: at %d, want %d", breakpoint, line, got, hit)
			}
		}
	}
}

func TestReverseContinueLeavesTheHitThatStoppedTheCluster(t *testing.T) {
	t.Parallel()
	c := plain(t).types("break election").types("kill leader").types("c")
	crash := c.run().View().Now()
	c.types("rc").says("breakpoint 1")
	if c.at().Node("n2").Term > 2 || c.at().Now() == crash {
		t.Errorf("this is not the first election:\n%s", c.screen())
	}
}

func TestReverseContinueWithoutAHitGoesToTheBeginning(t *testing.T) {
	t.Parallel()
	c := plain(t).types("rewind")
	c.says("no breakpoint is enabled")
	c.keys("end").types("break truncate ; rc").says("no breakpoint was met earlier")
	if c.isFine(); c.at().Events() != 0 {
		t.Errorf("it has stopped after event %d", c.at().Events())
	}
}

func TestReverseContinueVisitsTheHitsOfContinue(t *testing.T) {
	tier.FullOnly(t)
	t.Parallel()
	whole := faultyRun(t)
	for name, c := range map[string]*cockpit{"whole": newCockpit(t, runSource(whole), 140, 40), "long": longCockpit(t, whole)} {
		c.keys("home").types("break snapshot ; watch n1 role")
		var forward, back []sm.Time
		for c.types("c"); !c.complains(); c.types("c") {
			forward = append(forward, c.at().Now())
		}
		for c.types("rc"); c.at().Events() > 0 && len(back) <= len(forward); c.types("rc") {
			back = append(back, c.at().Now())
		}

		slices.Reverse(back)
		if len(forward) < 5 || !slices.Equal(back, forward) {
			t.Errorf("%s: rc stops at %v, and c at %v", name, back, forward)
		}
	}
}
