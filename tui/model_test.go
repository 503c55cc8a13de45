package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/sm/catalog"
)

// You can step a write from the key to the answer, and then back and forward through its
// past.
func TestStepAWrite(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader")
	c.shows("paused", "s step", "w write")
	c.command("write leader set x 1")
	if w := c.selected(); !w.Known() || w.Kind().Model() != catalog.Exec {
		t.Fatalf("after a write %v is selected", w)
	}
	for range 3 {
		c.keys("s")
	}
	before := c.line(0)
	c.keys("[")
	c.shows("PAST", "end returns to")
	c.keys("w")
	c.shows("acting starts branch 2; branch 1 stays")
	c.keys("esc", "end")
	if c.line(0) != before {
		t.Errorf("after [ and end the header is %q, expected %q", c.line(0), before)
	}
	c.keys("f")
	if w := c.selected(); w.StateName() != catalog.Done {
		t.Errorf("f has left %s in %s", w.Name(), w.StateName())
	}
	c.keys("home").shows("PAST")
	c.keys("s", "s", "end").shows("paused")
	c.keys("q").shows("This run is not saved")
	c.keys("d")
	if !c.quit {
		t.Error("it did not quit")
	}
}

// Nothing happens between two steps.
func TestNothingMovesByItself(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 80, 24, "run until leader")
	c.keys("x", "esc", "?", "esc", "1", "tab", "tab", "z", "z")
	n := c.run().Events()
	c.keys("s")
	after := c.run().Events()
	if after == n {
		t.Error("a step brought nothing")
	}
	if !c.idle() {
		t.Error("something is running")
	}
}

func TestTooSmall(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 40, 10)
	c.shows("terminal is 40x10.")
	if lines := strings.Split(c.frame().Content, "\n"); len(lines) != 10 {
		t.Errorf("%d lines", len(lines))
	}
	c.tell(tea.WindowSizeMsg{Width: 20, Height: 5})
	c.shows("60x16")
}

// TestFirstKeys checks that the last row and the help start with the most important keys.
func TestFirstKeys(t *testing.T) {
	c := newCockpit(t, sevenSource(t), 80, 24)
	for w, more := range map[int]string{60: "x faults", 80: "[ back  x faults  X truncate", 120: "[ back  ] next  space run"} {
		c.tell(tea.WindowSizeMsg{Width: w, Height: 24})
		if line := c.line(-1); !strings.HasPrefix(line, " w write  s step  f finish  "+more) || !strings.HasSuffix(strings.TrimSpace(line), "  ? help") {
			t.Errorf("%d columns: %q", w, line)
		}
	}
	if line := c.keys("w", "enter").line(-1); !strings.HasPrefix(line, " w write  s step  f finish") {
		t.Errorf("during a write: %q", line)
	}
	c.keys("?", "tab").tell(tea.WindowSizeMsg{Width: 80, Height: 60})
	c.matches(`›keys.*\n\s*follow a write *\n(?: +\S.*\n)+\s*time *\n(?: +\S.*\n)+\s*cluster *\n`)
}

// TestPaceOfARun checks that the header shows the pace only during a run.
func TestPaceOfARun(t *testing.T) {
	c := newCockpit(t, sevenSource(t), 120, 36)
	c.hides("4/s")
	c.keys("w", "x 1", "enter", "space").shows("running 4/s")
	c.keys("space").hides("4/s")
}
