package window

import (
	"iter"
	"math"

	"raftscope/replay/keyframe"
	"raftscope/sm"
)

// InstantBorder is a place in a run at which time advances.
type InstantBorder struct {
	Events int
	At     sm.Time // of the event before it
	Unsure bool    // a keyframe there may be impossible, or so large that it makes the next window longer
}

// Forecast is what an appender would do with events that it has not got yet.
type Forecast struct {
	Skips    int // the position at which it would last replace its timeline
	Replaced int // how often it would do so before that
	Until    int // the forecast ends at this position, because a border is unsure; else math.MaxInt

	// Its state at Skips.
	begins int // the first event of the new timeline
	at     sm.Time
	due    int
}

// Foresee follows the rules of turn without building anything. The borders must be all those from the appender's last event on.
func (r *Appender) Foresee(borders iter.Seq[InstantBorder]) Forecast {
	size := r.run.size
	first := r.now.FirstEvent()
	due := r.due
	began := r.began
	hasNext := r.next != nil

	f := Forecast{Until: math.MaxInt}
	replaced := 0
	for b := range borders {
		if hasNext && size.hasRunUp(began, b.Events, b.At) {
			first = began.Events
			hasNext = false
			f = Forecast{Skips: b.Events, Replaced: replaced, Until: math.MaxInt, begins: first, at: b.At, due: due}
			replaced++
		}

		if b.Events < due {
			continue
		}
		if b.Unsure {
			f.Until = b.Events
			break
		}

		due = b.Events + int(size)
		if !hasNext && b.Events-first >= windowsInMemory*int(size) {
			began = keyframe.Point{Events: b.Events, At: b.At}
			hasNext = true
		}
	}
	return f
}
