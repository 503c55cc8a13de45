package tui

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// loadedCockpit has just sent a write, after a line that starts the load.
func loadedCockpit(t testing.TB, cluster, load string) *cockpit {
	c := liveCockpit(t, "cluster leader=n1 "+cluster, 140, 50, "run until leader")
	c.command(load + " ; advance 300ms ; set mine 1")
	c.isFine()
	return c
}

// stepsToAnswer presses a key until the subject has its answer. Each step must tell something, and announce the next one.
func (c *cockpit) stepsToAnswer(key string) (steps int) {
	c.t.Helper()
	for write := c.subject().ID(); c.at().Machine(write).Open(); steps++ {
		_, _, next := c.band()
		now, _, _ := c.keys(key).band()
		c.t.Logf("next: %s\n now: %s", next, now)
		if next == "" || now == "" || now == "Nothing new." || steps > 100 {
			c.t.Fatalf("step %d was announced as %q:\n%s", steps+1, next, c.screen())
		}
	}
	return steps
}

func TestLoadAddsFewSteps(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	idle := loadedCockpit(t, "seed=7", "advance 1ms").stepsToAnswer("s")
	for _, load := range []string{"load 200", "load 2000", "load 200 ; delay disk leader 30ms"} {
		steps := loadedCockpit(t, "seed=7", load).stepsToAnswer("s")
		t.Logf("%s: %d steps, and %d without load", load, steps, idle)
		if 2*steps > 3*idle {
			t.Error("these are too many")
		}
	}
}

var entriesInText = regexp.MustCompile(`[Ee]ntr(?:y|ies) (\d+)(?:–(\d+))?`)

// namesEntry reports whether a sentence has an index, alone or in a range.
func namesEntry(text string, index uint64) bool {
	return slices.ContainsFunc(entriesInText.FindAllStringSubmatch(text, -1), func(found []string) bool {
		var first, last uint64
		fmt.Sscan(found[1]+" "+found[2], &first, &last)
		return first <= index && index <= max(first, last)
	})
}

func TestNowIsAboutTheWriteInABatch(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := loadedCockpit(t, "seed=7", "load 2000")
	for c.subject().Open() {
		c.shows("steps stay on set mine 1. For all steps, press backspace")
		now, _, _ := c.keys("s").band()

		entry := c.at().Outcome(c.subject().Machine).Entry
		isAboutIt := strings.Contains(now, "mine") || entry != nil && namesEntry(now, facts.IndexOf(entry))
		if !isAboutIt || strings.Contains(now, "c1-") || strings.Contains(now, " as entries") {
			t.Errorf("a step says: %s", now)
		}
	}
	c.hides("steps stay on")
}

func TestConfirmationsCountTheWritesOwnEntry(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := loadedCockpit(t, "seed=1 nodes=7", "load 2000")
	told := strings.Join(c.stepUntilSettled(), "\n")
	own := fmt.Sprint(" have entry ", facts.IndexOf(c.at().Outcome(c.subject().Machine).Entry))
	if n := strings.Count(told, own); n == 0 || n != strings.Count(told, " have entry ") {
		t.Errorf("not all counts say%s:\n%s", own, told)
	}
}

func TestStepsTellTheErrorAndTheLoss(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 120, 36, "run until leader")
	c.command("load 100 ; advance 300ms ; set mine 1 ; cut n1 for=4s")
	for c.subject().Open() {
		c.keys("s")
	}
	c.says(`the client of set mine 1 is told "leadership lost`)
	for c.at().Outcome(c.subject().Machine).Fate == replay.FateUndecided {
		c.keys("s")
	}
	c.matches(`now +Entry \d+ of term 2 is lost; n\d .*commit`)
}

func TestAStepOfAHeldWriteEnds(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := loadedCockpit(t, "seed=7", "load 200 ; advance 100ms ; hold append n1")
	now, _, _ := c.keys("s", "s").band()
	if waited := c.at().Now() - c.subject().Born(); waited/100e6 != 5 || !regexp.MustCompile(`is waiting for n1's .*writing entr`).MatchString(now) {
		t.Errorf("after %d ns, it says: %s", waited, now)
	}
}

