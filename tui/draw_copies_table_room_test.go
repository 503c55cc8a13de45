//go:build slow

package tui

import (
	"regexp"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/tier"
)

// The lost write differs at one entry. Much later, a node that is down has another conflict.
func TestEqualEntriesNeverDisplaceTheTableOfCopies(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 120, 36, "run until leader")
	c.command("set a 1 wait ; cut n1 | n2 n3 ; write n1 set x 1")
	write := c.subject().Name()
	c.command("run until leader n2 or leader n3 ; heal ; advance 3s ; write leader set b 2 x25 wait ; advance 1s")
	c.command("cut leader ; write leader set y 1 ; advance 100ms ; crash leader ; heal")
	c.command("run until leader ; set c 3 wait ; advance 1s ; root " + write)

	hasTable := regexp.MustCompile(`x=1 (arrived|stored|so far)`)
	for w := 60; w <= 260; w += 5 {
		c.tell(tea.WindowSizeMsg{Width: w, Height: 40})
		if !hasTable.MatchString(c.screen()) {
			t.Fatalf("%d columns have no table of copies:\n%s", w, c.screen())
		}
	}
}
