package tui

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/tui/internal/prompt"
)

// A command during a run at full speed runs between two advances.
func TestCommandInFullRun(t *testing.T) {
	c, g := gatedCockpit(t, "")
	c.command("pace max")
	g.shut = true
	c.press("space")
	for c.next(g) == "" {
	}
	c.submit("write leader set x 1")
	written := false
	for range 10 {
		g.open <- true
		if cmd := c.next(g); cmd == "write leader set x 1" {
			written = true
			break
		}
	}
	if !written {
		t.Error("the write does not run during the run")
	}
	g.open <- true
	c.next(g) // the run continues after it
	c.press("space")
	c.press("space") // start again immediately
	if !c.running() {
		t.Errorf("the run did not continue: %s", c.message())
	}
	c.press("space")
	c.finish(g)
}

// A run through the past stops at the present. The cluster only continues when you start
// another run.
func TestPlayedHistoryEndsAtNow(t *testing.T) {
	c, g := gatedCockpit(t, "")
	for _, pace := range []string{"pace 64", "pace max"} {
		c.command(pace)
		c.keys("[", "[", "[", "space")
		for c.running() {
			c.one()
		}
		c.settle()
		c.shows("paused")
		wantDone(t, g)
	}
	// The same happens if the user goes to the present during the run.
	c.command("pace 1")
	c.keys("home", "space", "end")
	c.settle()
	wantDone(t, g)
	if c.running() {
		t.Error("the run continues")
	}
}

// You can run through the past while the cluster runs a long command.
func TestPlayHistoryBehindWork(t *testing.T) {
	c, g := gatedCockpit(t, "")
	c.start(g, "step 5")
	c.press("home")
	c.press("space")
	if !c.running() {
		t.Errorf("it does not run: %s", c.message())
	}
	c.press("space")
	c.finish(g)
}

// An idle cluster keeps running: its time advances until the user stops it.
func TestIdleRunGoesOn(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader", "run until idle")
	c.command("pace 64")
	began := c.at().Now()
	c.press("space")
	c.until(func() bool { return c.at().Now() > began+10e9 })
	if !c.running() || c.message() != "" {
		t.Errorf("running %v, %q", c.running(), c.message())
	}
	c.press("space")
	c.settle()
	c.keys("s").shows("the clock stays: only heartbeats follow")
}

// + and - go through steps or slow motion, real time and faster, also from a speed that was typed.
func TestStoryLadder(t *testing.T) {
	c := seven(t, 80, 24).keys("space")
	for _, want := range []string{"16/s", "1x", "2x", "10x", "100x"} {
		c.press("+")
		c.shows("running " + want + " ")
	}
	c.press("space")
	c.keys("+", "+").shows("pace: full speed")
	c.keys("-").shows("pace: 100x of real time")
	for line, want := range map[string][2]string{"pace 3x": {"2x", "10x"}, "pace 20": {"16/s", "1x"}, "pace 0.001x": {"0.001x", "0.01x"}, "pace 1": {"1/s", "4/s"}} {
		for i, key := range []string{"-", "+"} {
			c.command(line)
			c.keys(key).press("space")
			c.shows("running " + want[i] + " ")
			c.keys("space")
		}
	}
}

// The pace only decides where the clock stops between commands.
func TestPaceNeverChangesTheRun(t *testing.T) {
	tier.Slow(t)
	const span = sm.Time(60 * time.Millisecond)
	digest := func(run func(c *cockpit, end sm.Time)) (sum sm.Digest) {
		c := liveCockpit(t, "cluster seed=7", 80, 24, "run until leader", "client rate=2000")
		end := c.scene().Last.Now() + span
		run(c, end)
		for i := range c.run().AtTime(end).Events() {
			if e := c.run().Event(i); e.Type != sm.Command {
				e.Seq = 0 // commands are counted too
				sum.Add(&e)
			}
		}
		return sum
	}
	want := digest(func(c *cockpit, _ sm.Time) { c.command("advance 100ms") })
	for _, pace := range []string{"pace 0.01x", "pace 1x", "pace max"} {
		got := digest(func(c *cockpit, end sm.Time) {
			c.command(pace)
			c.press("space")
			c.until(func() bool { return c.scene().End.Now() > end })
			c.keys("space")
		})
		if got != want {
			t.Errorf("%s gives the digest %s, expected %s", pace, got, want)
		}
	}
}

