package tui

import (
	"context"
	"strings"
	"testing"
	"time"

	"raftscope/internal/grammar"
	"raftscope/replay"
)

func TestWithRepeatsAndCompares(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n2", 120, 36, "run until leader", "client rate=100 set=1", "advance 500ms", "crash n2", "advance 10ms")
	c.keys("[").command("with leader=n1 seed=5 net=20ms") // the whole run, even from its past
	c.shows("diff of branch 1 and branch 2", "In branch 2, 1 command no longer fits", `"crash n2" was about the leader, but here n1 leads`, "p99", "grew most")
	c.keys("esc").shows("branch 2 of 2", "seed 5")
	c.keys("|").shows("leader=n1 seed=5 net=20ms")
	c.keys("d").shows("no longer fits", "p99")
	c.keys("esc", "esc").command("restart n2 ; step")
	c.keys("u").shows("undid restart n2", "branch 3 of 3", "seed 5")
	c.command("with net=1ms") // the empty branch gives way
	c.shows("diff of branch 2 and branch 3")
	c.keys("esc").command("branch 1")
	c.shows("seed 1")
}

func TestWithCanBeCanceled(t *testing.T) {
	t.Parallel()
	c := seven(t, 120, 36)
	c.m.branches.brancher = endlessRepeat{}
	c.begin(c.m.line("with inflight=3"))
	c.elapse(time.Second)
	c.shows("repeating the run: 40%, esc stops")
	c.keys("esc").shows("interrupted")
	c.hides("branch 2")
}

// endlessRepeat repeats a run until the user stops it.
type endlessRepeat struct{ brancher }

func (endlessRepeat) Repeat(ctx context.Context, _ replay.View, _ grammar.Cluster, _ int) (Repeated, error) {
	<-ctx.Done()
	return Repeated{}, ctx.Err()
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
		if c.command(line); !c.m.message.bad || !strings.Contains(c.m.message.text, want) || len(c.m.branches.all) != 1 {
			t.Errorf("%s: got %q and %d branches, want %q", line, c.m.message.text, len(c.m.branches.all), want)
		}
	}
	c.keys(":", "with MaxApp", "tab").shows("with MaxAppendEntries=")
}
