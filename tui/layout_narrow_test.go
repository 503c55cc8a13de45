package tui

import (
	"regexp"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/tier"
	"raftscope/tui/internal/grid"
)

// A value follows the whole sentence of a headline, and what is below follows both.
func TestValueEndsTheHeadline(t *testing.T) {
	for _, test := range []struct {
		text, value string
		rows        int
	}{
		{"set x 1 waited for the main goroutine of n2, which was busy.", "ok", 2},
		{"set x 1 waited for the disk of n2.", "ok", 2},
		{"set x 1 waited for the main goroutine of n2, which was busy.", "error: leadership lost while committing log", 4},
	} {
		h := viewHeadline{side: "client", below: []string{"Stuck: n3."}}
		if !h.endWithValue(test.text, test.value, 38, headlineRows, true) {
			t.Fatalf("no room for %q", test.value)
		}
		g := grid.New(40, h.height())
		h.draw(g.All())
		want := test.text + " client " + test.value + " Stuck: n3."
		if got := strings.Join(strings.Fields(g.Plain()), " "); got != want || h.height() != test.rows+1 {
			t.Errorf("want %q in %d rows:\n%s", want, test.rows+1, g.Plain())
		}
	}
}

func TestSlowWriteIn80Columns(t *testing.T) {
	tier.Slow(t)
	c := seven(t, 80, 24)
	c.command("delay disk n1 by=20ms ; client rate=200 set=1 ; advance 1s")
	for range 10 {
		if !regexp.MustCompile(`›.*commit waits`).MatchString(c.screen()) {
			c.keys("up")
		}
	}
	c.keys("enter")
	c.matches(`waits for write of several batches ◆ +·`)
	c.matches(`is committed\..* ─+ client  ok`)
}

func TestSeedGoesBeforeTheNamesOfViews(t *testing.T) {
	c := seven(t, 91, 24)
	c.shows("seed 7", "2 logs")
	c.command("client rate=1 set=1")
	for w := 60; w <= 100; w++ {
		c.tell(tea.WindowSizeMsg{Width: w, Height: 24})
		if line := c.line(0); strings.Contains(line, "seed") && !strings.Contains(line, "2 logs") || !strings.Contains(line, "load 1/s") {
			t.Errorf("%d columns: %q", w, line)
		}
	}
}

func TestKeysIn80Columns(t *testing.T) {
	seven(t, 80, 24).keys("w", "enter", "f").shows("[ back  x faults  X truncate  i inspect")
}
