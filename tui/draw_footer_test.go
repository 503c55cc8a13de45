package tui

import (
	"fmt"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
)

// columnOf returns where a text begins in the last row.
func (c *cockpit) columnOf(text string) int {
	c.t.Helper()
	before, _, found := strings.Cut(c.line(-1), text)
	if !found {
		c.t.Fatalf("the last row lacks %q:\n%s", text, c.screen())
	}
	return grid.Width(before)
}

func (c *cockpit) clickColumn(x int) {
	c.t.Helper()
	c.screen()
	c.tell(tea.MouseClickMsg{X: x, Y: c.size.H - 1, Button: tea.MouseLeft})
}

// clickKeys clicks texts in the last row, too slowly for a double click.
func (c *cockpit) clickKeys(texts ...string) *cockpit {
	c.t.Helper()
	for _, text := range texts {
		c.elapse(doubleClick).clickColumn(c.columnOf(text))
	}
	return c
}

func TestMouseAloneLosesAWrite(t *testing.T) {
	t.Parallel()
	c := seven(t, 80, 24).types("advance 100ms")
	c.clickKeys("w write", "esc close", "x faults", "esc close", "? help", "esc close")
	c.clickKeys("w write", "enter run", "s step", "s step", "X truncate", "enter do it", "s step", "f finish")
	if fate := c.at().Outcome(c.at().Exec(1).Machine).Fate; fate != replay.FateTruncated {
		t.Errorf("the write is %s:\n%s", fate, c.screen())
	}
}

func TestDoubleClickPressesNoKeyOfADialog(t *testing.T) {
	t.Parallel()
	c := seven(t, 80, 24).clickKeys("w write")
	c.clickColumn(c.columnOf("enter run"))
	c.shows("enter runs write")
}

// Each key that moves time is clicked again and again, past the end of a write or a truncation.
func TestKeysStayUnderThePointer(t *testing.T) {
	starts := []string{"", "j j", "X enter", "X enter s s s [ [", "X enter f", "f x c"}
	for i, size := range [][2]int{{80, 24}, {60, 16}, {120, 36}, {200, 50}} {
		for j, start := range starts {
			t.Run(fmt.Sprint(size, start), func(t *testing.T) {
				tier.SlowIf(t, i != 2 || j != 2)
				tier.SlowAfterFirst(t)
				t.Parallel()
				for text, widthMin := range map[string]int{"s step": 60, "f finish": 60, "[ back": 80, "] next": 120} {
					if size[0] < widthMin {
						continue
					}

					c := atRisk(t).keys(strings.Fields(start)...)
					c.tell(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
					x := c.columnOf(text)
					for click := range 40 {
						c.clickColumn(x)
						if got := c.keyUnder(x); got != firstWord(text) {
							t.Fatalf("after click %d on %q, the pointer is on %q:\n%s", click+1, text, got, c.screen())
						}
					}
				}
			})
		}
	}
}

func TestKeysOfATruncation(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := atRisk(t).keys("X", "enter", "j", "enter", "j")
	for c.truncation().InProgress() {
		for _, w := range []int{60, 80, 120} {
			c.tell(tea.WindowSizeMsg{Width: w, Height: 24})
			c.matches(`\n w write +s step +f finish .*u undo`)
		}
		c.keys("s")
	}
}

func TestEmptyPromptShowsExamples(t *testing.T) {
	t.Parallel()
	c := seven(t, 80, 24).keys(":")
	c.shows("write leader set x 1", "cut n1 | n2 n3", "with disk=10ms", "help write")
	c.keys("fo").shows("forge")
	c.keys("backspace", "backspace", "tab", "enter").shows("set x 1 can still be lost", "n1 is executing it")
}

func TestTruncationMenuReachesEachNode(t *testing.T) {
	t.Parallel()
	c := atRisk(t).keys("X")
	c.hides("new entries on n3")
	c.keys("down", "enter")
	for _, node := range c.at().Roster() {
		c.shows("truncate " + node)
		c.keys("down")
	}
}
