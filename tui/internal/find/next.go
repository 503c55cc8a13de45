package find

import (
	"raftscope/internal/window/keyframe"
	"raftscope/replay"
)

// State is the result of a slice.
type State uint8

const (
	// More: the time is up. Call again to continue.
	More State = iota
	// Found: there is a match.
	Found
	// None: there is no match.
	None
)

// clockEvery is the number of events between two looks at the clock, which cost about as
// much as a simple condition.
const clockEvery = 8

// Next searches for the nearest match of f after position from or, if dir is negative,
// before it. It stops soon after the deadline, but always makes progress. After Found,
// i is the position of the match. After More, pass i as from to continue. After None, it is
// from.
func Next(t *replay.Timeline, f replay.Filter, from, dir int, until Deadline) (i int, state State) {
	first, events := keyframe.First(t), t.Events()
	dir = sign(dir)
	from = max(first-1, min(from, events))
	for i = from + dir; i >= first && i < events; i += dir {
		if matches(t, f, i) {
			return i, Found
		}
		if (i-from)%clockEvery == 0 && until.passed() {
			return i, More
		}
	}
	return from, None
}

func sign(dir int) int {
	if dir < 0 {
		return -1
	}
	return 1
}

// Search is a search for one event that takes several slices.
type Search struct {
	Timeline *replay.Timeline // required
	Filter   replay.Filter
	Dir      int // negative: backwards
	At       int // the last checked position; at first the start, which is not checked
	State    State
}

// NewSearch returns a search that has checked nothing yet.
func NewSearch(t *replay.Timeline, f replay.Filter, from, dir int) *Search {
	return &Search{Timeline: t, Filter: f, Dir: sign(dir), At: from}
}

// Go continues the search until the deadline. After Found or None, it does
// nothing, even if there are new events.
func (s *Search) Go(until Deadline) State {
	if s.State == More {
		i, state := Next(s.Timeline, s.Filter, s.At, s.Dir, until)
		s.State = state
		if state != None {
			s.At = i
		}
	}
	return s.State
}
