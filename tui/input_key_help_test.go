package tui

import (
	"slices"
	"strings"
	"testing"

	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

func TestFirstPageOfHelp(t *testing.T) {
	if len(mainKeys.Bindings) != 12 {
		t.Errorf("%d main keys, expected 12", len(mainKeys.Bindings))
	}
	c := settled(t).keys("?")
	for _, b := range slices.Concat(mainKeys.Bindings, mouseActions.Bindings) {
		c.shows(b.Help)
	}
	c.hides("suspend raftscope")
	c.keys("tab").shows("follow a write", "hold the selected", "undo the last command")
	c.keys("end").hides("present to a class", "show the names to type")
	c.keys("shift+tab", "shift+tab").shows("present to a class", "show the names to type")
	settled(t).keys(":", "help keys", "enter").shows("follow a write")
}

// In each mode, the first page fits 80x24, and only has keys that work.
func TestFirstPageOfHelpFits(t *testing.T) {
	onWall := actKeys.only(func(k *keyBinding) bool { return k.notOnWall == nil })
	for _, c := range []struct {
		maps     []keys.Map
		has, not string
	}{
		{[]keys.Map{timeKeys.doc(), actKeys.doc()}, "X", "u"},
		{[]keys.Map{bugKeys.doc(), timeKeys.doc(), actKeys.doc()}, "!", "X"},
		{[]keys.Map{joinedKeys.doc(), timeKeys.doc()}, "c", "w"},
		{[]keys.Map{storyKeys, timeKeys.doc()}, "tab", "x"},
		{[]keys.Map{wallKeys, onWall.doc(), timeKeys.doc()}, "X", "u"},
	} {
		maps := append(c.maps, pane.Motion, lookKeys.doc())
		screen := grid.New(80, 24)
		dialog.NewHelp("", nil, maps, firstKeys(maps), mouseActions).Draw(screen.All())
		text := screen.Plain()
		if strings.Contains(text, "more ─") || !strings.Contains(text, "wheel") ||
			!strings.Contains(text, "\n   "+c.has+"  ") || strings.Contains(text, "\n   "+c.not+"  ") {
			t.Errorf("%s: expected all on one page, with %s and without %s:\n%s", maps[0].Name, c.has, c.not, text)
		}
	}
}

// A search turns to a page that has a match.
func TestHelpSearchesAllPages(t *testing.T) {
	settled(t).keys("?", "/", "mouse").shows("double click", "4 found")
	settled(t).keys("W", "/", "mouse").shows("double click", "4 found")
	settled(t).keys("?", "/", "suspend").shows("ctrl+z")
}
