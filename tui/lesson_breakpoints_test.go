package tui

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/scenario"
	"raftscope/internal/testing/tier"
	"raftscope/replay/breaks"
)

// usersBreaks are hit during all kinds of waits. The scenario "breakpoints" sets the last one too.
var usersBreaks = []string{"election", "kind:truncate", "commit ignore=2", "kind:exec state:DONE"}

// The user's breakpoints stop at each of their hits, and the scenario still gives the same events as with raftscope run.
func TestBreakpointsLeaveScenariosAlone(t *testing.T) {
	files, _ := fs.Glob(scenario.Shipped, "*.txt")
	// Together, these wait with run, run until, advance, step N, finish, wait and truncate.
	quick := []string{"breakpoints", "truncation"}
	slow := []string{"figure8-overwritten", "hold-quorum", "truncations"}

	for _, file := range files {
		name := strings.TrimSuffix(file, ".txt")
		t.Run(name, func(t *testing.T) {
			tier.QuickIf(t, slices.Contains(quick, name) || slices.Contains(slow, name))
			tier.SlowIf(t, !slices.Contains(quick, name))
			tier.SlowAfterFirst(t)
			t.Parallel()

			c := newCockpit(t, lookingIntoRaft(t, scenarioSource(t, name)), 120, 36)
			for _, condition := range usersBreaks {
				c.command("break " + condition)
			}
			var oracle breaks.Set
			oracle.Replace(c.scene().Breaks)
			began := c.run().Events()

			stops := c.stopsOfPages()
			if got, want := c.digest(), headlessDigest(t, name); got != want {
				t.Fatalf("the digest is %s, expected %s", got, want)
			}

			for from, to := began, began+1; to <= c.run().Events(); to++ {
				if !c.run().IsSettled(to) {
					continue
				}
				hit, isHit := oracle.Check(c.run(), from, to)
				if isHit && !stops[to] {
					t.Errorf("it has not stopped at %+v", hit)
				}
				from = to
			}
			for i, want := range oracle.List() {
				if got := c.scene().Breaks[i]; got.N != want.N || got.Hits != want.Hits {
					t.Errorf("a breakpoint is %+v, expected %+v", got, want)
				}
			}
		})
	}
}

// stopsOfPages presses space until the last page has played, and returns the moments at which the screen names a hit. After every
// other stop, it skips the playback.
func (c *cockpit) stopsOfPages() map[int]bool {
	c.t.Helper()
	stops := map[int]bool{}
	for !c.walk().Over() || !c.position().atEnd {
		c.keys("space")
		if c.running() && len(stops)%2 == 0 {
			c.keys("space")
		}
		c.until(func() bool { return !c.running() })

		c.isFine()
		if strings.HasPrefix(c.message(), "breakpoint ") {
			stops[c.at().Events()] = true
		}
		if c.dialog() != nil { // what the page printed
			c.keys("esc")
		}
	}
	return stops
}

func TestLessonWaitsAtABreakpoint(t *testing.T) {
	t.Parallel()
	c := newCockpit(t, lessonSource(t, shippedLesson(t, "one-write")), 120, 36)
	c.command("break commit once")
	for !c.stage().Answering() {
		c.played("space")
	}

	c.played(rightAnswers["one-write"][0])
	for range c.lesson().Pages {
		if len(c.scene().Breaks) > 0 {
			c.played("}")
		}
	}
	c.shows("breakpoint 1 (commit, now deleted)", "space continue")
	c.hides("you changed the cluster")

	c.played("space").isFine()
	c.hides("PAST", "you changed the cluster")
}

// A scenario's numbers still mean its own breakpoints after a page has started again.
func TestScenarioKeepsItsNumbersAfterARestart(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCockpit(t, scenarioSource(t, "breakpoints"), 120, 36)
	c.types("break kind:snapshot").page().page().page().keys("r")
	c.types("break kind:snapshot").stopsOfPages()

	if got, want := c.digest(), headlessDigest(t, "breakpoints"); got != want || len(c.scene().Breaks) != 1 {
		t.Errorf("the digest is %s, expected %s, and the breakpoints are %+v", got, want, c.scene().Breaks)
	}
}
