package tui

import (
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/window"
	"raftscope/sm"
)

// does presses a key, or types a line that begins with a colon.
func (c *cockpit) does(input string) *cockpit {
	if line, isLine := strings.CutPrefix(input, ":"); isLine {
		return c.types(line)
	}
	return c.keys(input)
}

// A wait ends at the same time, whether or not its beginning is recorded already.
func TestWaitsContinueBeyondThePresent(t *testing.T) {
	t.Parallel()
	for i, test := range []struct{ before, wait string }{
		{"set x 1", "f"},
		{"set x 1", ":advance 1s"},
		{"set x 1", ":run until commit n2 >= 3"},
		{"set x 1", ":finish exec@1"},
		{"set x 1", ":step 6"},
		{"set x 1", ":step exec@1"},
		{"set x 1", "S"},
		{"set x 1", ":advance 1s ; goto -10ms"},
		{"set x 1 ; break commit", "f"},
		{"set x 1 ; break commit", ":advance 1s"},
		{"set x 1 ; break commit ignore=1", ":run until commit n2 >= 4"},
		{"set y 2 ; undo ; set x 1", "f"},
		{"isolate leader ; set x 1 ; finish exec@1", "f"},
	} {
		t.Run(test.before+", "+test.wait, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			if i > 2 {
				tier.Slow(t)
			}
			direct := plain(t).types(test.before).keys("s").does(test.wait)

			c := plain(t).types(test.before).keys("s", "s")
			present := c.at().Now()
			c.keys("[").does(test.wait)

			if got, want := c.at().Now(), direct.at().Now(); got != want || got <= present {
				t.Errorf("it stops at %d, want %d, which must be after %d", got, want, present)
			}
			if got, want := c.message(), direct.message(); got != want {
				t.Errorf("it says %q, want %q", got, want)
			}
		})
	}
}

func TestAFailedWaitFromThePastEndsItsLine(t *testing.T) {
	t.Parallel()
	c := plain(t).keys("[").types("run until commit n2 >= 9 timeout=50ms ; goto 0s")
	c.says("timed out")
	if !c.position().atEnd {
		t.Error("the rest of the line has run")
	}
}

func TestOnlyAClusterAdvancesBeyondItsEnd(t *testing.T) {
	tier.Slow(t)
	for kind, gain := range map[runtest.Kind]time.Duration{runtest.Resumed: 20 * time.Millisecond, runtest.Replayed: 0} {
		t.Chdir(t.TempDir())
		c := newCockpit(t, sourceOf(t, kind, nil, 1), 120, 36).keys("end")
		want := c.at().Now() + sm.Time(gain)

		c.types("goto -10ms ; advance 30ms").isFine()
		if got := c.at().Now(); got != want {
			t.Errorf("%s: it stops at %d, want %d", kind.Name(1), got, want)
		}
	}
}

func TestWaitsCrossALongRunAndItsPresent(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, tinyWindow/3)
	for _, wait := range []string{"f", ":finish exec@1", ":run until commit n2 >= 3", ":advance 16s"} {
		c := plain(t).keys("w", "enter", "s", "H").types("client rate=100 set=1")
		for range 15 {
			c.types("advance 1s")
		}
		c.types("release all").keys("home", "}")
		if !window.RunOf(c.run()).Long() || c.at().Timeline() == c.run() {
			t.Fatal("the write is in the newest timeline")
		}

		c.does(wait).isFine()
		if !c.position().atEnd || c.at().Node("n2").Commit < 3 {
			t.Errorf("%s has not run the cluster:\n%s", wait, c.screen())
		}
	}
}

func TestFinishOnTheWallClockLeavesTheFutureOpen(t *testing.T) {
	t.Parallel()
	cursor := plain(t).keys("w", "enter", "s", "[").m.cursor()
	cursor.Wall = true
	if got := cursor.Finish(); got.Command != nil || got.Say != "this has not finished yet" {
		t.Errorf("got %+v", got)
	}
}
