package tui

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
)

func exhibitOf(t *testing.T, name string) *knownbugs.GalleryEntry {
	t.Helper()
	f, _ := knownbugs.Named(name)
	e, ok := f.Exhibit()
	if !ok {
		t.Fatalf("internal/explain/knownbugs/gallery.go lacks %s", name)
	}
	return &e
}

func bugSource(t *testing.T, name string) Source {
	src := lookingIntoRaft(t, scenarioSource(t, name))
	src.Bug = exhibitOf(t, name)
	return src
}

func bugCockpit(t *testing.T, name string, w, h int) *cockpit {
	t.Helper()
	c := newCockpit(t, bugSource(t, name), w, h)
	c.isFine()
	return c
}

// tells is like says, for a text with backquotes.
func (c *cockpit) tells(text string) {
	c.t.Helper()
	c.says(strings.ReplaceAll(text, "`", ""))
}

// healthy returns commands that succeed after a repair: a new write reaches all running nodes, none of
// them crashes, and the members count the same voters.
func healthy(v replay.View) string {
	line := "run until leader ; write leader set probe 1 retry wait ; advance 200ms ; run until logs equal and states equal timeout=15s"
	for _, name := range v.Nodes() {
		if v.Node(name).Role != "CRASHED" {
			line += " ; expect not state " + name + " CRASHED"
		}
	}
	return line + " ; expect told exec@last ok and (voters all = 1 or voters all >= 3)"
}

// Every bug opens one step before its damage, and the repair that it suggests works. With -v, the test prints the screens.
func TestEveryBug(t *testing.T) {
	tier.SlowSweep(t)
	for i, f := range knownbugs.All() {
		t.Run(f.Name, func(t *testing.T) {
			tier.Sample(t, i)
			t.Parallel()
			c := bugCockpit(t, f.Name, 80, 24)
			e := exhibitOf(t, f.Name)
			c.tells(e.Look)
			c.tells(e.Next)
			t.Log("\n" + c.screen())
			c.command("expect not (" + e.Damage + ")")
			c.isFine()

			c.keys("s")
			c.tells(e.After)
			t.Log("\n" + c.screen())
			c.command("expect " + e.Damage)
			c.isFine()

			c.shows("6 line at fault")
			c.keys("6").says(c.scene().Culprit.Says)
			c.pointsAt(e.Source.Code[:min(20, len(e.Source.Code))])
			t.Log("\n" + c.screen())

			c.keys("a")
			for _, note := range slices.Concat(e.Advice(), e.Trial(), e.Details) {
				c.tells(note.Text)
			}
			c.keys("G").tells(f.Cause)
			for _, note := range e.Links() {
				c.tells(note.Text)
			}
			if c.keys("esc"); e.Try != "" {
				c.command(e.Commands() + " ; expect leader and states equal")
				c.isFine()
				c.command(healthy(c.scene().Last))
				c.isFine()
				c.shows("yes")
			}
		})
	}
}

func TestBugScreens(t *testing.T) {
	tier.Slow(t)
	var all strings.Builder
	for _, size := range [][2]int{{80, 24}, {120, 36}, {200, 60}} {
		c := bugCockpit(t, "torn-vote", size[0], size[1])
		fmt.Fprintf(&all, "-- %dx%d --\n%s\n", size[0], size[1], c.screen())
		fmt.Fprintf(&all, "-- after s --\n%s\n", c.keys("s").screen())
		fmt.Fprintf(&all, "-- after a --\n%s\n", c.keys("a").screen())
	}
	golden.Same(t, "testdata/bug.golden", all.String())
}

// A stale read is answered with ok, so the words must say what is wrong with it.
func TestBugStaleRead(t *testing.T) {
	tier.Slow(t)
	for _, name := range []string{"late-answer", "nonvoter-read"} {
		c := bugCockpit(t, name, 120, 36).keys("s", "1")
		c.says(`A stale read: get x returned "1"`)
		c.says("although set x 2 was acknowledged before")
		c.says("n3 lacks the acknowledged write set x 2")
	}
}

// After the damage, the scenario continues as in raftscope run.
func TestBugContinues(t *testing.T) {
	tier.Slow(t)
	c := bugCockpit(t, "phantom-configuration", 80, 24)
	for c.keys("s"); !c.walk().Over(); {
		c.page().isFine()
	}
	if got, want := c.digest(), headlessDigest(t, "phantom-configuration"); got != want {
		t.Errorf("the digest is %s, expected %s", got, want)
	}
	e := exhibitOf(t, "phantom-configuration")
	c.keys("!").tells(e.Look)
	c.keys("s").tells(e.After)
}

// The page after the damage lets no time pass, and must still appear.
func TestPageAfterTheBug(t *testing.T) {
	c := bugCockpit(t, "wrong-commit", 80, 24).keys("s").page()
	c.hides("Damage")
	c.says("The next message only brings entry 3")
}

func TestActBeforeTheBug(t *testing.T) {
	tier.Slow(t)
	c := bugCockpit(t, "wrong-commit", 80, 24)
	first := c.screen()
	c.command("cut n2 | n3 ; transfer n1 wait ; run until states equal ; expect violations = 0")
	c.isFine()
	c.hides("Press s")
	c.keys("!").tells(exhibitOf(t, "wrong-commit").Look)
	if _, picture, _ := strings.Cut(first, "\n"); !strings.Contains(c.screen(), picture) {
		t.Errorf("the first screen was\n%s\nbut ! shows\n%s", first, c.screen())
	}
}

// Keys must not reach the cluster while the scenario is on its way to the damage.
func TestEarlyKeysMissTheBug(t *testing.T) {
	tier.Slow(t)
	c := bugCockpit(t, "leader-overwrites", 80, 24)
	eager := startingCockpit(t, bugSource(t, "leader-overwrites"), 80, 24)
	eager.press("s", "w", "space", "!")
	if eager.settle(); eager.digest() != c.digest() || eager.position() != c.position() {
		t.Errorf("the keys have changed the run: at %v, expected %v", eager.position(), c.position())
	}
}
