package tui

import (
	"fmt"
	"time"

	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

func plural(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return pane.Count(n) + " " + what + "s"
}

// milliseconds returns a virtual time with three decimals: 1.275 s.
func milliseconds(at sm.Time) string { return fmt.Sprintf("%.3f s", time.Duration(at).Seconds()) }
