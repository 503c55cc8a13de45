package tui

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay"
)

func TestCommittedWriteStaysUntilItIsApplied(t *testing.T) {
	tier.Slow(t)
	for _, key := range []string{"f", "s"} {
		c := seven(t, 80, 24).keys("w", "enter")
		write := c.subject().Machine
		for c.at().Outcome(write).Fate != replay.FateCommitted {
			c.keys("s")
		}
		c.command("crash leader")

		c.keys(key)
		if c.subject().Machine != write {
			t.Errorf("%s has left the write:\n%s", key, c.screen())
		}
		if fate := c.at().Outcome(write).Fate; key == "f" && fate != replay.FateApplied {
			t.Errorf("after f, the write is %s", fate)
		}
	}
}

func TestBackspaceReturnsFromAReplacement(t *testing.T) {
	for name, keys := range map[string]string{
		"an election":     ":crash leader,:advance 5s",
		"two elections":   ":crash leader for=4s,:advance 6s,:crash leader,:advance 5s,backspace",
		"e":               ":crash leader,e",
		"a stall":         ":crash majority,:advance 8s",
		"a snapshot":      ":snapshot leader",
		"a hit":           ":break kind:append-follower,:advance 1s",
		"in another view": "3,:crash leader,:advance 5s,backspace",
		"after a return":  ":snapshot leader,[,]",
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			t.Parallel()
			c := seven(t, 80, 24).keys("w", "enter", "f")
			write := c.subject().ID()
			replaced := c.walks(strings.Split(keys, ",")...).whereabouts()
			if replaced.subject == write {
				t.Fatalf("nothing has replaced the write:\n%s", c.screen())
			}

			if got := c.keys("backspace").whereabouts(); got.subject != write || got.page != pageTree || got.now != replaced.now {
				t.Fatalf("backspace leads to %+v:\n%s", got, c.screen())
			}
			for range 2 {
				if got := c.keys("backspace").whereabouts(); got.page != pageLists {
					t.Fatalf("from the write, backspace leads to %+v", got)
				}
			}
		})
	}
}

func TestBackspaceReturnsFromTheNextWrite(t *testing.T) {
	c := seven(t, 80, 24).keys("w", "enter", "f", "w", "enter", "f")
	c.keys("backspace").shows("set x 1 is committed")
	c.keys("backspace").isOnPage(pageLists)
}
