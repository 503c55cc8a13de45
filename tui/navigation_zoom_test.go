package tui

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

var incidentsWhole fixture[*replay.Timeline]

// incidents returns a run with a slow follower at 3 s, slow writes at 5 s, and an outage at 7 s.
func incidents(t testing.TB) *replay.Timeline {
	return incidentsWhole.get(func() *replay.Timeline {
		return endedRun(t, "cluster seed=1", "run until leader", "client rate=30 set=1", "advance 2s",
			"delay disk n1 by=80ms for=500ms", "advance 2s", "delay disk n2 by=60ms for=800ms", "advance 2s",
			"crash n2 for=2s", "advance 4s")
	})
}

// onIncidents runs a test with that run whole, and in windows.
func onIncidents(t *testing.T, test func(*testing.T, *cockpit)) {
	t.Parallel()
	t.Run("whole", func(t *testing.T) { test(t, newCockpit(t, runSource(incidents(t)), 140, 40)) })
	t.Run("windows", func(t *testing.T) {
		tier.Slow(t)
		test(t, longCockpit(t, incidents(t)))
	})
}

func (c *cockpit) hasRange(want pane.TimeRange) {
	c.t.Helper()
	if got := c.scene().Range; got != want {
		c.t.Fatalf("the range is %+v, want %+v:\n%s", got, want, c.screen())
	}
}

// surveyOf adds up a range of a whole run in one part, as the command slow does.
func surveyOf(t *testing.T, whole *replay.Timeline, r pane.TimeRange) *health.Survey {
	var s health.Survey
	end := whole.AtTime(r.To + 999).Later(r.To)
	must(t, s.Add(t.Context(), window.Part{View: end, From: whole.AtTime(r.From - 1).Events(), Last: true, Since: r.From, Cut: true}))
	return &s
}

func TestRangeLimitsTheOutcomeTheTableAndTheLists(t *testing.T) {
	tier.Slow(t)
	onIncidents(t, func(t *testing.T, c *cockpit) {
		for _, r := range []pane.TimeRange{{From: 1.5e9, To: 2.5e9}, {From: 4.9e9, To: 6.2e9}, {From: 7.5e9, To: 8e9}, {From: 2e9, To: 10.5e9}} {
			want := surveyOf(t, incidents(t), r)
			c.command(fmt.Sprintf("zoom %dns %dns", r.From, r.To))
			c.hasRange(r)

			for _, key := range []string{"O", "4"} {
				if got := c.keys(key).headlineWords(); !strings.Contains(got, want.Outcome.ForScreen().Lead()) {
					t.Errorf("%s in %+v says\n%s\nwant\n%s", key, r, got, want.Outcome.ForScreen().Lead())
				}
			}

			began := 0
			for _, write := range incidents(t).View().ByKind(catalog.Exec) {
				if r.Has(write.Born()) {
					began++
				}
			}
			c.keys("d", "left", "left").shows("All requests", fmt.Sprint("listed  ", began), "They began "+r.Words())
		}

		c.command("zoom all")
		c.hasRange(pane.TimeRange{})
	})
}

func TestZoomOnARowAndBack(t *testing.T) {
	tier.Slow(t)
	onIncidents(t, func(t *testing.T, c *cockpit) {
		first := c.screen()
		c.matches(`›.*No write succeeded`)
		worst, _ := c.surveyed().Worst()
		c.keys("z").hasRange(pane.RangeAround(worst.From, worst.To))
		c.shows("the end of the range", "No write succeeded")
		c.hides("Writes were slow")

		c.keys("G").shows("z whole run")
		c.keys("z").hasRange(pane.TimeRange{})
		c.keys("backspace").shows("the end of the range")
		if c.keys("backspace"); c.screen() != first {
			t.Errorf("backspace leads to\n%s\nwant\n%s", c.screen(), first)
		}

		c.keys("4", "g", "z")
		if r := c.scene().Range; !r.IsSet() || r.To > 5.1e9 || c.view() != viewTime {
			t.Errorf("z on the first period gives %+v:\n%s", r, c.screen())
		}
	})
}

func TestZoomElsewhereKeepsItsMeaning(t *testing.T) {
	c := seven(t, 120, 36).keys("w", "enter", "f")
	c.shows("n2   follower")
	c.keys("z").hides("n2   follower")
	c.command("zoom")
	c.shows("n2   follower")
	c.hasRange(pane.TimeRange{})
}

