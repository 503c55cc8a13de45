package narrate

import (
	"math"

	"raftscope/replay"
)

// Bounds returns the half-open range of events that share an instant with event i. If i is out
// of range, both results are the nearest end of the timeline.
func Bounds(t *replay.Timeline, i int) (from, to int) {
	switch {
	case i < 0:
		return 0, 0
	case i >= t.Events():
		return t.Events(), t.Events()
	}
	now := t.At(i + 1).Now()
	if now > math.MinInt64 {
		from = t.AtTime(now - 1).Events()
	}
	return from, t.AtTime(now).Events()
}

const (
	LesserMax    = 220 // bytes of a sentence after which only important clauses are added
	ImportantMax = 420 // bytes after which none are added
	ClauseMax    = 480 // bytes of a single clause
)
