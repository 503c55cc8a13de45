//go:build slow

package tui

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/rules"
)

// stallsOnItsDisk holds the leader's disk write, and lets time pass. f would keep the clock.
func (c *cockpit) stallsOnItsDisk() *cockpit {
	return c.keys("w", "enter", "s", "H").types("advance 30s")
}

func TestAHeldDiskIsAStall(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).stallsOnItsDisk()
	c.says("n2 has been stalled for 30.0 s, because you hold its disk.")
	c.types("advance 10s").says("n2 has been stalled for 40.0 s")
	if got := c.at().CountBroken(rules.WriteCommits); got != 1 {
		t.Errorf("scripts see %d violations, want 1", got)
	}
}

func TestNoHoldIsCalledABrokenInvariant(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, hold := range []string{
		"hold append n2", "hold append n2 count=1", "hold append all", "hold append n1 ; hold append n3", "hold fsm n2",
		"hold append-rpc n2>all", "freeze n2", "freeze n2 fully", "freeze n1 ; freeze n3", "delay append n2 by=40s",
	} {
		t.Run(hold, func(t *testing.T) {
			c := plain(t)
			for _, line := range []string{hold + " ; write n2 set x 1 ; advance 25s", "note later", "client rate=5 ; advance 2s"} {
				c.types(line).isFine()
				for _, key := range []string{"2", "3", "4", "5", "1", "O", "esc", "E", "E", "end"} {
					c.keys(key).hides("broken")
				}
			}
		})
	}
}

func TestAStallHidesNoViolation(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).stallsOnItsDisk()
	c.types("release all ; advance 1s ; stop n1 ; forge n1 terms=1,2,2 ; start n1 ; advance 1s").keys("O").says("An invariant is broken")
}

func TestAStallHidesNoVerdict(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster", 80, 24, "run until leader", "advance 200ms").stallsOnItsDisk()
	c.says("set x 1 can still be lost.")
	c.says("because you hold its disk.")

	c.keys("H", "f", "X", "enter", "f").says("set x 1 is lost.")
	c.hides("stalled")
	c.keys("2").hides("stalled")
}

func TestTheOutcomeListsAStallOnce(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).stallsOnItsDisk().keys("H", "f", "X", "enter", "f", "O")
	if got := strings.Count(c.screen(), "✗ n2 stalled"); got != 1 {
		t.Errorf("the stall has %d rows, want 1:\n%s", got, c.screen())
	}

	c.keys("l").says("no later problem")
	c.keys("h").hides("no later problem")
	c.keys("h").says("no earlier problem")
}
