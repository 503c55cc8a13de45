package tui

import (
	"strings"
	"testing"

	"raftscope/engine/truncation"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

func TestInterruptedTruncation(t *testing.T) {
	t.Parallel()
	for i, cluster := range []string{"disk-mode=pipelined", "nodes=3", "nodes=9", "nodes=9 disk-mode=pipelined"} {
		failure := "input/output error"
		if strings.HasPrefix(cluster, "nodes=9") { // the headline has no room for that sentence, so the table must tell
			failure = "✗ I/O error"
		}

		for _, k := range []struct{ key, says, row, remedy string }{
			{"H", "n1's truncation is held. To continue, type: release all", "appends new entries", "H"},
			{"f", failure, "removes entry 3", ""},
			{"<", "n1 still has the entry", "no effect", "x r"},
			{"a", "n1 crashed after the truncation, and has stored no new entry yet", "took effect", "x r"},
		} {
			t.Run(cluster+" "+k.key, func(t *testing.T) {
				tier.SlowIf(t, i > 0)
				tier.SlowAfterFirst(t)
				c := liveCockpit(t, "cluster leader=n1 "+cluster, 80, 24, "run until leader", "advance 200ms")
				c.keys("x", "%", k.key, "w", "enter", "s", "s", "X", "enter")
				injected := c.at().Events()

				c.keys("f").showsInterruption(k.says, k.row)
				stopped := c.at().Now()
				if count := c.at().Count(catalog.Truncate, catalog.Done); count != 0 {
					t.Fatalf("f passes the fault:\n%s", c.screen())
				}

				c.keys(strings.Fields(k.remedy)...).keys("f").hasLostItsWrite()
				if p := c.truncation(); p.Stage != truncation.Ended || p.Hindrance != nil {
					t.Errorf("f does not reach the end:\n%s", c.screen())
				}

				recorded := newCockpit(t, runSource(c.run()), 80, 24)
				recorded.command("goto end ; root exec@1")
				recorded.jump(injected)
				recorded.keys("f").showsInterruption(k.says, k.row)
				if now := recorded.at().Now(); now != stopped {
					t.Errorf("the replay stops at %v, want %v", now, stopped)
				}
			})
		}
	}
}

// showsInterruption scrolls through the tree, because nine nodes leave it only two rows.
func (c *cockpit) showsInterruption(sentence, row string) {
	c.t.Helper()
	c.says(sentence)
	if len(c.at().Roster()) == 9 {
		c.keys("G")
		defer c.keys("g")
	}
	c.shows(row)
}

func TestMenuOfTruncationsInterruptsAnyNode(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 80, 24, "run until leader", "advance 200ms")
	c.keys("X", "G", "enter", "space", "tab", "space").shows("hold truncate n1 n2 count=1")
}

func TestFailedTruncationHasItsOwnError(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1 disk-mode=pipelined", 200, 60, "run until leader", "advance 200ms")
	c.keys("x", "%", "f", "w", "enter", "s", "s", "X", "enter", "f")
	c.says("failed to truncate its entry 3 (input/output error)")
}
