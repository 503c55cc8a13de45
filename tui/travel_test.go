package tui

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/sm"
)

// At both ends of a run, each time key says so and does not move.
func TestEdges(t *testing.T) {
	live := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader", "write leader set x 1", "step 3")
	recorded := newCockpit(t, runSource(live.run()), 120, 36)
	const beginning, now, end = "this is the beginning of the run", "this is the present", "the recording ends here"
	for _, test := range []struct {
		c         *cockpit
		first     string
		key, text string
	}{
		{live, "end", "]", now},
		{recorded, "end", "]", end}, {recorded, "end", "s", end}, {recorded, "end", "space", end},
		{recorded, "end", "}", "no later write"}, {recorded, "end", "e", "no later event that matters"},
		{live, "home", "[", beginning}, {recorded, "home", "[", beginning},
		{live, "home", "{", "no earlier write"}, {recorded, "home", "E", "no earlier event that matters"},
	} {
		test.c.keys(test.first)
		before := test.c.position()
		test.c.keys(test.key)
		if !strings.Contains(test.c.message(), test.text) || test.c.position() != before {
			t.Errorf("%s %s: %q at %+v, expected %q at %+v", test.first, test.key, test.c.message(), test.c.position(), test.text, before)
		}
	}
}

// You can reach the present even if only invisible events are left.
func TestForthOverWhatIsNotVisible(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader", "advance 1us", "cut n1 | n2 n3", "advance 1us", "heal")
	n := c.run().Events()
	if to, ok := c.run().NextVisible(n-1, 1); ok {
		t.Fatalf("the last event of %d is visible: %d", n, to)
	}
	c.jump(n - 10)
	for range 12 {
		c.keys("]")
	}
	if !c.position().atEnd {
		t.Errorf("it is after %d of %d events: %s", c.at().Events(), n, c.message())
	}
}

// The progress of a search disappears when it finds something.
func TestSearchTellsNothingWhenItFound(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader")
	c.keys("home")
	search := c.submitWithoutWork("run until leader")
	c.elapse(time.Second).shows("searching")
	c.resume(search).hides("searching")
	if c.at().Events() == 0 {
		t.Error("nothing was found")
	}
}

// Copied text is not longer than terminals accept.
func TestCopyIsBounded(t *testing.T) {
	text := strings.Repeat("ä", clipMax)
	got := clip(text)
	if len(got) > clipMax || len(got) < clipMax-4 || !strings.HasPrefix(text, got) || clip("ä") != "ä" {
		t.Errorf("%d bytes", len(got))
	}
	if last := []rune(got); last[len(last)-1] != 'ä' {
		t.Error("a character was cut in two")
	}
}

// A screen that gets tiny and large again loses nothing, even with open dialogs.
func TestTinyAndBack(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 200, 60, "run until leader", "write leader set x 1", "step 3")
	for _, k := range []string{"?", ":", "x", "B", "t", "z", "2", "5", "1"} {
		c.keys(k)
		before := c.screen()
		for _, size := range []tea.WindowSizeMsg{{Width: 1, Height: 1}, {}, {Width: 59, Height: 100}, {Width: 60, Height: 16}, {Width: 300, Height: 3}, {Width: 61, Height: 17}} {
			c.tell(size)
			c.screen()
			c.tell(tea.MouseClickMsg{X: 200, Y: 2, Button: tea.MouseLeft})
		}
		c.tell(tea.WindowSizeMsg{Width: 200, Height: 60})
		if c.dialog() != nil && c.screen() != before {
			t.Errorf("after %s the screen is another:\n%s\nbefore:\n%s", k, c.screen(), before)
		}
		c.keys("esc")
	}
}

// If you go to a lost event, you get to its former position.
func TestGoToLostEvent(t *testing.T) {
	tl := timelinetest.Of(t, nil)
	events := recordertest.Workload(1000)
	if err := tl.Append(slices.Delete(slices.Clone(events), 300, 400)); err != nil {
		t.Fatal(err)
	}
	c := newCockpit(t, runSource(tl), 120, 36)
	for seq, shows := range map[int]string{300: "", 350: "event 350 is lost. You are after event 300", 100_000: "there is no event 100000, the last one is"} {
		c.keys("home")
		c.command(fmt.Sprintf("goto event %d", seq))
		want := uint64(300)
		if seq == 100_000 {
			want = 0 // it was at the beginning
		}
		if c.at().Seq() != want || !strings.Contains(c.message(), shows) {
			t.Errorf("event %d: after %d, %q, expected %d, %q", seq, c.at().Seq(), c.message(), want, shows)
		}
	}
}

// f on a write that was answered with an error runs until its fate is known, and e until something
// matters.
func TestFinishFindsTheFate(t *testing.T) {
	tier.Slow(t)
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader", "run until idle", "cut n1 | n2 n3")
	c.command("write n1 set x 1")
	c.keys("f").shows("can still be lost, or take effect")
	c.keys("f").shows("set x 1 is lost")
	c.keys("e")
	if c.busy() || strings.Contains(c.line(0), "esc stops") {
		t.Error("e is still running")
	}
}

// After a quiet time, [ first goes to the newest instant, and ] returns from there to the present.
func TestBackAfterAQuietTime(t *testing.T) {
	c := liveCockpit(t, "cluster nodes=3 seed=7", 80, 24, "run until leader", "run until logs equal", "advance 1s")
	run := c.run()
	before, _ := run.NextVisible(run.Events(), -1)
	last, _ := run.NextVisible(before, 1)
	newest, present := run.At(last).Now(), c.at().Now()
	for _, to := range []struct {
		key string
		at  sm.Time
	}{{"[", newest}, {"]", present}, {"[", newest}, {"space", present}} {
		c.keys(to.key)
		c.until(func() bool { return !c.running() })
		if now := c.at().Now(); now != to.at {
			t.Fatalf("%s goes to %d, expected %d:\n%s", to.key, now, to.at, c.screen())
		}
	}
	c.hides("PAST")
}

func TestGoToTheFutureSaysHowToGetThere(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 120, 36)
	for _, at := range []time.Duration{1500 * time.Millisecond, 1500*time.Millisecond + time.Microsecond, 70 * time.Second} {
		c.keys("home").types("goto " + at.String())
		c.types(c.matches(`that is in the future\. To run the cluster, type: (.*)`)).isFine()
		if now := time.Duration(c.at().Now()); now.Round(time.Microsecond) != at {
			t.Errorf("the hint leads to %v, expected %v", now, at)
		}
	}
}
