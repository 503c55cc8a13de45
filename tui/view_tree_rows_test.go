package tui

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
)

// selectRow moves the cursor to the first row that has a text.
func (c *cockpit) selectRow(text string) *cockpit {
	c.t.Helper()
	c.keys("g")
	for range 40 {
		if _, row := c.cursorAt(); strings.Contains(row, text) {
			return c
		}
		c.keys("j")
	}
	c.t.Fatalf("no row has %q:\n%s", text, c.screen())
	return c
}

// firstWrite returns a cockpit with a new write on the leader n2.
func firstWrite(t *testing.T, nodes, w, h int) *cockpit {
	t.Helper()
	return liveCockpit(t, fmt.Sprintf("cluster nodes=%d leader=n2", nodes), w, h, "run until leader ; advance 200ms").keys("w", "enter")
}

const losesFirstWrite = "cut n2 ; advance 4s ; heal ; run until kind:truncate ; advance 100ms ; root exec@1"

func TestEnterOpensARemovalUnderItsWrite(t *testing.T) {
	for _, fault := range []string{"advance 1ms", "hold truncate n2", "fail truncate n2 with=EIO count=1", "crash truncate n2 before count=1"} {
		t.Run(fault, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			c := firstWrite(t, 3, 120, 36).types(fault).types(losesFirstWrite).selectRow("removes entry 3")
			removal := c.selected()
			c.keys("enter").matches(`all › set x 1 › (stores|rejects) entry 3 › removes entry 3`)
			if !facts.IsKind(removal, catalog.Truncate) || c.subject().ID() != removal.ID() {
				t.Errorf("%s is open, want %s", c.subject().Name(), removal.Name())
			}
		})
	}
}

func TestEnterOpensTheSecondOfTwoLostWrites(t *testing.T) {
	tier.Slow(t)
	c := firstWrite(t, 3, 120, 36).types("write n2 set y 2").types(losesFirstWrite).types("root exec@2")
	c.selectRow("removes entries 3–4").keys("enter").shows("all › set y 2 › ")

	c.keys("backspace").types("root exec@2").keys("2", "enter").shows("set y 2 is lost")
}

func TestEnterOpensALostWriteInTheLogs(t *testing.T) {
	for _, size := range [][3]int{{3, 120, 36}, {3, 80, 24}, {9, 80, 24}, {9, 60, 16}} {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			c := firstWrite(t, size[0], size[1], size[2]).types(losesFirstWrite)
			opensWrite := func(how string) {
				t.Helper()
				if c.view() != viewTree || c.subject().Machine != c.at().Exec(1).Machine {
					t.Fatalf("%s has not opened the write:\n%s", how, c.screen())
				}
			}

			x, y := c.selectRow("removes entry 3").keys("2").placeOf("× x=1", 0)
			if c.styleAt(x, y)&grid.Selected == 0 {
				t.Errorf("the write is not marked:\n%s", c.screen())
			}
			c.keys("enter")
			opensWrite("enter")

			if c.keys("2", "h"); !facts.IsKind(c.selected(), catalog.Entry) || c.selected().Removed() {
				t.Errorf("h has not selected the new entry:\n%s", c.screen())
			}
			c.keys("l", "enter")
			opensWrite("l and enter")
		})
	}
}

func TestDoubleClickOpensALostWriteInTheLogs(t *testing.T) {
	c := firstWrite(t, 3, 120, 36).types(losesFirstWrite).keys("2", "g")
	c.doubleClicksAt(c.placeOf("× x=1", 0))
	if c.view() != viewTree || c.subject().Machine != c.at().Exec(1).Machine {
		t.Errorf("the write is not open:\n%s", c.screen())
	}
}

func TestRowThatHasHeldReleases(t *testing.T) {
	tier.Slow(t)
	for steps := 1; steps <= 6; steps++ {
		for _, row := range []string{"set x 1", "proposal", "entry 3", "AppendEntries to n1"} {
			if row == "AppendEntries to n1" && steps < 4 {
				continue
			}
			c := firstWrite(t, 3, 120, 36).keys(strings.Fields(strings.Repeat("s ", steps))...)
			c.selectRow(row).keys("H")
			if len(c.at().Held()) != 1 {
				continue // nothing was in flight
			}

			id := c.selected().ID()
			c.types("advance 3s").selectRow(row).shows("H release")
			if c.selected().ID() != id {
				t.Fatalf("another row is selected:\n%s", c.screen())
			}
			if c.keys("H"); len(c.at().Held()) > 0 {
				t.Errorf("after %d steps, %s has not released it:\n%s", steps, row, c.screen())
			}
		}
	}
}

