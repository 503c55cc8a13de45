//go:build unix

package tui

import (
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
)

// TestViewsDocs compares the screens that the manual explains with what the cockpit shows. It presses the keys that the
// pages name. TestDocsGenerated in internal/cli copies the screens into the pages.
func TestViewsDocs(t *testing.T) {
	tier.Slow(t)
	start := func() *cockpit {
		return liveCockpit(t, "cluster seed=1", widthUsual, 36, "run until leader", "advance 200ms") // as raftscope starts
	}
	same := func(name string, c *cockpit) {
		c.settle()
		golden.Same(t, "testdata/screens/manual-"+name+".txt", c.screen())
	}

	c := start().keys("w", "enter", "f")
	same("messages", c.keys("3"))
	same("events", c.keys("5"))

	c = start().lookIntoRaft().keys("w", "enter", "s", "s", "s", "s", "X", "enter", "f", "[", "[")
	same("logs", c.keys("2"))
	same("time", c.keys("4"))
	same("source", c.keys("6"))

	c = start()
	c.command("kill leader")
	same("election", c.keys("f"))
	for _, line := range []string{"kill leader", "advance 10s"} {
		c.command(line)
	}
	same("no-winner", c)
}
