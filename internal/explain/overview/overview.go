package overview

import (
	"slices"

	"raftscope/internal/explain/leaders"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Cell is a column of the overview.
type Cell struct {
	Leader string // the leader with the highest term at the end of the column, or ""
	Term   uint64 // the term of Leader
	Mark   Mark   // the most important thing that happened
}

// Mark is a thing to mark on the overview. Higher ones are more important.
type Mark uint8

// The marks. The zero value means that there is nothing to mark.
const (
	MarkFault      Mark = 1 + iota // a user injected a fault
	MarkSlow                       // a write took much longer than usual; only in an Outline
	MarkTruncation                 // a node truncated its log
	MarkFailure                    // a node crashed, a client got an error, or a rule was broken
	marksEnd
)

// Overview shows a whole run in one line. It remembers what it has read, so it reads a growing run
// only once. It is not safe for concurrent use.
type Overview struct {
	t       *replay.Timeline
	last    int             // position of the last notable event that it has read, or -1
	events  byMark          // without the faults, which the timeline has
	leaders leaders.History // a turn for each position in events[0]
	scale   Scale           // of cells
	cells   []Cell
}

// byMark has the positions of the events with each mark. At 0, it has the turns of the leaders.
type byMark [marksEnd][]uint32

// NewOverview returns an overview of a run.
func NewOverview(t *replay.Timeline) *Overview { return &Overview{t: t, last: -1} }

// Cells returns the columns of a run. The caller must not change them, and they are only valid
// until the next call.
func (o *Overview) Cells(s Scale) []Cell {
	if s == o.scale {
		return o.cells
	}
	o.read(s.Run)
	o.scale, o.cells = s, slices.Grow(o.cells[:0], max(0, s.Width))[:max(0, s.Width)]
	left := o.events
	left[MarkFault] = s.Run.Faults()
	next, now := left.next(s), leaders.Leader{}
	for c := range o.cells {
		mark := Mark(0)
		if c == next {
			mark = left.skip(s.At(c))
			if seen := len(o.leaders) - len(left[0]); seen > 0 {
				now = o.leaders[seen-1].Leader
			}
			next = left.next(s)
		}
		o.cells[c] = Cell{now.Node, now.Term, mark}
	}
	return o.cells
}

// next returns the column of the first event, or -1 if there is none.
func (b *byMark) next(s Scale) int {
	first := s.Run.Events()
	for _, all := range b {
		if len(all) > 0 {
			first = min(first, int(all[0]))
		}
	}
	if first == s.Run.Events() {
		return -1
	}
	return s.Column(s.Run.Timeline().At(first + 1))
}

// skip removes the events that a view has, and returns their most important mark.
func (b *byMark) skip(v replay.View) (most Mark) {
	for mark, all := range b {
		n, _ := slices.BinarySearch(all, uint32(v.Events()))
		if b[mark] = all[n:]; n > 0 {
			most = Mark(mark)
		}
	}
	return most
}

// read reads the notable events of a run that are new.
func (o *Overview) read(run replay.View) {
	for {
		i := o.t.NextNotable(o.last, 1)
		if i < 0 || i >= run.Events() {
			return
		}
		o.last = i
		if mark := markOf(o.t, i); mark != 0 {
			o.events[mark] = append(o.events[mark], uint32(i))
		}
		if o.leaders.Note(o.t, i) {
			o.events[0] = append(o.events[0], uint32(i))
		}
	}
}

// markOf returns the mark of a notable event, or 0.
func markOf(t *replay.Timeline, i int) Mark {
	e := t.Event(i)
	if e.Type == sm.Violation || e.Type == sm.Log || len(t.BrokenAt(i)) > 0 {
		return MarkFailure
	}
	m := t.Machine(e.Machine)
	if m == nil || e.Type == sm.Attributed {
		return 0
	}
	switch kind := m.Kind(); {
	case kind.Ordinary() == catalog.Truncate:
		if !m.Kind().Is(e.State, sm.Failure) {
			return MarkTruncation
		}
	case kind.Model() == catalog.AppendFollower:
		return 0 // rejections are part of how raft works
	}
	if m.Kind().Is(e.State, sm.Failure) {
		return MarkFailure
	}
	return 0
}
