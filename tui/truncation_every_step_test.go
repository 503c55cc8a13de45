package tui

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func (c *cockpit) hasTruncated(write sm.ID) {
	c.t.Helper()
	c.command(fmt.Sprintf("expect fate exec#%d truncated", write))
	if c.complains() {
		c.t.Errorf("%s:\n%s", c.message(), c.screen())
	}
}

func TestLoseTheWriteAtEveryStep(t *testing.T) {
	t.Parallel()
	for steps := range 14 {
		t.Run(fmt.Sprint(steps), func(t *testing.T) {
			tier.SlowIf(t, steps != 2)
			tier.SlowAfterFirst(t)
			c := liveCockpit(t, "cluster seed=7", 80, 24, "run until leader", "advance 100ms").keys("w", "enter", strings.Repeat("s", steps))
			write, before := c.subject().ID(), c.run().Events()
			isSafe := strings.Contains(c.screen(), "✓ safe") || strings.Contains(c.screen(), "It was safe at")

			c.keys("X").shows("this write", "set x 1", "new entries on…")
			if offersFork := strings.Contains(c.screen(), "too late"); offersFork != isSafe {
				t.Errorf("the write is safe: %t\n%s", isSafe, c.screen())
			}

			c.keys("enter").stepThrough().shows("set x 1 is lost.", "removes entry 3")
			c.hasTruncated(write)
			if writes := len(c.at().ByKind(catalog.Exec)); writes != 1 {
				t.Errorf("there are %d writes", writes)
			}

			c.keys("u").shows("undid truncate", "set x 1")
			if !isSafe && c.run().Events() != before {
				t.Errorf("u leads to event %d, want %d", c.run().Events(), before)
			}
		})
	}
}

func TestLoseAnOldWriteAtItsLastStep(t *testing.T) {
	for _, kind := range []runtest.Kind{runtest.Replayed, runtest.Live, runtest.Resumed} {
		t.Run(string(kind), func(t *testing.T) {
			tier.SlowIf(t, kind != runtest.Replayed)
			tier.SlowAfterFirst(t)
			runtest.Compare(t, func(s *runtest.Session) {
				c := newCockpit(s.T, sourceOf(s.T, kind, nil, 1), 120, 36)
				c.command("goto end ; root exec@3")
				write := c.subject().ID()

				c.keys("X").shows("too late", "Forks at the last step at which a partition is enough")
				c.keys("enter").shows("branch 2")
				fork := c.scene().Fork.Events()
				c.keys("f").hasTruncated(write)
				s.Sees(c.investigation())

				c.command("branch 1")
				c.jump(fork)
				c.shows("○ safe")
				if holders, _ := facts.AccountOf(c.at(), c.at().Outcome(c.subject().Machine).Entry).Holders(); len(holders) != 1 {
					s.T.Errorf("%v have stored it, want only the leader", holders)
				}
			})
		})
	}
}

func TestTwoOfFourCopiesAreSafe(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=4 leader=n1", 120, 36, "run until leader", "advance 100ms", "cut n1 n2 | n3 n4")
	c.command("set x 1 ; advance 20ms")

	if !regexp.MustCompile(`(?s)is safe, but not committed yet.*✓ sent ── ✓ safe ── ○ 3 copies`).MatchString(c.screen()) {
		t.Errorf("it is not safe before its majority:\n%s", c.screen())
	}
	if fate := c.at().Outcome(c.subject().Machine).Fate; fate != replay.FateUndecided {
		t.Errorf("the entry is %s", fate)
	}
}
