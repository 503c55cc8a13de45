package pane

import (
	"slices"
	"time"

	"raftscope/replay"
	"raftscope/tui/internal/search"
)

// MatchIndex collects the events that match a filter. It starts where it is asked, and the
// slices of Work do the rest. It includes events that are added later. It is not safe for
// concurrent use.
type MatchIndex struct {
	t      *replay.Timeline
	f      replay.Filter
	first  int // position at which the first piece begins
	pieces []indexChunk
	looked int // number of checked events
	found  int // number of matches
	near   int // the last requested piece, where Work starts
}

// An indexChunk covers pieceEvents events. The first ones are checked. It is small
// enough to end a slice in time, and large enough that a long run has few pieces.
type indexChunk struct {
	looked uint16
	wanted []uint16 // offsets of the matches
}

const pieceEvents = 1024

// NewMatchIndex returns an empty index.
func NewMatchIndex(t *replay.Timeline, f replay.Filter) *MatchIndex {
	return &MatchIndex{t: t, f: f, first: t.FirstEvent()}
}

// Timeline returns the timeline of the index.
func (x *MatchIndex) Timeline() *replay.Timeline { return x.t }

// events returns how many the timeline has.
func (x *MatchIndex) events() int { return x.t.Events() - x.first }

// Is reports whether the index is for this timeline and filter.
func (x *MatchIndex) Is(t *replay.Timeline, f replay.Filter) bool {
	return x != nil && x.t == t && x.f.String() == f.String()
}

// Filter returns the filter of the index.
func (x *MatchIndex) Filter() replay.Filter { return x.f }

// Count returns the number of matches and of checked events.
func (x *MatchIndex) Count() (wanted, looked int) { return x.found, x.looked }

// Rank returns the number of matches up to and including position i. It returns false until all
// events up to there are checked.
func (x *MatchIndex) Rank(i int) (n int, ok bool) {
	if i -= x.first; i < 0 {
		return 0, false
	}
	last := i / pieceEvents
	for p := range min(last+1, len(x.pieces)) {
		c, size := &x.pieces[p], pieceEvents
		if p == last {
			size = i%pieceEvents + 1
		}
		if int(c.looked) < size {
			return 0, false
		}
		k, _ := slices.BinarySearch(c.wanted, uint16(size))
		n += k
	}
	return n, last < len(x.pieces)
}

// Done reports whether all events are checked.
func (x *MatchIndex) Done() bool { return x.looked == x.events() }

// Next returns the position of the nearest match after position i or, if dir is negative,
// before it. If the time is up first, it returns SearchMore. Call it again to continue.
func (x *MatchIndex) Next(i, dir int, until Deadline) (pos int, state SearchState) {
	x.grow()
	if i = max(-1, min(i-x.first, x.events())); dir < 0 {
		pos, state = x.before(i, until)
	} else {
		pos, state = x.after(i+1, until)
	}
	return x.first + pos, state
}

// after is Next for position i and later ones. Like before, it counts from x.first.
func (x *MatchIndex) after(i int, until Deadline) (int, SearchState) {
	for p := i / pieceEvents; p < len(x.pieces); p++ {
		whole := x.look(p, until)
		off := max(0, i-p*pieceEvents)
		wanted := x.pieces[p].wanted
		if k, _ := slices.BinarySearch(wanted, uint16(off)); k < len(wanted) {
			return p*pieceEvents + int(wanted[k]), SearchFound
		}
		if !whole {
			return 0, SearchMore
		}
	}
	return 0, SearchNone
}

// before is Next for positions before i.
func (x *MatchIndex) before(i int, until Deadline) (int, SearchState) {
	for p := (i - 1) / pieceEvents; p >= 0 && i > 0; p-- {
		if !x.look(p, until) {
			return 0, SearchMore // a later one of the piece may be nearer
		}
		off := min(pieceEvents, i-p*pieceEvents)
		wanted := x.pieces[p].wanted
		if k, _ := slices.BinarySearch(wanted, uint16(off)); k > 0 {
			return p*pieceEvents + int(wanted[k-1]), SearchFound
		}
	}
	return 0, SearchNone
}

// Work checks more events until the deadline: first from the last request to
// the end of the run, then backwards from there. It returns false when all are checked.
func (x *MatchIndex) Work(until Deadline) (more bool) {
	x.grow()
	near := max(0, min(x.near, len(x.pieces)-1))
	for p := near; p < len(x.pieces); p++ {
		if !x.lookAt(p, until) {
			return true
		}
	}
	for p := near - 1; p >= 0 && !x.Done(); p-- {
		if !x.lookAt(p, until) {
			return true
		}
	}
	return !x.Done()
}

// grow adds pieces for new events.
func (x *MatchIndex) grow() {
	for len(x.pieces)*pieceEvents < x.events() {
		x.pieces = append(x.pieces, indexChunk{})
	}
}

// look checks a piece that was requested.
func (x *MatchIndex) look(p int, until Deadline) (whole bool) {
	x.near = p
	return x.lookAt(p, until)
}

// lookAt checks the rest of a piece. It returns false if the time was up before its end.
func (x *MatchIndex) lookAt(p int, until Deadline) (whole bool) {
	c, size := &x.pieces[p], min(pieceEvents, x.events()-p*pieceEvents)
	first := int(c.looked)
	for i := first; i < size; i++ {
		if i > first && i%clockEvery == 0 && until.passed() { // check at least a few, to make progress
			return false
		}
		if search.Matches(x.t, x.f, x.first+p*pieceEvents+i) {
			c.wanted = append(c.wanted, uint16(i))
			x.found++
		}
		c.looked++
		x.looked++
	}
	return true
}

// Deadline is the end of a slice, on the caller's clock. The zero value has already passed.
type Deadline struct {
	now func() time.Time
	at  time.Time
}

// Within returns the deadline of a slice that begins now.
func Within(budget time.Duration, now func() time.Time) Deadline {
	return Deadline{now: now, at: now().Add(budget)}
}

func (d Deadline) passed() bool { return d.now == nil || !d.now().Before(d.at) }

// SearchState is the result of a slice.
type SearchState uint8

const (
	// SearchMore: the time is up. Call again to continue.
	SearchMore SearchState = iota
	// SearchFound: there is a match.
	SearchFound
	// SearchNone: there is no match.
	SearchNone
)

// clockEvery is the number of events between two looks at the clock, which cost about as
// much as a simple condition.
const clockEvery = 8
