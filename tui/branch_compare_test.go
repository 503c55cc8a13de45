package tui

import (
	"strings"
	"testing"
	"time"

	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/tier"
)

func TestWithRepeatsAndCompares(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n2", 120, 36, "run until leader", "client rate=100 set=1", "advance 1500ms", "crash n2", "advance 10ms")
	c.keys("[").command("with leader=n1 seed=5 net=20ms") // the whole run, even from its past
	c.shows("diff of branch 1 and branch 2", "no metrics", `"crash n2" was about the leader`, ":branch 1 ; with seed=5 net=20ms")
	c.hides("grew most")
	c.keys("esc").shows("branch 2 of 2", "seed 5")
	c.keys("|").shows("leader=n1 seed=5 net=20ms")
	c.keys("d").shows("no metrics")
	c.keys("esc", "esc").command("restart n2 ; step")
	c.keys("u").shows("undid restart n2", "branch 3 of 3", "seed 5")
	c.command("with net=1ms") // the empty branch gives way
	c.shows("diff of branch 2 and branch 3")
	c.keys("esc").command("branch 1")
	c.shows("seed 1")
	c.command("branch 2")
	c.command("branch 1 ; with seed=5 net=20ms")
	c.shows("diff of branch 1 and branch 4", "From the start to the end of branch 1", "p99", "grew most")
}

func TestWithRepeatsAFaultFromTheMenu(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n2", 120, 36, "run until leader", "advance 100ms")
	c.keys("x", "c").command("with leader=n1")
	c.hides("no metrics")
	c.keys("esc", "u").shows(`undid "n1 crashes"`)
}

func TestWithRepeatsTheRolesOfAPage(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const text = "cluster leader=n2\n# The leader restarts.\nrun until leader\nrestart leader\nadvance 10ms"
	c := newCockpit(t, lessonSource(t, lesson.Of(mustParse(t, text))), 120, 36)
	c.page()
	c.command("with leader=n1")
	c.hides("no metrics")
	c.keys("esc", "u").shows("undid restart leader")
}

func TestWithCanBeCanceled(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 120, 36)
	work := c.submitWithoutWork("with inflight=3")
	c.elapse(time.Second)
	c.shows("re-executing the run: 0%, esc stops")
	c.press("esc")
	c.resume(work).shows("interrupted")
	c.hides("branch 2")
}

func TestWithRefusesBeforeAnythingRuns(t *testing.T) {
	t.Parallel()
	c := seven(t, 120, 36)
	for line, want := range map[string]string{
		"with":                       "an option",
		"with MaxAppendEntry=4":      "MaxAppendEntries",
		"with MaxAppendEntries=0":    "MaxAppendEntries",
		"with HeartbeatTimeout=10ms": "LeaderLeaseTimeout (500ms) to be at most",
		"with clock=wall":            "wall clock cannot be a branch",
		"with seed=7":                "already has seed=7",
		"cluster MaxAppendEntries=4": "type: with MaxAppendEntries=4",
		"reload MaxAppendEntries=4":  "type: with MaxAppendEntries=4",
	} {
		if c.command(line); !c.complains() || !strings.Contains(c.message(), want) {
			t.Errorf("%s: got %q, want %q", line, c.message(), want)
		}
		c.hides("branch 2", "branch 1 of")
	}
	c.keys(":", "with MaxApp", "tab").shows("with MaxAppendEntries=")
}

func TestReloadNamesAShortenedLease(t *testing.T) {
	t.Parallel()
	c := seven(t, 120, 36)
	c.command("crash n2 ; reload n2 HeartbeatTimeout=100ms")
	c.shows("n2 also gets LeaderLeaseTimeout=100ms")
}