func TestPlayingStopsAtTheEndOfTheRange(t *testing.T) {
	onIncidents(t, func(t *testing.T, c *cockpit) {
		c.command("zoom 2s 2.2s ; pace max")
		for range 2 { // the second time, it starts over
			c.keys("space")
			c.until(func() bool { return !c.running() })
			if c.at().Now()/1e3 != 2.2e6 || c.message() != "the range ends here" {
				t.Fatalf("it stops at %d:\n%s", c.at().Now(), c.screen())
			}
		}

		c.keys("end").hasRange(pane.TimeRange{})
		c.keys("backspace").hasRange(pane.TimeRange{From: 2e9, To: 2.2e9})
	})
}

func TestRangeEndsWhenTheClusterLeavesIt(t *testing.T) {
	c := seven(t, 120, 36).keys("w", "enter", "f")
	c.command("zoom 1s 1h")
	c.hasRange(pane.TimeRange{From: 1e9, To: pane.RangeAround(0, c.at().Now()).To})
	c.command("advance 1s")
	c.hasRange(pane.TimeRange{})
}

func TestBadRanges(t *testing.T) {
	c := seven(t, 120, 36)
	for line, want := range map[string]string{
		"zoom 1s 500ms": "must be later", "zoom 1s 1s": "must be later", "zoom 1h 2h": "the run ends at",
		"zoom 16:39:53 16:39:55": "only real servers", "zoom 1s": "the end of the range",
	} {
		c.command(line)
		if !strings.Contains(c.screen(), want) || c.scene().Range.IsSet() {
			t.Errorf("%s:\n%s", line, c.screen())
		}
		c.dismiss()
	}
}

func TestFlagsOpenInARange(t *testing.T) {
	tier.Slow(t)
	src := runSource(incidents(t))
	src.OpenAt = new(sm.Time(4e9))
	src.OpenTo = 6e9
	c := newCockpit(t, src, 120, 36)
	c.hasRange(pane.TimeRange{From: 4e9, To: 6e9})
	c.shows(" 4.000000 s", " 4.000 s ", "6.000 s of 11.0 s")

	c.keys("backspace").hasRange(pane.TimeRange{})
	c.shows("the end of the run")
}

// The slow disk writes are long before the end, and long after the moment at which the recording opens.
func TestFilterCoversTheWholeRun(t *testing.T) {
	onIncidents(t, func(t *testing.T, c *cockpit) {
		slow, v := 0, incidents(t).View()
		for _, write := range v.ByKind(catalog.Append) {
			if _, took := v.Motion(v.Of(write)); took > 70e6 {
				slow++
			}
		}

		first := c.screen()
		c.keys("d", "left", "right").command("filter kind:append slow>70ms")
		c.shows(fmt.Sprint("listed  ", slow), "The filter covers the whole run.")
		c.keys("G", "enter").shows("disk write", "it carries")
		if _, took := c.subject().Motion(); slow < 3 || took < 70e6 {
			t.Fatalf("of %d, it opens one that took %d:\n%s", slow, took, c.screen())
		}

		c.keys("backspace", "backspace", "esc")
		if c.screen() != first {
			t.Errorf("backspace leads to\n%s\nwant\n%s", c.screen(), first)
		}
	})
}

func TestFilterSelectsOpenOperations(t *testing.T) {
	c := liveCockpit(t, "cluster seed=1", 120, 36, "run until leader", "advance 200ms").keys("w", "enter", "s", "d")
	then := c.at().Now()
	c.command("filter state:writing")
	c.shows("listed  1", "disk write entry 3")

	c.command("advance 1s")
	c.shows("listed  0", "none")
	c.command(fmt.Sprintf("goto %dns", then))
	c.shows("listed  1", "disk write entry 3")
}

func TestTimelineHasTheRowsOfTheOutcome(t *testing.T) {
	onIncidents(t, func(t *testing.T, c *cockpit) {
		c.frame()
		y := c.layout().timeline.Y
		styles := map[rune]int{theme.Slow: int(theme.Spike), theme.Failed: int(theme.Bad), theme.Outage: int(theme.Bad), theme.Fault: int(theme.Strong)}
		line := []rune(c.line(y))
		for sign, want := range styles {
			if !strings.ContainsRune(string(line), sign) {
				t.Errorf("%c is missing: %s", sign, string(line))
			}
			for x := range line {
				if line[x] == sign && int(c.styleAt(x, y)) != want {
					t.Errorf("%c in column %d has style %d, want %d", sign, x, c.styleAt(x, y), want)
				}
			}
		}

		c.keys("/", "outage", "enter").says("No write succeeded")
	})
}
