package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/tier"
)

// The first hit is on the screen while you type. esc goes back, and enter stays there.
func TestSearch(t *testing.T) {
	tier.Slow(t)
	c := replayCockpit(t, "internal/pane/testdata/truncation.rsc", 120, 36)
	c.command("goto event 300")
	before, selected := c.at().Events(), c.scene().Selected
	c.keys("/")
	for _, test := range []struct{ typed, shown string }{
		{"set", "/ set"},
		{" b", "1 of 6  command: write n3 set b 2"},
		{"x", `No write, message or event contains "set bx".`},
		{"backspace", "1 of 6  command: write n3 set b 2"},
		{"ctrl+u", "── search"},
		{"nodes:n2", `unknown word "nodes:n2". Did you mean "node:n2"?`},
		{"ctrl+u", "── search"},
		{"disk write", "17 of 30  n3 disk write"}, // as the tree calls it
		{"ctrl+u", "── search"},
		{"stores entries 4-6", "n2 stores entries 4–6"},
		{"ctrl+u", "── search"},
		{"completes a majority", "answer completes a majority"}, // only a sentence has these words
		{"ctrl+u", `like "leads in term"`},
		{"initial configuration", "1 of 3  n3 log INFO: initial configuration"}, // all are earlier
	} {
		c.keys(test.typed)
		c.shows(test.shown)
	}
	c.keys("esc")
	if s := c.scene(); s.View.Events() != before || s.Selected != selected || !s.Found.Empty() {
		t.Errorf("esc leads to event %d, want %d", s.View.Events(), before)
	}
}

// n and N visit every hit, also those of the same instant, and continue at the other end.
func TestNextHit(t *testing.T) {
	tier.Slow(t)
	for _, view := range []string{"1", "5"} {
		c := replayCockpit(t, "internal/pane/testdata/truncation.rsc", 120, 36)
		c.keys(view, "home", "/", "set b", "enter")
		for _, test := range []struct{ key, shown string }{
			{"n", "2 of 6"}, {"n", "3 of 6"}, {"n", "4 of 6"}, {"n", "5 of 6"}, {"n", "6 of 6"}, {"n", "from the beginning again: 1 of 6"},
			{"N", "from the end again: 6 of 6"}, {"N", "5 of 6"}, {"N", "4 of 6"}, {"N", "3 of 6"}, {"N", "2 of 6"}, {"N", "1 of 6"},
		} {
			c.keys(test.key)
			c.shows(test.shown)
		}
	}
}

// In a long run, the hit is on the screen before all are counted.
func TestSearchCounts(t *testing.T) {
	tier.Slow(t)
	c := longRun(t, 20_000).keys("home", "/").slowDown()
	c.update(tea.PasteMsg{Content: "key7"})
	c.until(func() bool { return strings.Contains(c.screen(), "1 of ") })
	c.matches(`1 of \d+\+ `)
	c.settle()
	c.matches(`1 of \d+ `)
}

func TestSearchPrefersKeys(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).types(`put answers 1 wait ; put answer 42 wait ; put term 1 wait ; put "a b" 2 wait ; put a 3 wait ; del answer wait`)
	for typed, want := range map[string]string{
		"answer":             `1 of 2  n2 set answer 42`,
		"key:answer":         `1 of 2  n2 set answer 42`,
		"term":               `1 of 1  n2 set term 1`,
		"a":                  `1 of 1  n2 set a 3`,
		"a b":                `1 of 1  n2 set "a b" 2`,
		"node:n2 key:answer": `1 of 2 `,
		"key:answe":          `No write has the key "answe"`,
		`"answer"`:           `answered`,
	} {
		c.keys("home", "/", typed).shows(want)
		c.keys("esc")
	}
	c.keys("home").types("find term").says("n2 set term 1")
	c.keys("home").types("find text:term").hides("n2 set term 1")
}
