package pane

import (
	"strconv"
	"time"

	"raftscope/sm"
)

// ProseWidth is the largest width of a line of prose. Longer ones are hard to read.
const ProseWidth = 76

// Count returns a number with commas between thousands, as people read it.
func Count(n int) string {
	text := strconv.Itoa(n)
	for i := len(text) - 3; i > 0 && text[i-1] != '-'; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// Seconds returns a time of the run in seconds, to the microsecond.
func Seconds(at sm.Time) string {
	return strconv.FormatFloat(time.Duration(at).Truncate(time.Microsecond).Seconds(), 'f', 6, 64)
}
