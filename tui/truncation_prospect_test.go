package tui

import (
	"strings"
	"testing"
)

// Stepping through a truncation passes the moment at which the new leader's entry is safe, but not committed.
func TestWriteCannotTakeEffectBeforeItIsLost(t *testing.T) {
	const stepsMax = 20
	c := seven(t, 120, 36)
	c.keys("w", "enter", "s", "s", "X", "enter")

	for _, verdict := range []string{"set x 1 can still be lost, or take effect", "set x 1 can no longer take effect", "set x 1 is lost"} {
		for i := 0; i < stepsMax && !strings.Contains(c.screen(), verdict); i++ {
			c.keys("s")
		}
		c.shows(verdict)
	}
}
