package tui

import (
	"strings"

	"raftscope/sm"
	"raftscope/tui/pane"
)

func plural(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return pane.Count(n) + " " + what + "s"
}

// shortSeconds returns a virtual time with two decimals: 3.32 s.
func shortSeconds(at sm.Time) string { return secondsTo(at, 2) }

// secondsTo returns a virtual time with up to six decimals.
func secondsTo(at sm.Time, decimals int) string {
	text := seconds(at)
	return text[:strings.IndexByte(text, '.')+1+decimals] + " s"
}
