package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/tier"
)

// The end of a truncation moves the cursor, so a key that is typed ahead is meant for the removal.
func TestKeysWaitForTheEndOfATruncation(t *testing.T) {
	t.Parallel()
	for _, k := range []struct{ name, before, typed string }{
		{"f", "w enter f X 3", "f enter"},
		{"f after steps", "w enter f X 3", "s s s f enter"},
		{"f without a subject", "X 3", "f enter p"},
		{"command", ": truncate", "enter enter"},
	} {
		t.Run(k.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			before, typed := strings.Fields(k.before), strings.Fields(k.typed)
			slowly := seven(t, 80, 24).keys(before...).keys(typed...)
			slowly.says("removed its entr")

			ahead := seven(t, 80, 24).keys(before...)
			ahead.press(typed...)
			ahead.settle()
			if got, want := ahead.screen(), slowly.screen(); got != want {
				t.Errorf("typed ahead:\n%s\ntyped slowly:\n%s", got, want)
			}
		})
	}
}

func TestUserWatchesATruncationUnderLoad(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 80, 24).types("client rate=20 ; advance 200ms ; truncate wait=off")
	work := tea.Batch(c.pressWithoutWork("f"), c.pressWithoutWork("B"))
	c.shows("No breakpoints")
	c.resume(work)
}
