package tui

import (
	"io/fs"
	"strings"
	"testing"

	"raftscope/internal/scenario"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// walked lists scenarios that together contain almost all commands.
var walked = []string{
	"breakpoints.txt", "disk-full.txt", "figure8-overwritten.txt", "freeze.txt", "hold-quorum.txt", "linearizable.txt", "message-faults.txt", "remove-leader.txt",
	"transfer.txt", "truncations.txt",
}

// You can run every shipped scenario to its end, page by page. Without -long, only some are
// tested. The run has the same events as with raftscope run, even if you look around
// between the pages.
func TestWalkEveryScenario(t *testing.T) {
	tier.SlowSweep(t)
	files, err := fs.Glob(scenario.Shipped, "*.txt")
	if err != nil || len(files) < 15 {
		t.Fatalf("%d scenarios, %v", len(files), err)
	}
	if !*long {
		files = walked
	}
	around := [][]string{
		{"[", "[", "end"}, {"home", "e", "e", "}", "end"}, {"tab", "j", "enter", "backspace", "end"}, {"2", "j", "5", "k", "enter", "end", "1"},
		{"x", "esc"}, {"b", "esc"}, {"/", "kind:append", "enter", "n", "N", "esc", "end"}, {":", "print nodes", "enter", "esc"}, {"z", "z"},
	}
	for i, file := range files {
		name := strings.TrimSuffix(file, ".txt")
		t.Run(name, func(t *testing.T) {
			tier.Sample(t, i)
			t.Parallel()
			c := newCockpit(t, lookingIntoRaft(t, scenarioSource(t, name)), 80+20*(i%4), 24+6*(i%4))
			for pages := 0; !c.walk().Over(); pages++ {
				c.page()
				if c.complains() {
					t.Fatalf("page %d: %s", pages+1, c.message())
				}
				c.wholeFrame()
				for _, key := range around[(i+pages)%len(around)] {
					if key != "e" || c.scene().Mode != pane.Live { // at the present, e runs the cluster
						c.keys(key)
					}
				}
				if c.scene().Mode != pane.Live || c.dialog() != nil {
					t.Fatalf("after looking around by %v:\n%s", around[(i+pages)%len(around)], c.screen())
				}
			}
			for strings.Contains(c.screen(), "space shows the rest") {
				c.keys("space")
			}
			c.shows("This was the last slide")
			if got, want := c.digest(), headlessDigest(t, name); got != want {
				t.Errorf("the digest is %s, expected %s", got, want)
			}
		})
	}
}

func TestPageShowsItsPlans(t *testing.T) {
	tier.Slow(t)
	c := newCockpit(t, scenarioSource(t, "truncations"), 140, 60)
	for c.walk().Progress().Ran < 5 {
		c.page()
	}

	if c.dialog() != nil {
		t.Fatalf("a dialog covers the page:\n%s", c.screen())
	}
	c.shows("only shows a plan", "> truncate plan", "cut n2 | n1 n3", "> truncate n3 plan")
}

// You can run other commands between the pages of a scenario. Pages may then fail, but
// nothing crashes.
func TestActBetweenLines(t *testing.T) {
	tier.Slow(t)
	acts := [][]string{
		{"w", "mine 1", "enter", "s", "s"}, {":", "crash n2", "enter"}, {"s", "S", "f"}, {":", "cut n1 | n2 n3 ; advance 2s ; heal", "enter"},
		{":", "restart n2", "enter"}, {":", "client rate=50 calls=20", "enter"}, {":", "clear all ; release all", "enter"},
	}
	names := []string{"told-error-applied", "truncation", "leader-write", "breakpoints", "clients"}
	if !*long {
		names = names[:2]
	}
	for i, name := range names {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newCockpit(t, scenarioSource(t, name), 120, 36)
			for pages, stuck := 0, 0; !c.walk().Over() && stuck < 3; pages++ {
				before := c.walk().Progress()
				c.page()
				if now := c.walk().Progress(); now.Ran == before.Ran && now.Commands == before.Commands { // its next command is no longer possible
					if c.message() == "" {
						t.Fatalf("space does nothing:\n%s", c.screen())
					}
					stuck++
				}
				c.keys(acts[(i+pages)%len(acts)]...)
				for c.dialog() != nil {
					c.keys("esc")
				}
				c.keys("end")
				c.wholeFrame()
				if c.death() != "" {
					t.Fatalf("the cluster died: %+v", c.death())
				}
			}
		})
	}
}

func (c *cockpit) digest() string { return digestOf(c.run()) }

func digestOf(run *replay.Timeline) string {
	var d sm.Digest
	for i := range run.Events() {
		e := run.Event(i)
		d.Add(&e)
	}
	return d.String()
}

// headlessDigest returns the digest that raftscope run gives for a scenario.
func headlessDigest(t *testing.T, name string) string {
	t.Helper()
	return digestOf(scenariotest.Run(t, name))
}
