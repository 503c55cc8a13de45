package tui

import (
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// lostLeader has a write, an election after a crash, and another write.
func lostLeader(t *testing.T) *cockpit {
	c := liveCockpit(t, "cluster seed=1", 120, 36, "run until leader", "advance 200ms").keys("w", "enter", "f")
	c.command("crash n2 ; advance 3s")
	return c.keys("w", "enter", "f")
}

func TestPastHasTheSubjectOfAReplay(t *testing.T) {
	c := lostLeader(t)
	c.command("goto 3.5s")
	c.shows("n1 won the election")

	c.command("root " + c.subject().Name())
	c.shows("vote for n1")
}

func TestHitOpensWhatItFound(t *testing.T) {
	c := lostLeader(t).keys("/", "election", "enter")
	for _, want := range []string{"vote for n2", "vote for n3"} {
		c.shows(want)
		c.keys("n")
	}

	c.keys("/", "kind:apply", "enter")
	if !facts.IsKind(c.subject(), catalog.Exec) || !facts.IsKind(c.selected(), catalog.Apply) {
		t.Errorf("a proposal opens %s, with %s selected", c.subject().Name(), c.selected().Name())
	}
}

func TestEveryCopyOpensTheTreeOfItsEntry(t *testing.T) {
	tier.Slow(t)
	for _, size := range [][2]int{{60, 16}, {80, 24}, {200, 50}} {
		c := liveCockpit(t, "cluster seed=2 nodes=7", size[0], size[1], "run until leader", "write leader set x 1 wait", "advance 200ms")
		original := c.at().Outcome(c.at().LastExec().Machine).Entry
		for _, node := range c.at().Roster() {
			entry := c.at().CopyOn(node, original)
			c.command("root " + entry.Name())
			if c.subject().Machine != original || c.selected() != entry {
				t.Fatalf("%s opens %s, with %s selected", entry.Name(), c.subject().Name(), c.selected().Name())
			}

			if c.keys("down"); !facts.IsKind(c.selected(), catalog.Append) || c.selected().Node() != node {
				t.Errorf("%v: below the copy on %s is %s:\n%s", size, node, c.selected().Name(), c.screen())
			}
		}
	}
}

func TestShortRecordingOpensOnItsWrite(t *testing.T) {
	run := startSession(t, "cluster seed=1", "run until leader", "advance 200ms", "write leader set x 1 wait", "advance 200ms").Timeline()
	write := run.View().LastExec()
	for _, key := range []string{"s", "R"} {
		c := newCockpit(t, runSource(run), 120, 36)
		c.matches(`›.*set x 1: ok`)
		if c.pressWithoutWork(key); c.subject().Machine != write.Machine || c.at().Now()-write.Born() > 1e6 {
			t.Errorf("%s begins at %d:\n%s", key, c.at().Now(), c.screen())
		}
	}
}

func TestOtherTreesLackTheResultOfATruncation(t *testing.T) {
	c := liveCockpit(t, "cluster seed=1", 120, 36, "run until leader", "advance 200ms").keys("w", "enter", "s", "s", "X", "enter", "f")
	c.shows("set x 1 is lost")
	c.command("root entry n3:2/2")
	c.shows("Entry 2 is committed")
	c.hides("set x 1 is lost:")
}

func TestFollowedWriteCanBeLeftAtItsMoment(t *testing.T) {
	tier.Slow(t)
	c := newCockpit(t, runSource(incidents(t)), 140, 40).keys("/", "k7", "enter", "s", "s")
	c.shows("For all steps, press p")
	before := c.position()
	if c.keys("p"); c.position() != before || c.subject().Known() {
		t.Errorf("p leads to\n%s", c.screen())
	}
}
