package tui

import (
	"errors"
	"strings"
	"testing"

	"raftscope/internal/debugger"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/background"
)

// queueWith returns a queue whose job has started.
func queueWith(t *testing.T, j queuedJob) *jobQueue {
	q := &jobQueue{clock: &fakeClock{}}
	var work background.Owner[requestOrigin]
	q.start(work.Start(t.Context(), background.Rules{}), j, nil)
	return q
}

func TestQueueKeepsOrder(t *testing.T) {
	q := queueWith(t, queuedJob{Command: grammar.Step{N: 99}})
	for n := range queueMax {
		if !q.add(queuedJob{Command: grammar.Step{N: n}}) {
			t.Fatalf("job %d has no room", n)
		}
	}
	if err := q.errBusy(); q.add(queuedJob{}) || !strings.HasPrefix(err.Error(), "step 99 is still running") {
		t.Errorf("a full queue says: %v", err)
	}
	if _, ok := q.next(); ok {
		t.Error("a job overtakes the running one")
	}
	q.busy = false
	for n := range queueMax {
		if j, ok := q.next(); !ok || j.Command != (grammar.Step{N: n}) {
			t.Fatalf("job %d is %v", n, j.Command)
		}
	}
}

// How a command ends decides what the user reads, and whether the rest of its line and the next line run.
func TestOutcomesOfACommand(t *testing.T) {
	t.Parallel()
	src, failure := liveSource(t, "cluster seed=7", "run until leader", "write leader set x 1"), errors.New("no")
	late := debugger.ClusterReport{Err: failure, TimedOut: true}
	for name, test := range map[string]struct {
		line, key string
		report    debugger.ClusterReport
		commands  int
		says      string
	}{
		"success":     {line: "step 2 ; step 3", commands: 3},
		"error":       {line: "step 2 ; step 3", report: debugger.ClusterReport{Err: failure}, commands: 1, says: "no. What you typed meanwhile did not run"},
		"death":       {line: "step 2 ; step 3", report: debugger.ClusterReport{Err: failure, Dead: &debugger.ProcessDeath{Reason: "no"}}, commands: 1, says: "the cluster's process died: no"},
		"interrupted": {line: "step 2 ; step 3", report: debugger.ClusterReport{Interrupted: true}, commands: 1, says: "interrupted"},
		"idle step":   {line: "step ; step 3", report: late, commands: 2, says: "nothing happened for a while, except heartbeats and timers"},
		"late":        {key: "f", report: late, commands: 2, says: "set x 1 does not finish within 0 ms"},
		"idle run":    {key: "space", report: late, commands: 2},
	} {
		cluster := &scripted{first: test.report}
		src.Process = cluster
		c := newCockpit(t, src, 120, 36)
		c.submit(test.line)
		c.press(strings.Fields(test.key)...)
		if c.command("step 4"); cluster.commands != test.commands || c.message() != test.says {
			t.Errorf("%s: %d commands ran, and the message is %q", name, cluster.commands, c.message())
		}
	}
}

func TestBreakpointDropsOnlyLaterLines(t *testing.T) {
	t.Parallel()
	c, g := gatedCockpit(t, "", "run until leader", "break kind:append once")
	c.submit("advance 1s ; heal")
	c.command("crash n1")
	wantDone(t, g, "advance 1s", "heal")
}

// A key that is about a request waits for the whole line that starts it.
func TestKeysWaitForTheirRequest(t *testing.T) {
	t.Parallel()
	c := seven(t, 120, 36)
	work := c.submitWithoutWork("write leader set x 1 ; write leader set y 2")
	c.press("f", "[")
	c.shows("PAST")
	c.press("end")
	c.resume(work).shows("set y 2 is committed", "It took ")
}

// What is typed ahead ends like what is typed slowly: a key means the request before it, even if that is still waiting.
func TestKeysWaitForAQueuedRequest(t *testing.T) {
	t.Parallel()
	for _, running := range []string{"advance 1ms", "write leader set x 1"} {
		c := seven(t, 120, 36)
		work := c.submitWithoutWork(running)
		c.submit("write leader set y 2")
		c.press("f")

		c.resume(work).shows("set y 2 is committed", "It took ")
	}
}

func TestKeysWaitForANewBranch(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 120, 36).types("write leader set x 1 wait")
	work := c.pressWithoutWork("u")
	c.press("B", "w")
	c.hides("No breakpoints")
	c.press("esc") // it does not wait, and drops the keys that do
	c.resume(work).shows("interrupted")
	c.hides("No breakpoints", "branch 2")

	work = c.pressWithoutWork("u")
	c.press("B")
	c.resume(work).shows("No breakpoints", "branch 2")
}

func TestEveryWayToRunStopsAtABreakpoint(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, keys := range [][]string{{"e"}, {"f"}, {"space"}, {":", "continue", "enter"}, {":", "advance 1s", "enter"}} {
		c := seven(t, 120, 36).types("break commit ; write leader set x 1")
		c.keys(keys...).until(func() bool { return !c.running() && !c.busy() })
		c.shows("breakpoint 1 (commit)")
	}
}

func TestWarningLastsAsLongAsItsCommand(t *testing.T) {
	t.Parallel()
	src := liveSource(t, "cluster seed=7", "run until leader")
	c := newCockpit(t, src, 120, 36)
	work := c.submitWithoutWork("advance 1ms")
	src.Pool.SessionOptions().Warn("the sizes need at least 48h")
	c.update(frameMsg{})
	c.shows("the sizes need at least 48h")
	c.resume(work).hides("the sizes need")
}
