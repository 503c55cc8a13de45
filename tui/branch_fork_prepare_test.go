//go:build slow

package tui

import (
	"context"
	"testing"

	"raftscope/internal/debugger"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
)

func (c *cockpit) wantPrepared(want bool, after string) {
	c.t.Helper()
	if at := c.prepared(); (at != replay.View{}) != want || want && at != c.at() {
		c.t.Errorf("after %q, it prepares event %d of %d, want that: %v", after, at.Events(), c.at().Events(), want)
	}
}

// typeAndClose types a line at the prompt. It must be prepared from a number of characters on, and no longer after esc.
func (c *cockpit) typeAndClose(line string, actsFrom int) {
	c.t.Helper()
	c.keys(":").wantPrepared(false, ":")
	for i, r := range line {
		key := string(r)
		if r == ' ' {
			key = "space"
		}
		c.keys(key).wantPrepared(i+1 >= actsFrom, line[:i+1])
	}
	c.keys("esc").wantPrepared(false, line+" and esc")
}

func TestRecordingIsOnlyPreparedForWhatActs(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for name, run := range map[string]*replay.Timeline{"short": slowRun(t), "long": inWindows(t, slowRun(t))} {
		t.Run(name, func(t *testing.T) {
			c := newCockpit(t, withPool(t, debugger.PoolOptions{}, runSource(run)), 120, 36)
			c.command("goto 15s")
			c.wantPrepared(false, "goto")
			c.keys("s", "s").wantPrepared(false, "steps")

			for _, line := range []string{"goto 3s", "zoom 2", "filter n1", "find x", "print data", "advance 1s", "break leader", "note x", "cluster x"} {
				c.typeAndClose(line, len(line)+1)
			}
			c.typeAndClose("set a 1", len("set "))
			c.typeAndClose("crash n1", len("crash "))

			for _, key := range []string{"x", "X"} {
				c.keys(key).wantPrepared(true, key)
				c.keys("esc").wantPrepared(false, key+" and esc")
			}
		})
	}
}

func TestRecordingThatNeedsConsentIsNotPrepared(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	src, refuse := failingBranches(t, runSource(slowRun(t)))
	c := newCockpit(t, src, 120, 36)
	c.command("goto 15s")
	refuse(context.Canceled)
	c.typeAndClose("set a 1", len("set a 1")+1)
}