func TestCommittedWriteReleasesInWindows(t *testing.T) {
	tier.Slow(t)
	runtest.Compare(t, func(s *runtest.Session) {
		c := firstWrite(s.T, 3, 120, 36).keys("s", "s", "s", "s", "s", "s", "H")
		if len(c.at().Held()) != 1 {
			s.Fatalf("nothing is held:\n%s", c.screen())
		}

		c.types("client rate=50 set=1 ; advance 3s ; client stop ; root exec@1").shows("set x 1 is committed", "H release")
		if c.keys("H"); len(c.at().Held()) > 0 {
			s.Errorf("H has not released it:\n%s", c.screen())
		}
	})
}

func TestUnfoldedRowsScrollIntoView(t *testing.T) {
	unfolds := map[string]func(*cockpit){
		"key":   func(c *cockpit) { c.keys("l") },
		"sign":  func(c *cockpit) { y, _ := c.cursorAt(); c.clicksAt(c.placeOf("+3", y)) },
		"guide": func(c *cockpit) { y, _ := c.cursorAt(); c.clicksAt(c.placeOf("└", y)) },
	}
	for how, unfold := range unfolds {
		t.Run(how, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			c := firstWrite(t, 5, 80, 24).types("advance 50ms").keys("G")
			c.hides("stores entry 3")
			unfold(c)
			c.matches(`›.*AppendEntries to n5.*\n.*stores entry 3.*\n.*entry 3.*\n.*disk write`)
		})
	}
}

func TestClickOnABranchFolds(t *testing.T) {
	c := firstWrite(t, 3, 120, 36).keys("f")
	x, y := c.placeOf("├ AppendEntries to n1", 0)
	subject := c.subject().ID()

	c.doubleClicksAt(x, y).matches(`›.*AppendEntries to n1 .*\[\+3\].*\n.*AppendEntries to n3`)
	if c.subject().ID() != subject {
		t.Errorf("the second click has opened the row:\n%s", c.screen())
	}
	c.elapse(doubleClick).clicksAt(x, y).matches(`›.*AppendEntries to n1 .*\n.*stores entry 3`)
	c.elapse(doubleClick).clicksAt(x+2, y).matches(`›.*AppendEntries to n1 .*\n.*stores entry 3`)
}

func TestClickOnTheAxisMovesTheClock(t *testing.T) {
	c := firstWrite(t, 3, 120, 36).keys("f")
	write, end := c.subject(), c.at().Now()
	start, y := c.placeOf("0 ms", c.layout().subject.Y)

	if c.clicksAt(start-3, y); c.at().Now() != end {
		t.Errorf("a click on the heading has moved the clock to %v", c.at().Now())
	}

	// A column is a fifth of a millisecond.
	four, _ := c.placeOf(" 4 ", y)
	c.clicksAt(four+1, y)
	if since := c.at().Now() - write.Born(); since < 3.8e6 || since > 4e6 || c.subject().ID() != write.ID() {
		t.Errorf("the clock is %v after the write began, want 4 ms:\n%s", since, c.screen())
	}

	if c.clicksAt(start+49, y); c.at().Now() != end {
		t.Errorf("a click after the present has led to %v, want %v:\n%s", c.at().Now(), end, c.screen())
	}
}

func TestShortDurationsKeepTheirUnitInALongTree(t *testing.T) {
	c := firstWrite(t, 3, 120, 36).keys("s", "s", "s", "s").types("cut n2 | n1 n3 ; advance 20s ; heal ; advance 20s ; root exec@1")
	c.matches(`disk write +done .* \d\.\d\d ms\n`)
	c.matches(`removes entry 3 .* \d\.\d\d ms\n`)
	c.matches(`n2 cut off .* 20\.0 s\n`)
}

func TestArmedFaultSaysSo(t *testing.T) {
	c := firstWrite(t, 3, 120, 36).types("hold truncate n2 count=1").keys("f")
	c.shows("will hold truncation")
	c.hides("truncation held")
	c.keys("x").shows("will hold truncation on n2")

	c.keys("esc", "w", "enter").types("cut n2 ; advance 4s ; heal ; run until kind:truncate ; advance 100ms")
	c.hides("will hold")
	c.shows("truncation held")
}
