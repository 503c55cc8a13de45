package tui

import (
	"regexp"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/tier"
	"raftscope/tui/internal/grid"
)

func TestPresentFigure8(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, size := range [][2]int{{80, 24}, {100, 30}, {200, 50}} {
		c := newCockpit(t, scenarioSource(t, "figure8-overwritten"), size[0], size[1])
		c.keys("P").page().page().page().page()
		c.matches(`\(a\) +\(b\) +\(c\) +\(d\)`)
		c.matches(`n5 wins term 3 +n1 wins term 4 +n5 wins term 5`)
		c.matches(`on 2 of 5 +on 2 of 5 +on 3 of 5 +on 1 of 5`)
		c.matches(`not committed +lost`)
		c.matches(`n3\D+1\D+1\D+1\D+2\D+1\D+3\D+5\D+×2`)

		c.keys("{").hides("(d)", "×2")
		c.keys("1").hides("wins term 3")
		c.keys("2").shows("wins term 3")
		c.keys("P").hides("wins term 3")
	}
}

var anyLabel = regexp.MustCompile(`(?m)^ +(slide \d+|\(\w\))( +(slide \d+|\(\w\)))* *$`)

// On each page, every node has a row, and a wider window never has fewer pages.
func TestFigureAtEverySize(t *testing.T) {
	tier.SlowSweep(t)
	for i, name := range []string{"figure7", "truncation", "snapshot-install", "config-rollback", "clients"} {
		t.Run(name, func(t *testing.T) {
			tier.QuickIf(t, i < 2)
			t.Parallel()
			c := newCockpit(t, scenarioSource(t, name), 80, 24).keys("P")
			most := 0
			for !c.walk().Over() {
				c.page()
				for _, h := range []int{24, 40, 60} {
					narrower := 1
					for w := 80; w <= 200; w += 15 {
						c.tell(tea.WindowSizeMsg{Width: w, Height: h})
						c.wholeFrame()
						for _, node := range c.at().Roster() {
							c.matches(`(?m)^[ ›]` + node + `\b`)
						}
						labels := anyLabel.FindString(c.screen())
						pages := strings.Count(labels, "slide") + strings.Count(labels, "(")
						if pages < narrower {
							t.Fatalf("%d columns have %d pages, and fewer have %d:\n%s", w, pages, narrower, c.screen())
						}
						narrower, most = pages, max(most, pages)
					}
				}
			}
			if most < 2 {
				t.Errorf("no earlier page was shown:\n%s", c.screen())
			}
		})
	}
}

// The text of the first page appears with the state that it describes.
func TestFirstPageFollowsCover(t *testing.T) {
	t.Parallel()
	c := newCockpit(t, scenarioSource(t, "figure8-overwritten"), 100, 30)
	c.shows("Can an entry be lost", "5 slides")
	c.hides("Only n1 and n2", "slide 1")
	c.page().shows("Only n1 and n2", "slide 1 of 5")
	c.matches(`(?s)n1 [^\n]* t1 +t2 .*n2 [^\n]* t1 +t2.*n3 .*n4 .*\n n5 `)
}

func TestRemovedEntriesStay(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	seven(t, 80, 24).keys("X", "3", "f", "enter").matches(`\n n1 .*× removed 3–5`) // there is no spare row
	for _, size := range [][2]int{{100, 30}, {200, 50}} {
		c := seven(t, size[0], size[1]).keys("X", "3", "f", "enter")
		c.matches(`\n n1 .*\n +removed +×t2 demo=\d +×t2 demo=\d +×t2 demo=\d`)

		struck := 0
		for x := range size[0] {
			if style := c.styleAt(x, c.layout().cluster.Y+2); style&grid.Struck != 0 {
				struck++
			}
		}
		if want := 3 * len("t2 demo=2"); struck != want {
			t.Errorf("%d cells are struck out, expected %d", struck, want)
		}
		c.keys("w", "enter").hides("×t2")
	}
}

// The pages of a lesson keep the nodes as rows. The logs view is still there for a learner who asks for it.
func TestLessonKeepsNodesAsRows(t *testing.T) {
	t.Parallel()
	c := newCockpit(t, scenarioSource(t, "lessons/figure8"), 80, 24)
	c.matches(`(?s)\n.n1 [^\n]*\[ ?2 ?\].*\n.n5 `)
	c.keys("2").matches(`n1 .*n2 .*n3 .*n4 .*n5`)

	c.keys("P")
	for c.walk().Progress().Ran < 5 {
		c.keys("}").matches(`(?s)\n.n1 [^\n]*\[ ?2 ?\].*\n.n5 `)
		if c.running() {
			c.keys("space")
		}
	}
	c.shows("n5 wins term 3")
}

// Two pages with long logs fit the smallest screen, and a page that opens a tree does not take the figure away.
func TestPresentLongLogs(t *testing.T) {
	t.Parallel()
	c, _ := gatedCockpit(t, "cluster seed=7\n# One.\nrun until leader\nwrite leader set x 1 x120 wait\nrun until idle\n# Two.\ntruncate entries=2\n")
	c.tell(tea.WindowSizeMsg{Width: 80, Height: 24})
	c.keys("P").page().page()
	c.matches(`(?s)slide 1 +slide 2.* 122 +123 +124 *\n.n1 [^\n]*×123–124`)
}

func TestCaptionCountsTheRival(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCockpit(t, scenarioSource(t, "old-term"), 80, 24).keys("P").page().page().page()
	c.shows("two of three nodes", "entry 2 (t3)", "on 1 of 3", "t2 on 2 of 3")
}
