package tui

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/theme"
)

func (c *cockpit) presses(keys string) *cockpit { return c.walks(strings.Fields(keys)...) }

// afterLoss returns a cockpit in which a truncation has just removed the first write.
func afterLoss(t *testing.T) *cockpit { return plain(t).presses("w enter s s s s X enter f") }

func (c *cockpit) isOnPage(want viewPage) {
	c.t.Helper()
	if got := c.whereabouts().page; got != want {
		c.t.Fatalf("the page is %d, expected %d:\n%s", got, want, c.screen())
	}
}

func TestEscapeLeavesTheClockInThePast(t *testing.T) {
	tier.Slow(t)
	c := afterLoss(t).presses("[ [ enter")
	past := c.position()
	for range 5 {
		if c.keys("esc"); c.position() != past {
			t.Fatalf("esc has moved the clock:\n%s", c.screen())
		}
	}
	c.isOnPage(pageLists)
}

func TestStopLooksTheSameFromBothSides(t *testing.T) {
	tier.Slow(t)
	c := afterLoss(t).presses("E")
	want := c.screen()
	if got := c.presses("E e").screen(); got != want {
		t.Errorf("got\n%s\nexpected\n%s", got, want)
	}
}

func TestCursorReturnsWithItsRow(t *testing.T) {
	c := plain(t).presses("w enter f j j j j")
	want := c.whereabouts()
	for _, keys := range []string{"[ [ [ [ [ [ end", "home end"} {
		if got := c.presses(keys).whereabouts(); got != want {
			t.Errorf("%s: got %+v, want %+v", keys, got, want)
		}
	}
}

func TestBracesCountFromTheOpenWrite(t *testing.T) {
	c := plain(t).presses("w enter f w enter f w enter f")
	for _, step := range []struct {
		key  string
		call int
	}{{"{", 2}, {"{", 1}, {"end", 0}, {"}", 2}} {
		if c.keys(step.key); step.call == 0 {
			continue
		}
		if write := c.at().Exec(step.call); c.subject() != write || c.at().Now() != write.Born() {
			t.Fatalf("%s does not lead to the start of write %d:\n%s", step.key, step.call, c.screen())
		}
	}
}

func TestFinishTurnsFromAFinishedRowToTheHeadline(t *testing.T) {
	tier.Slow(t)
	c := plain(t).presses("w enter s s s s s j j j j j j j")
	row := c.selected()
	if !facts.IsDisk(row) || !row.Open() {
		t.Fatalf("expected a disk write in flight:\n%s", c.screen())
	}

	c.command("crash " + row.Node())
	c.keys("f").shows("set x 1 is committed")
	if c.selected().Machine != row.Machine {
		t.Errorf("the cursor has moved:\n%s", c.screen())
	}
}

func TestFinishOnTheVotersWaitsForAWinner(t *testing.T) {
	for _, run := range []struct{ nodes, fault string }{{"3", "crash leader"}, {"9", "crash leader"}, {"5", "cut leader"}, {"3", "freeze leader"}} {
		t.Run(run.nodes+" "+run.fault, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			c := liveCockpit(t, "cluster nodes="+run.nodes, 120, 36, "run until leader", "advance 200ms").presses("w enter f")
			c.types(run.fault).isOnPage(pageVoters)
			won := c.keys("f").whereabouts()
			c.shows(c.at().NewestLeader() + " won the election")

			if got := c.presses("[ [ [ [ f").whereabouts(); got != won {
				t.Errorf("from the past, f leads to %+v, and not to %+v", got, won)
			}
			c.keys("backspace").shows("set x 1 is committed")
		})
	}
}

func TestLiveViewIsHomeUnderLoad(t *testing.T) {
	for _, keys := range []string{"enter 1", "enter space", "enter esc", "w enter space", "O 1"} {
		t.Run(keys, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			c := plain(t).withLoad().presses(keys)
			if c.running() {
				write := c.subject().Machine
				c.until(func() bool { return c.scene().Subject == 0 || c.at().Now()-write.Born() > 1e9 })
			}
			c.isOnPage(pageLive)
			if !c.position().atEnd {
				t.Errorf("the clock is in the past:\n%s", c.screen())
			}
		})
	}
}

func TestEndOfTheLoadKeepsThePage(t *testing.T) {
	tier.Slow(t)
	c := plain(t).withLoad().presses("O L 0")
	c.isOnPage(pageRecap)
	c.presses("backspace s s").isOnPage(pageLive)
}

// The rows of a write and of an outage show when those began, and enter goes to where they end.
func TestOutcomeOfARecordingLendsTheTimeOfItsRow(t *testing.T) {
	tier.Slow(t)
	runtest.Compare(t, func(s *runtest.Session) {
		c := newCockpit(s.T, lostWriteSource(s.T), 120, 36).keys("g")
		clock := func() string { return strings.Fields(c.line(0))[0] }
		mark := func() int { return slices.Index([]rune(c.line(1)), theme.Now) }

		endsLater := 0
		for row := ""; !strings.HasSuffix(row, "the end of the run"); c.keys("j") {
			row = c.underCursor()
			at, _ := c.m.display.panes.recap.RowTime()
			shown, column := clock(), mark()
			if shown != human.Micros(at) || !strings.Contains(row, periods.Seconds(at)) || column < 0 {
				s.Fatalf("the clock or the timeline is not at the selected row:\n%s", c.screen())
			}

			for _, key := range strings.Fields("2 4 5 p d tab") {
				if c.keys(key); clock() != shown || mark() != column {
					s.Fatalf("%s leads from %s in column %d to\n%s", key, shown, column, c.screen())
				}
				c.keys("backspace").shows(onRecap)
			}
			if c.keys("enter").at().Now() > at {
				endsLater++
			}
			c.keys("backspace")
		}
		if endsLater < 4 {
			s.Errorf("enter goes beyond the time of %d rows, but there are 4 writes", endsLater)
		}
	})
}

func TestPromptOnTheOutcomeKeepsTheWayBack(t *testing.T) {
	tier.Slow(t)
	c := newCockpit(t, lostWriteSource(t), 120, 36).presses("enter s")
	want := c.position()
	if got := c.presses("O g : esc backspace").position(); got != want {
		t.Errorf("backspace leads to %+v, want %+v", got, want)
	}
}

func TestNextEventFromTheOutcomeSkipsNothing(t *testing.T) {
	tier.Slow(t)
	c := newCockpit(t, lostWriteSource(t), 120, 36)
	c.matches(`(?s)›[^\n]*set y 7.*p lists`)
	c.keys("e").shows("n2 steps down")
}

func TestListsCoverAWholeRecording(t *testing.T) {
	tier.Slow(t)
	c := replayCockpit(t, recordedTruncation(t), 120, 36).presses("g p")
	c.shows("The list covers the whole recording.", "set x 1")
	if c.at().Newest(catalog.Truncate, "").Known() {
		t.Fatalf("the truncation is not later than the first row:\n%s", c.screen())
	}
	if c.presses("l l l l l l enter"); !facts.IsKind(c.subject(), catalog.Truncate) {
		t.Errorf("the list of truncations leads to\n%s", c.screen())
	}
}
