package tui

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/prompt"
)

func TestThreePressesReachRealTime(t *testing.T) {
	for _, from := range []prompt.Pace{{PerSecond: 1}, {PerSecond: 3}, {PerSecond: 1000}, {Factor: prompt.FactorMin}, {Factor: 0.9}} {
		var p playback
		p.set(from)
		for presses := 0; p.speed != realTime; presses++ {
			if presses == 3 {
				t.Fatalf("three presses lead from %v to %v", from, p.speed)
			}
			p.change(1)
		}
	}
}

// timeToPlay plays for some time of the run, and returns the real time until the next move.
func (c *cockpit) timeToPlay(span time.Duration) time.Duration {
	goal, began := c.at().Now()+sm.Time(span), c.clock.Now()
	c.press("space")
	c.until(func() bool {
		return !c.running() || c.at().Now() >= goal && (!c.busy() || c.at().Now() > goal+sm.Time(span))
	})
	reached := c.at().Now()
	c.until(func() bool { return !c.running() || c.at().Now() > reached })

	took := c.clock.Now().Sub(began)
	c.interrupt()
	c.settle()
	return took
}

func TestPlusNeverSlowsDown(t *testing.T) {
	for _, k := range []struct {
		name, commands string
		span           time.Duration
		isLive         bool
	}{
		{"idle cluster", "advance 1s", 2 * time.Second, true},
		{"pause", "advance 2s;write leader set x 1 wait", 2 * time.Second, false},
		{"silence", "advance 20s;write leader set x 1 wait", 20 * time.Second, false},
		{"truncation", "truncate entries=1;advance 1s", 2 * time.Second, false},
		{"load", "client rate=100 set=1;advance 1s", 300 * time.Millisecond, false},
	} {
		t.Run(k.name, func(t *testing.T) {
			tier.SlowIf(t, k.name != "pause")
			c := liveCockpit(t, "cluster seed=7", 80, 24, strings.Split("run until leader;advance 200ms;"+k.commands, ";")...)
			start := c.run().View().Commands()[3]
			for _, from := range []string{"4", "16", "1000", "0.9x", "2x", "50x"} {
				var took []time.Duration
				for _, key := range []string{"-", "", "+"} {
					if !k.isLive {
						c.jump(int(start) + 1)
					}
					c.command("pace " + from)
					took = append(took, c.keys(key).timeToPlay(k.span))
				}

				const slack = 3 * sliceEvery // a run ends with a whole slice
				if took[1] > took[0]+slack || took[2] > took[1]+slack {
					t.Errorf("pace %s takes %v, after - %v, and after + %v", from, took[1], took[0], took[2])
				}
			}
		})
	}
}

func TestPlusBeforeLoadPlays(t *testing.T) {
	run := startSession(t, "cluster seed=1", "run until leader", "client rate=20 set=1", "advance 2s").Timeline()
	newCockpit(t, runSource(run), 80, 24).keys("+", "space").shows("playing 2x")
}

// replayed saves the run, and opens the file.
func (c *cockpit) replayed(w, h int) *cockpit {
	path := c.t.TempDir() + "/run.rsc"
	c.command("save " + path)
	return replayCockpit(c.t, path, w, h)
}

// onRow selects the first row of the recap that has a text.
func (c *cockpit) onRow(text string) *cockpit {
	c.t.Helper()
	c.keys("g")
	for !strings.Contains(c.underCursor(), text) {
		if strings.Contains(c.underCursor(), "the end of the run") {
			c.t.Fatalf("no row has %q:\n%s", text, c.screen())
		}
		c.keys("j")
	}
	return c
}

func TestFollowedWriteOfRecording(t *testing.T) {
	live := beforeStops(t, "cluster", []string{"w enter f w enter s s X enter f"})
	lost := live.stopFrame()
	c := live.keys("w", "enter", "f").replayed(120, 50)
	if got := c.onRow("cut ").keys("enter", "f").stopFrame(); got != lost {
		t.Errorf("f ends at %+v, want %+v", got, lost)
	}
	c.keys("]").shows("set x 2 is lost")
	c.keys("}").shows("set x 3 can still be lost", "is executing it")

	c.keys("O").onRow("set x 1").keys("R").shows("playing 4/s")
	if !c.subject().Open() {
		t.Error("the write does not play from its start")
	}
	c.until(func() bool { return !c.running() })
	c.shows("set x 1 is committed", "It took ", "R replay")

	c.keys("t", "12", "enter").shows("event 12. For the time, type 12s")
}

func TestFinishStaysOnOverlappedWrite(t *testing.T) {
	c := beforeStops(t, "cluster", []string{"w enter s s w enter f"}).replayed(120, 36).keys("esc")
	c.jump(c.run().View().Exec(1).BornEvent() + 1)
	c.keys("f").shows("set x 1 is committed", "It took ")
}

func TestPlayTruncationOfLongRun(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, tinyWindow)
	c := beforeStops(t, "cluster", []string{":client rate=50 set=1 ; advance 1s ; truncate entries=2 ; advance 4s"}).replayed(80, 24)
	c.onRow("has removed").shows("R play it")
	c.press("R")
	c.until(c.running)
	c.shows("+ - pace")
	if fate := c.at().Outcome(c.subject().Machine).Fate; !c.subject().Open() || fate != replay.FateUndecided {
		t.Fatalf("it begins with %s, whose fate is %q", c.subject().Name(), fate)
	}

	c.press("+", "+")
	c.until(func() bool { return !c.running() })
	c.settle()
	c.shows("space play", "R replay")
	if fate := c.at().Outcome(c.subject().Machine).Fate; fate != replay.FateTruncated {
		t.Errorf("it ends with the fate %q", fate)
	}

	c.keys("t", "+10ms", "enter").shows("1 tree")
	c.keys("t", "+3s", "enter").shows("1 tree")
	c.keys("1").shows("1 live")
}

func TestReplayHasTheLiveSubjects(t *testing.T) {
	tier.Slow(t)
	live := beforeStops(t, "cluster leader=n1", nil)
	type frame struct {
		line    string
		events  int
		subject sm.ID
	}
	var frames []frame
	for _, line := range []string{
		"write leader set x 1 wait", "crash n1", "run until leader", "restart n1", "advance 1s", "snapshot n2", "advance 1s",
		"transfer n1", "advance 1s", "write leader set x 2", "step 2", "cut n1 | n2 n3", "advance 4s", "heal", "advance 6s",
		"truncate entries=3", "write leader set x 3",
	} {
		live.command(line)
		subject := cmp.Or(live.scene().Subject, idOf(live.at().LastExec())) // a replay has no voters until an election begins
		frames = append(frames, frame{line, live.at().Events(), subject})
	}

	c := live.replayed(120, 50).keys("esc")
	for _, want := range frames {
		c.jump(want.events)
		if c.scene().Subject != want.subject {
			t.Errorf("after %q, the subject is %d, want %d", want.line, c.scene().Subject, want.subject)
		}
	}
}

func TestTraceOpensOnItsTruncation(t *testing.T) {
	c := replayCockpit(t, "../testdata/traces/dqlite.trace", 120, 36)
	c.says("a truncation removed entries from t7102's log")
	c.matches(`› 0.051  × t7102 has removed entries`)
	c.keys("enter").matches(`at 20.0 µs +truncated +× .* 19\.5`)
	c.keys("j", "j").shows("truncated ● at 20.0 µs")
}
