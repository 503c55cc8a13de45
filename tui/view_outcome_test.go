package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// onRecap is in the last row of the recap.
const onRecap = "enter go there"

// lostWriteSource replays four writes. The third begins in the instant of a cut, and is lost.
func lostWriteSource(t *testing.T) Source {
	live := liveSource(t, "cluster leader=n2", "run until leader; advance 200ms; write n2 set x 1 wait; write n2 set x 2 wait",
		"cut n2 | n1 n3 for=3s; write n2 set y 7; advance 5s; write leader set x 3 wait; advance 2s")
	must(t, live.Saver.Save(t.Context(), save.InvestigationOf(live.Timeline.View()), ownFile, true))
	return openedSource(t, runtest.Replayed, ownFile)
}

// surveyed returns the outcome of the current branch, as headless commands get it.
func (c *cockpit) surveyed() *outcome.Outcome {
	var s health.Survey
	end, err := window.RunOf(c.run()).End(c.t.Context())
	must(c.t, err)
	must(c.t, window.Scan(c.t.Context(), end, func(p window.Part) error { return s.Add(c.t.Context(), p) }))
	return &s.Outcome
}

// saysOutcome checks that views 1 and 4 have all of the outcome, on a small and on a large screen.
func (c *cockpit) saysOutcome() {
	c.t.Helper()
	want := c.scene().Shown(strings.Join(c.surveyed().ForScreen().Lines(1), " "))
	want = strings.Join(strings.Fields(want), " ")
	for _, size := range []tea.WindowSizeMsg{{Width: 200, Height: 50}, {Width: 80, Height: 24}} {
		c.tell(size)
		c.keys("4").says(want)
		c.keys("1").says(want)
		c.shows(onRecap)
		c.wholeFrame()
	}
}

// openRow goes to the first row of the recap that has a text.
func (c *cockpit) openRow(text string) *cockpit {
	c.t.Helper()
	c.shows(onRecap, text)
	for c.keys("g"); !strings.Contains(c.underCursor(), text); {
		c.keys("j")
	}
	return c.keys("enter")
}

func TestRecapOfALostWrite(t *testing.T) {
	tier.Slow(t)
	runtest.Compare(t, func(s *runtest.Session) {
		c := newCockpit(s.T, lostWriteSource(s.T), 80, 24)
		c.matches(`(?s)★ n2.*✓ set x 1.*✓ set x 2.*◆ n2 is cut off from n1 and n3, for 3 s.*› +[\d.]+  ✗ set y 7.*↓ n2.*★ n[13].*◆ n2 is no longer cut off from n1 and n3, because the time is up[^#]*× n2.*✓ set x 3`)
		c.saysOutcome()
		opened := c.screen()

		c.keys("enter").shows("set y 7 is lost")
		c.hides("x=3") // this is where the loss is decided, not the end
		s.Sees(runtest.Moment(c.at()))
		if c.keys("backspace"); c.screen() != opened {
			s.Fatalf("backspace leads to\n%s\nwant\n%s", c.screen(), opened)
		}

		above, _, _ := strings.Cut(opened, "✓ set x 1")
		click := tea.MouseClickMsg{X: 20, Y: strings.Count(above, "\n"), Button: tea.MouseLeft}
		c.update(click)
		c.tell(click)
		c.shows("set x 1 is committed", "It took ")
		c.keys("backspace").matches(`›.*set x 1`)
		c.keys("l").matches(`›.*set y 7`)

		c.keys("space").until(c.running)
		if first := c.surveyed().Writes[0]; c.at().Now() >= first.From-200e6 {
			s.Errorf("it plays from %v, after the first election", c.at().Now())
		}
		c.hides(onRecap)
		c.keys("O").matches(`›.*set y 7`)
	})
}

func TestRecapRowsOfEveryKindOfRun(t *testing.T) {
	tier.Slow(t)
	for _, kind := range []runtest.Kind{runtest.Replayed, runtest.Servers, runtest.Trace} {
		input := kind.Source(t)
		t.Run(string(kind), func(t *testing.T) {
			runtest.Compare(t, func(s *runtest.Session) {
				c := newCockpit(s.T, sourceOf(s.T, kind, input, 1), 80, 24)
				c.saysOutcome()
				s.Sees(c.underCursor())

				c.keys("g")
				for row := ""; !strings.HasSuffix(row, "the end of the run"); c.keys("j") {
					row = c.underCursor()
					c.keys("enter").hides(onRecap)
					c.isFine()
					if want := c.chosenSubject(); want != 0 && (!c.subject().Known() || c.subject().ID() != want) {
						s.Fatalf("%s does not show its operation:\n%s", row, c.screen())
					}
					s.Sees(row + "\n" + runtest.Moment(c.at()))
					if c.keys("backspace"); c.underCursor() != row {
						s.Fatalf("backspace selects %q, want %q", c.underCursor(), row)
					}
				}
			})
		})
	}
}