func TestBackspaceBringsAllStepsBack(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := loadedCockpit(t, "seed=7", "load 2000").keys("backspace")
	c.hides("steps stay on")
	for range 10 {
		before := c.at().Events()
		now, _, _ := c.keys("s").band()
		if next, _ := c.run().NextVisible(before, 1); next != c.at().Events() || now == "" {
			t.Fatalf("a step from event %d does not tell the instant up to %d:\n%s", before, next, c.screen())
		}
	}
}

func TestNoStepJumpsOverABreakpoint(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const breakpoint = "break kind:exec type:born"
	for _, key := range []string{"s", "]", "["} {
		c := loadedCockpit(t, "seed=7", "load 200 ; hold append n1").keys("s")
		want := c.at().Calls() + 1
		switch key {
		case "]":
			c.keys("s", "[")
		case "[":
			c.keys("s")
			want = c.run().AtTime(c.at().Now() - 1).Calls()
		}

		c.command(breakpoint)
		c.keys(key)
		if hit := c.at().LastExec(); c.at().Calls() != want || hit.Born() != c.at().Now() || !strings.Contains(c.message(), "breakpoint") {
			t.Errorf("%s does not stop at the birth of write %d:\n%s", key, want, c.screen())
		}
	}
}

func TestStepsBackReturnToAnEarlierWrite(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := loadedCockpit(t, "seed=7", "load 2000")
	began := c.at().Now()
	c.keys("s", "s", "s").command("set other 2")
	c.keys("s", "[", "[", "[", "[", "[")
	if c.at().Now() != began || c.subject().Label() != "set mine 1" {
		t.Errorf("it is not back at the first request:\n%s", c.screen())
	}
}

// followedCases have a load, and a fault that follows the write. With ofClient, the steps follow a later write of the load.
var followedCases = []struct {
	cluster, load, fault string
	ofClient             bool
}{
	{"", "load 100", "cut n1 for=3s", false},
	{"", "load 2000", "advance 1us", false},
	{"nodes=7", "load 200", "delay disk n2 20ms", false},
	{"", "client rate=50 set=1 retry=on", "crash n1 for=2s ; advance 100ms", true},
	{"", "client rate=50 set=1 retry=on", "cut n1 for=2s ; advance 100ms", true},
	{"fsm-batch=on", "load 500", "hold fsm n1 for=700ms", false},
	{"nodes=5", "load 100", "advance 4ms ; crash n1", false},
	{"", "load 100 ; disk all nosync flush=1s", "cut n1 for=700ms", false},
	{"", "load 100 ; disk all nosync", "advance 3ms ; crash n1 power for=300ms", false},
	{"SnapshotInterval=300ms SnapshotThreshold=10 TrailingLogs=5", "load 100", "cut n1 for=4s", false},
	{"", "load 100", "fail append n2 count=2 ; drop append-rpc n1>n3 count=2", false},
	{"", "load 100", "freeze n2 for=400ms ; remove n3 ; client stop", false},
}

// rowsOf returns the tree of a write with its fate, without anything that only time changes. Of a resent request, it only has what
// must not be skipped: a new reason for a failure, and all that has succeeded.
func rowsOf(v replay.View, write sm.ID) string {
	walk := replay.TreeWalk{Place: func(int, replay.MachineView, int) replay.Placement { return replay.PlaceRow }}
	walk.Walk(v.Machine(write))
	text := v.Outcome(v.Machine(write).Machine).Fate
	since := v.Machine(write).BornEvent()
	for _, r := range walk.Rows {
		m := v.Machine(r.ID())
		hasFailed := facts.IsReplication(m) && m.Failed()
		switch {
		case hasFailed && facts.EndsAlike(v, m, since):
			if !facts.IsResent(v, m, since) { // its last step showed it in flight
				text += fmt.Sprintln(r.Name(), m.Kind().StateName(m.StateBefore()), true, false)
			}
		case hasFailed, hasSucceeded(m), !facts.IsPartOfResent(v, m, since):
			text += fmt.Sprintln(r.Name(), r.StateName(), r.Open(), r.IsHeld())
		}
	}
	return text
}

func hasSucceeded(m replay.MachineView) bool {
	return facts.IsIn(m, catalog.Done) || facts.IsKind(m, catalog.Entry) && m.State() != catalog.EntryCreated && !m.Failed()
}

