package tui

import (
	"strings"
	"testing"

	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
)

// countStops returns how many stops have some words.
func countStops(stops []string, words string) (n int) {
	for _, stop := range stops {
		if strings.Contains(stop, words) {
			n++
		}
	}
	return n
}

func TestStepsFollowWhatTheWriteWaitsFor(t *testing.T) {
	const behind = "advance 200ms ; cut n3 ; client rate=200 set=100 ; advance 1300ms ; "
	for name, k := range map[string]struct {
		options, line string
		want          map[string]int // how many stops have these words
	}{
		"catch-up": {"MaxAppendEntries=8", behind + "heal ; crash n2", map[string]int{"n2 is down": 1, "entries 3–10": 2}},
		"spare":    {"MaxAppendEntries=8", behind + "heal", map[string]int{"entries 3–10": 0}},
		"snapshot": {"TrailingLogs=5", behind + "snapshot n1 wait ; heal ; crash n2", map[string]int{"n2 is down": 1, "snapshot": 2}},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowIf(t, name != "catch-up")
			tier.SlowAfterFirst(t)
			follow := func() (_ *cockpit, stops []string) {
				c := liveCockpit(t, "cluster leader=n1 seed=30 "+k.options, 140, 50, "run until leader")
				c.command(k.line + " ; set mine 1")
				c.isFine()
				return c, c.stepUntilSettled()
			}

			live, stops := follow()
			t.Log(strings.Join(stops, "\n"))
			for words, want := range k.want {
				if got := countStops(stops, words); got != want {
					t.Errorf("%d stops say %q, want %d", got, words, want)
				}
			}
			live.retracesWrite(stops)

			file := live.record()
			windowtest.Tiny(t, tinyWindow)
			c := newCockpit(t, openedSource(t, runtest.Replayed, file), 140, 50)
			c.command("goto end ; view tree ; root " + live.subject().Name())
			c.retracesWrite(stops)
			if _, inWindows := follow(); strings.Join(inWindows, "\n") != strings.Join(stops, "\n") {
				t.Errorf("in windows, the stops are\n%s", strings.Join(inWindows, "\n"))
			}
		})
	}
}

func TestALoopOfSnapshotsIsFewSteps(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1 seed=10 TrailingLogs=0", 140, 50, "run until leader")
	c.command("write n1 set a 1 wait ; advance 200ms ; snapshot all ; advance 100ms ; write n1 set x 1 ; advance 3ms")
	c.command("truncate exec@2 wait=off")

	var stops []string
	for began := c.at().Now(); c.at().Now()-began < 3e9 && len(stops) < 25; {
		stops = append(stops, c.keys("s").followedStop())
	}
	t.Log(strings.Join(stops, "\n"))
	if len(stops) == 25 || countStops(stops, "snapshot") == 0 {
		t.Error("the steps repeat the loop, or miss the snapshot")
	}
}

func TestStepsOfATruncationShowTheRetry(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1 seed=6", 170, 50, "run until leader")
	c.command("advance 400ms ; write n1 set v 1 retry ; advance 3ms")
	c.keys("X", "enter")

	var stops []string
	for range 15 {
		stops = append(stops, c.keys("s").followedStop())
		c.hides("  set v 1 is lost")
		if strings.Contains(stops[len(stops)-1], "retries on n3") {
			c.hides("stored entry 3")
			c.shows("n1 cut off")
		}
	}
	t.Log(strings.Join(stops, "\n"))
	for _, words := range []string{"retries on n3", "is told ok", "attempt 1 of set v 1 is lost"} {
		if countStops(stops, words) != 1 {
			t.Errorf("not one step says %q", words)
		}
	}
}

func TestAnOpenAttemptIsLostAlone(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1 seed=3", 140, 50, "run until leader")
	c.command("advance 200ms ; freeze n1 for=4s ; write n1 set x 1 retry")
	c.command("advance 3500ms")
	c.shows("set x 1 can still be lost.")
	c.shows("Attempt 1 is lost.")
	c.matches(`attempt 1 .*× lost`)
}
