package tui

import (
	"fmt"
	"strings"
	"time"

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
func shortSeconds(at sm.Time) string {
	text := seconds(at)
	return text[:strings.IndexByte(text, '.')+3] + " s"
}

// milliseconds returns a virtual time with three decimals: 1.275 s.
func milliseconds(at sm.Time) string { return fmt.Sprintf("%.3f s", time.Duration(at).Seconds()) }
