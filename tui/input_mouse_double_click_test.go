package tui

import (
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
)

func (c *cockpit) doubleClicksAt(x, y int) *cockpit {
	c.frame()
	return c.elapse(doubleClick).clicksAt(x, y).clicksAt(x, y)
}

// placeOf returns where the screen first shows a text, from a row on.
func (c *cockpit) placeOf(text string, from int) (x, y int) {
	c.t.Helper()
	for y, row := range strings.Split(c.screen(), "\n") {
		if before, _, ok := strings.Cut(row, text); ok && y >= from {
			return grid.Width(before), y
		}
	}
	c.t.Fatalf("the screen lacks %q:\n%s", text, c.screen())
	return 0, 0
}

func TestDoubleClickOpensTheCellUnderTheMouse(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).types("write leader incr a x60 wait").keys("/", "entry 10", "enter", "end")
	x, y := c.placeOf(" 13 ", c.layout().cluster.Y)
	indexes := c.line(y)

	c.clicksAt(x+1, y+1)
	if first, _ := c.placeOf(" 13 ", y); first != x {
		t.Errorf("the logs have scrolled from\n%s\nto\n%s", indexes, c.line(y))
	}
	c.clicksAt(x+1, y+1)
	if got := facts.IndexOf(c.subject().Machine); got != 13 {
		t.Errorf("it opens entry %d:\n%s", got, c.screen())
	}
}

// lostWrite shows a write whose entry its leader has removed.
func lostWrite(t *testing.T) *cockpit {
	t.Helper()
	c := plain(t).keys("w", "enter", "X", "enter", "f")
	c.until(func() bool { return !c.running() })
	c.shows("×t2 x=1")
	return c
}

func (c *cockpit) hasOpenedRemovedEntry() {
	c.t.Helper()
	if e := c.subject(); !e.Known() || e.Subject() != "2/3" || c.at().Fate(e.Machine) != replay.FateTruncated {
		c.t.Errorf("the removed entry is not open:\n%s", c.screen())
	}
}

func TestRemovedEntriesOpen(t *testing.T) {
	t.Parallel()
	c := lostWrite(t)
	x, y := c.placeOf("×t2 x=1", 0)

	before := c.whereabouts()
	labelX, _ := c.placeOf("removed", y)
	if got := c.doubleClicksAt(labelX, y).whereabouts(); got.subject != before.subject {
		t.Errorf("the row's label opens something:\n%s", c.screen())
	}

	c.elapse(doubleClick).clicksAt(x, y)
	if cursor, _ := c.cursorAt(); cursor != y || c.styleAt(x, y)&grid.Selected == 0 {
		t.Errorf("the removed entry is not marked:\n%s", c.screen())
	}
	c.clicksAt(x, y).hasOpenedRemovedEntry()

	c.keys("backspace").elapse(doubleClick).clicksAt(x, y-1)
	c.keys("down", "enter").hasOpenedRemovedEntry()
}

func TestRemovedEntriesOpenInTheLogs(t *testing.T) {
	t.Parallel()
	c := plain(t).types("break truncation").keys("w", "enter", "X", "enter", "f")
	c.until(func() bool { return !c.running() })

	// The node's cell only shows the removed entry until the new one arrives.
	for c.keys("2"); !strings.Contains(c.rowsOf(c.layout().subject), "×t2"); c.frame() {
		if c.at().Events() == 0 {
			t.Fatal("view 2 never shows a removed entry")
		}
		c.jump(c.at().Events() - 1)
	}
	c.doubleClicksAt(c.placeOf("×t2", c.layout().subject.Y)).hasOpenedRemovedEntry()
}

func TestDoubleClickOnNothingOpensNothing(t *testing.T) {
	t.Parallel()
	c := plain(t).keys("w", "enter", "f", "j", "j")
	for _, page := range []string{"1", "2", "3", "4", "d"} {
		c.keys(page).frame()
		in := c.layout().subject
		y := in.Y + in.H - 1
		if page == "3" { // its rows fill the pane
			y = in.Y
		}

		want := c.elapse(doubleClick).clicksAt(in.W/2, y).whereabouts()
		if got := c.clicksAt(in.W/2, y).whereabouts(); got != want {
			t.Errorf("after %s, the second click leads from %+v to %+v:\n%s", page, want, got, c.screen())
		}
	}
}

func TestKeyBetweenTwoClicksMakesNoDoubleClick(t *testing.T) {
	t.Parallel()
	c := plain(t).keys("w", "enter", "f")
	write := c.subject().ID()
	x, y := c.placeOf("disk write", c.layout().subject.Y)
	selected := c.clicksAt(x, y).selected().ID()

	c.keys("k").clicksAt(x, y)
	if c.subject().ID() != write || c.selected().ID() != selected {
		t.Errorf("the second click does not only select:\n%s", c.screen())
	}
}

func TestDoubleClickInADialogActsOnce(t *testing.T) {
	t.Parallel()
	c := plain(t).types("break election ; break truncation").keys("B")
	for i, name := range []string{"election", "truncation"} { // only the first one is marked
		c.frame()
		c.doubleClicksAt(c.placeOf("0  "+name, 0))
		if !c.scene().Breaks[i].Disabled {
			t.Errorf("%s is not switched off:\n%s", name, c.screen())
		}
	}

	// The first click closes the menu, and the second one must not reach the node behind it.
	c.keys("esc", "x").frame()
	want := c.whereabouts()
	if got := c.doubleClicksAt(2, c.layout().cluster.Y+1).whereabouts(); got != want || c.dialog() != nil {
		t.Errorf("it leads from %+v to %+v:\n%s", want, got, c.screen())
	}
}
