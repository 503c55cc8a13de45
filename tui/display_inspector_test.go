package tui

import (
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// The explanation takes the cursor at every width and in every view, and gives it back.
func TestInspectorTakesTheCursor(t *testing.T) {
	tier.Slow(t)
	for _, size := range []struct {
		w, h int
		hint string
	}{{60, 16, "x faults"}, {80, 24, "enter open"}, {120, 30, "enter open"}, {200, 36, "i inspect"}} {
		c := seven(t, size.w, size.h).lookIntoRaft()
		c.keys("w", "x 1", "enter", "f", "j", "j", "j", "j").shows(size.hint)
		selected := c.selected()
		for _, keys := range [][]string{{"i"}, {"shift+tab", "shift+tab", "shift+tab"}, {"tab", "tab", "tab"}} {
			c.keys(keys...).shows(selected.Name(), "term 2  prev ", "more lines, press j", "i close")
			if n := strings.Count(c.screen(), "›"); n != 1 || c.scene().Selected != selected.ID() {
				t.Errorf("after %v, %d rows have the cursor:\n%s", keys, n, c.screen())
			}
			c.keys("G").hides("more lines", "  prev ")
			c.keys("g", "esc").hides("i close")
		}
		c.keys("tab", "i").shows("voted for")
		if c.keys("i"); c.focus() != regionCluster {
			t.Errorf("i does not return to the nodes:\n%s", c.screen())
		}
		c.keys("3", "i").shows("i close")
	}
}

func BenchmarkNode200x60(b *testing.B) {
	c := liveCockpit(b, "cluster seed=7", 200, 60, "run until leader", "client rate=200 set=1 add=1", "advance 1s")
	c.keys("enter", "tab").shows("has all keys")
	for _, node := range c.at().Nodes() {
		c.shows("›" + node)
		b.Run(node, c.benchmarkFrame)
		c.keys("j")
	}
}

func TestZoomSelectsWhatTheCursorIsOn(t *testing.T) {
	c := seven(t, 200, 36)
	c.keys("w", "x 1", "enter", "f", "tab").shows("›n1 ★")
	c.keys("z").shows("›n1  set x 1")
	if s := c.scene(); s.Node != "" || s.Selected != s.Subject {
		t.Errorf("node %q and machine %d are selected", s.Node, s.Selected)
	}
}

func TestPrintDataInThePast(t *testing.T) {
	c := seven(t, 120, 36)
	c.keys("w", "x 1", "enter", "f")
	then := c.run().Events()
	c.keys("w", "x 2", "enter", "f")
	events := c.run().Events()
	c.command("print data leader")
	c.shows("x = 2")
	c.keys("esc")
	c.command("goto " + strconv.Itoa(then))
	c.command("print data leader")
	c.shows("x = 1", "checked against")
	if c.run().Events() != events {
		t.Error("print has changed the run")
	}
}

func TestTruncationDoesNotCauseItsEntries(t *testing.T) {
	c := newCockpit(t, readSource(t, recordedTruncation(t)), 120, 36)
	c.keys("end")
	c.act(pane.OpenSubject{Machine: c.at().Nth(catalog.Truncate, 1).Effects()[0].Machine.ID()})
	text := c.keys("i", "y").clip
	if causes, rest, _ := strings.Cut(text, "removed by"); strings.Contains(causes, "truncate#") || !strings.Contains(rest, "truncate#") {
		t.Errorf("the entry's explanation is\n%s", text)
	}
}

// Between two changes of the live view's figures, the fields of a node agree with its row.
func TestFieldsOfANodeInTheLiveView(t *testing.T) {
	tier.Slow(t)
	c := underLoad(t, 120, 36).keys("tab", "i")
	want := c.matches(`log 1–(\d+)`)
	before := c.at().Node("n1").Last
	c.submit("pace 10x")
	c.press("space")
	c.until(func() bool { return c.at().Node("n1").Last != before })
	if row, field := c.matches(`n1 ★ leader +term 2 +(\d+)`), c.matches(`log 1–(\d+)`); row != want || field != want {
		t.Errorf("the last entry is %s in the row and %s in the fields, want %s", row, field, want)
	}
	c.keys("space")
}

func TestNoOpIsNoLag(t *testing.T) {
	t.Parallel()
	const remark = "no-ops are never applied"
	c := liveCockpit(t, "cluster seed=7", 200, 36, "run until commit all >= 2 ; advance 10ms").keys("tab", "i")
	c.shows("commit 2  applied 1", remark)
	c.keys("i", "w", "enter", "f", "tab", "i").shows("commit 3  applied 3")
	c.hides(remark)
}