// skipsNoChange checks that the tree of a write stays the same from a position until the newest step.
func (c *cockpit) skipsNoChange(write sm.ID, from int) {
	c.t.Helper()
	began, _ := narrate.StepBounds(c.run(), c.at().Events()-1)
	before := c.run().At(began)
	if was, is := rowsOf(c.run().At(from), write), rowsOf(before, write); before.Events() > from && was != is {
		c.t.Errorf("a step has skipped a change between events %d and %d:\n%s\nbecame\n%s", from, before.Events(), was, is)
	}
}

// followedStop is what a stop must show, however the user got there.
func (c *cockpit) followedStop() string {
	now, _, _ := c.band()
	return fmt.Sprintf("event %d at %d: %s", c.at().Events(), c.at().Now(), now)
}

// retracesWrite goes from the last stop to the first, and forward again.
func (c *cockpit) retracesWrite(stops []string) {
	c.t.Helper()
	press := func(key, want string) {
		c.t.Helper()
		if got := c.keys(key).followedStop(); got != want {
			c.t.Fatalf("%s leads to %s\nwant %s", key, got, want)
		}
	}
	for _, want := range slices.Backward(stops[:len(stops)-1]) {
		press("[", want)
	}
	for i, want := range stops[1:] {
		press([]string{"]", "s"}[i%2], want)
	}
}

func TestStepsStayOnAWrite(t *testing.T) {
	const seeds = 4
	for i := range seeds * len(followedCases) {
		k := followedCases[i%len(followedCases)]
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			tier.QuickIf(t, i < len(followedCases))
			tier.SlowIf(t, i > 0)
			tier.SlowAfterFirst(t)
			t.Log(k)
			follow := func() (_ *cockpit, stops []string) {
				c := loadedCockpit(t, fmt.Sprint("seed=", i, " ", k.cluster), k.load+" ; advance 1s")
				c.command(k.fault)
				c.isFine()
				if k.ofClient {
					c.command("root " + facts.FirstAttempt(c.at(), c.at().LastExec().Machine).Name())
				}
				return c, c.stepUntilSettled()
			}

			live, stops := follow()
			t.Log(strings.Join(stops, "\n"))
			live.retracesWrite(stops)

			file := live.record()
			replays := func() {
				c := newCockpit(t, openedSource(t, runtest.Replayed, file), 140, 50)
				c.command("goto end ; view tree ; root " + live.subject().Name())
				c.retracesWrite(stops)
			}
			replays()

			windowtest.Tiny(t, tinyWindow)
			replays()
			if _, inWindows := follow(); !slices.Equal(inWindows, stops) {
				t.Errorf("in windows, the stops are\n%s", strings.Join(inWindows, "\n"))
			}
		})
	}
}

func (c *cockpit) stepUntilSettled() (stops []string) {
	write := c.subject().ID()
	for !facts.IsSettled(c.at(), c.at().Machine(write).Machine) && len(stops) < 60 {
		from := c.at().Events()
		stops = append(stops, c.keys("s").followedStop())
		if !window.RunOf(c.run()).Long() {
			c.skipsNoChange(write, from)
		}
	}
	return stops
}

func TestPlayingAWriteTakesItsSteps(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := loadedCockpit(t, "seed=7", "load 2000")
	want := c.stepUntilSettled()
	c.command("advance 100ms")

	var got []string
	for c.press("R"); c.running(); c.one() {
		got = append(got, c.followedStop())
	}
	if got = slices.Compact(got); !slices.Equal(got, want) {
		t.Errorf("R pauses at\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// BenchmarkStepUnderLoad measures a press of s with its frame, at 2,000 writes a second. The cockpit and the cluster take turns,
// so that is about the CPU time of both.
func BenchmarkStepUnderLoad(b *testing.B) {
	c := loadedCockpit(b, "seed=7", "load 2000")
	var took []time.Duration
	for b.Loop() {
		if !c.subject().Open() {
			c.command("set mine 1")
		}
		began := time.Now()
		c.keys("s").frame()
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	b.ReportMetric(float64(took[len(took)/2])/1e6, "ms/step-p50")
}