func TestRecapAndOtherKeys(t *testing.T) {
	tier.Slow(t)
	runtest.Compare(t, func(s *runtest.Session) {
		c := newCockpit(s.T, lostWriteSource(s.T), 80, 24)
		for _, input := range []string{"s", "f", "e", "i", "d", "p", "2", "tab", "end", "/ x enter", "t 2s enter"} {
			s.Log(input)
			c.keys(strings.Fields(input)...).hides(onRecap)
			c.isFine()
			c.keys("backspace").matches(`(?s)›[^\n]*set y 7.*` + onRecap)
		}
		c.keys("/", "leads", "esc", "esc", "backspace").shows(onRecap)

		c.command("goto 1.5s ; note look here")
		c.keys("O").shows("1.500  ¶ look here")
		c.command("crash n1")
		c.hides(onRecap)
		c.keys("O").shows("n1 crashes")
		c.hides("set x 3")
	})
}

func TestRecapYieldsToAChosenMoment(t *testing.T) {
	tier.Slow(t)
	runtest.Compare(t, func(s *runtest.Session) {
		const at = sm.Time(2e9)
		given := lostWriteSource(s.T)
		given.OpenAt = new(at)
		c := newCockpit(s.T, given, 80, 24)
		c.shows("2.000000 s")
		c.hides(onRecap)

		followed := openedSource(s.T, runtest.Replayed, ownFile)
		followed.Follow = true
		for _, src := range []Source{followed, openedSource(s.T, runtest.Resumed, ownFile)} {
			c := newCockpit(s.T, src, 80, 24)
			c.shows("set x 3 is committed", "It took ")
			c.hides(onRecap)
			c.keys("O").matches(`›.*set y 7`)
		}
	})
}

func TestOpensOnTheWorstItem(t *testing.T) {
	tier.Slow(t)
	runtest.Compare(t, func(s *runtest.Session) {
		place, _ := newCockpit(s.T, lostWriteSource(s.T), 80, 24).surveyed().Opening()
		src := openedSource(s.T, runtest.Replayed, ownFile)
		src.OpenOn = &debugger.SummaryPlace{Events: place.Events, Operation: sm.ID(place.Operation.ID)}
		c := newCockpit(s.T, src, 80, 24)
		c.shows("set y 7", "leadership lost")
		c.hides(onRecap)
		c.keys("O").shows(onRecap, "set x 3")
	})
}

// A result that arrives late moves neither the cursor nor the moment.
func TestRecapFillsIn(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	src := lostWriteSource(t)
	for key, want := range map[string]string{"1": `›.*set y 7`, "G": `›.*the end of the run`, "home": `0\.000000 s.* 1 tree`} {
		c := startingCockpit(t, src, 80, 24)
		c.shows("Adding up the writes", onRecap)
		c.keys(key).matches(want)
		c.hides("Adding up the writes")
	}
}

func TestRecapOfThousandsOfEvents(t *testing.T) {
	tier.Slow(t)
	commands := strings.Split(strings.Repeat("cut n2 > n3; heal\n", 1100)+"write n2 set y 7 wait", "\n")
	run := startSession(t, "cluster leader=n1", append([]string{"run until leader"}, commands...)...).Timeline()
	c := newCockpit(t, runSource(run), 60, 16)
	c.matches(`(?s)the list lacks the last \d+ events.*›[^\n]*set y 7.* 2,0\d\d above`)
	c.keys("g").matches(`(?s)›[^\n]*★ n1.* 2,0\d\d more`)
	c.keys("l").matches(`›.*set y 7`)
	c.wholeFrame()
}

// Only a key for a row waits for the recap of a small recording, and none in a long run.
func TestKeysDoNotWaitForTheRecap(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, "cluster leader=n1\nrun until leader ; client rate=10 set=1 ; advance 8s")
	addingUp := func(run *replay.Timeline) *cockpit {
		src := withPool(t, debugger.PoolOptions{}, loadingSource(run, nil))
		src.Loading = func() load.Progress { return load.Progress{Size: smallRecording} }
		c := startingCockpit(t, src, 80, 24)
		c.until(func() bool { return strings.Contains(c.screen(), "Adding up the writes") })
		return c
	}

	for keys, waits := range map[string]bool{"|": false, "home": false, ":": true, "5": true, "enter": true, "R": true, "j 5": true} {
		c := addingUp(whole)
		c.press(strings.Fields(keys)...)
		if got := strings.Contains(c.screen(), "play all"); got != waits {
			t.Errorf("%s waits: %t, want %t", keys, got, waits)
		}
		c.settle()
	}

	c := addingUp(inWindows(t, whole))
	c.press("j", ":")
	c.until(func() bool { return !strings.Contains(c.screen(), onRecap) })
	c.shows("Adding up the writes")
}
