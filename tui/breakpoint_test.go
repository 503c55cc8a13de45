package tui

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/save"
)

// plain returns the cockpit that raftscope opens without arguments.
func plain(t *testing.T) *cockpit {
	t.Helper()
	return liveCockpit(t, "cluster", 120, 36, "run until leader", "advance 200ms")
}

func TestGoBackBreakAndContinue(t *testing.T) {
	t.Parallel()
	for _, keys := range []string{": c enter", "space"} {
		c := plain(t).keys("w", "enter", "f")
		digest, write, leader := c.digest(), c.subject().ID(), c.at().NewestLeader()
		c.types("goto -100ms").keys(":", "break commit").hides("starts branch")
		c.keys("enter").keys(strings.Fields(keys)...)
		c.until(func() bool { return !c.running() })
		c.shows("PAST", "breakpoint 1 (commit)")
		c.hides("branch 2")
		if !c.at().Machine(write).Open() || c.digest() != digest {
			t.Errorf("%s: the write is over, or the run has changed:\n%s", keys, c.screen())
		}
		c.types("expect commit " + leader + " = 3").isFine()
	}
}

func TestBreakInThePastAnswersAtOnce(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).withLoad().types("goto -1s")
	if c.submit("break election"); c.busy() {
		t.Error("it waits for a cluster")
	}
	c.shows("PAST", "breakpoint 1 waits until a node becomes a candidate")
	c.keys("end").types("kill leader ; continue").shows("breakpoint 1 (election)")
}

func TestUndoKeepsBreakpoints(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).types("add n4").types("sleep 2s").types("break truncate")
	c.keys("u").shows("undid add n4")
	c.keys("B").matches(`1 .*truncate`)
	c.keys("esc").types("truncate").shows("breakpoint 1 (truncate)")
}

func TestTypedWordsComeBack(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).types("break election").keys("B")
	c.matches(`1 .*election`)
	c.hides("state:candidate")
	c.keys("esc")
	for _, line := range []string{"load 50", "kill leader", "kill n1 n3"} {
		c.types("sleep 1ms ; " + line).keys("u").shows("undid " + line + ".")
		c.keys("U").shows("redid " + line)
		c.keys("u", "u").shows("nothing to undo")
	}
}

func TestPageAgainNamesTheBreakpointsThatItDeletes(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCockpit(t, scenarioSource(t, "breakpoints"), 120, 36).page().page()
	c.types("break election ; break truncate").keys("r").says(`Deleted the breakpoints "election" and "truncate"`)
	c.keys("B").shows("kind:append node:n2 state:writing")
	if n := len(c.scene().Breaks); n != 1 {
		t.Errorf("%d breakpoints are left, expected only that of the scenario", n)
	}
}

// The screen plays a page after the cluster has run it. That must not use up the breakpoints for the next page.
func TestPlayingAPageCountsNoHits(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, option := range []string{"", "once", "ignore=2"} {
		const write = "write leader set x 1 wait\n"
		c, _ := gatedCockpit(t, "# Title\ncluster seed=7\n\n# One\n"+write+"break kind:append "+option+"\n\n# Two\n"+write)
		c.keys("space").until(func() bool { return !c.running() })
		if all := c.scene().Breaks; len(all) != 1 || all[0].Hits != 0 || !c.position().atEnd {
			t.Errorf("%q: the breakpoints are %+v:\n%s", option, all, c.screen())
		}
	}
}

// A file that is made from a shared line has notes, but its breakpoints are only among its commands.
func TestBreakpointsOfAFileWithoutAList(t *testing.T) {
	t.Parallel()
	src := liveSource(t, "cluster seed=7", "run until leader", "break kind:truncate")
	newCockpit(t, returningTo(save.InvestigationOf(src.Timeline.View()), src), 120, 36).keys("B").matches(`1 .*kind:truncate`)
}