// A recording plays through its silences too, and stops at a breakpoint and at its end.
func TestRecordingPlaysAtAFactor(t *testing.T) {
	c := replayCockpit(t, recordedTruncation(t), 120, 36).keys("home")
	c.command("pace 0.1x ; break kind:truncate")
	c.keys("space").shows("0.004000 s  playing 0.1x")
	c.until(func() bool { return c.at().Now() > sm.Time(4*time.Millisecond) })
	c.shows("0.008000 s")
	c.press("+", "+", "+", "+")
	c.until(func() bool { return !c.running() })
	c.shows("breakpoint 1")
	c.command("delete 1")
	c.press("space")
	c.until(func() bool { return !c.running() })
	c.shows("the recording ends here")
}

// A machine that is fast enough keeps to the factor, in spite of late timers. On a slower one, the header has the true factor,
// and slices stay short.
func TestTrueFactor(t *testing.T) {
	for _, c := range []struct {
		speed         prompt.Pace
		machine, want float64 // factors
		header        string
	}{
		{realTime, 1.8, 1, "1x"}, {prompt.Pace{Factor: 0.01}, 700, 0.01, "0.01x"}, {prompt.Pace{Factor: 100}, 700, 100, "100x"},
		{prompt.Pace{Factor: 100}, 1.9, 1.8, "1.8x instead of 100x"}, {realTime, 0.52, 0.49, "0.49x instead of 1x"}, {fullSpeed, 1.9, 1.8, "max, 1.8x"},
	} {
		const late, span = time.Millisecond, 20 * time.Second
		p, virtual, start := playback{speedSetting: settingOf(c.speed)}, time.Duration(0), time.Unix(0, 0)
		for now := start; now.Sub(start) < span; {
			slice := p.slices.next(c.speed.Factor)
			took := time.Duration(float64(slice) / c.machine)
			if virtual += slice; took > 2*sliceWork {
				t.Fatalf("%v: a slice takes %v", c.speed, took)
			}
			now = now.Add(took + p.slices.passed(slice, c.speed.Factor, now, now.Add(took)) + late)
		}
		if got := float64(virtual) / float64(span); math.Abs(got/c.want-1) > 0.02 || p.String() != c.header {
			t.Errorf("%v on a machine for %vx runs at %.3gx, and the header says %q. Expected %vx and %q", c.speed, c.machine, got, &p, c.want, c.header)
		}
	}
}

// Frames are the largest part of the cockpit's work under load.
func TestOneFrameForEachSlice(t *testing.T) {
	c := seven(t, 120, 36)
	c.command("pace 0.1x")
	c.keys("space").screen()
	c.startStats()
	before := len(c.run().View().Commands())
	slices := func() int { return len(c.run().View().Commands()) - before }
	c.until(func() bool { c.frame(); return slices() >= 10 && !c.busy() })
	if stats := c.stats(); !strings.HasPrefix(stats, fmt.Sprintf("views       %d,", slices())) {
		t.Errorf("after %d slices, the statistics are\n%s", slices(), stats)
	}
	c.keys("space")
}

// The frame of a key takes the place of the next slice's, and the screen catches up without another key.
func TestKeyReplacesFrameOfSlice(t *testing.T) {
	c := seven(t, 80, 24)
	c.command("pace 1x")
	afterSlice := func() string {
		from := c.at().Now()
		c.until(func() bool { return c.at().Now() > from && !c.busy() })
		return c.screen()
	}

	c.press("space", "tab")
	ofKey := c.screen()
	if got := afterSlice(); got != ofKey {
		t.Errorf("a second frame follows the key at once:\n%s", got)
	}

	c.clock.elapsed.Add(int64(sliceEvery))
	if afterSlice() == ofKey {
		t.Errorf("the screen stands still:\n%s", ofKey)
	}
}
