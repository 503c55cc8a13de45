package dqlite

import (
	"slices"
	"sort"
	"time"
)

const (
	// windowMax is how many lines wait until they are in order, and until later ones say which node they are about.
	windowMax = 1 << 14
	// backMax is how much earlier than the lines before it a line can be. dqlite takes the time before it prints, so lines of
	// several threads are up to 4 ms out of order.
	backMax = int64(100 * time.Millisecond)
)

// processTime is the time of a process.
type processTime struct {
	newest int64 // time of its latest line
	shift  int64 // added to its times, see reorderWindow.add
}

// reorderWindow puts records in order of their times. Those of the same time stay in the order in which they came.
type reorderWindow struct {
	records []*resolvedLine
	newest  int64 // the latest time so far
	passed  int64 // time of the last record that left
	late    int   // records whose time was moved
}

// add adds a record. It moves the time of a record that comes too late, so that time never runs backwards. If a whole process is
// earlier than what has left the window, it keeps its pace: it then begins now. This happens if traces were joined in the
// wrong order.
func (w *reorderWindow) add(r *resolvedLine) {
	p := &r.loop.processTime
	if r.loop.process != nil {
		p = &r.loop.process.processTime
	}
	if p.newest == 0 && r.at < w.passed {
		p.shift = w.newest - r.at
	}
	at := r.at + p.shift
	if at < p.newest-backMax || at < w.passed {
		at = max(p.newest, w.passed)
	}
	if r.life != nil && r.life.runs {
		at = max(at, r.loop.at) // the order of a node's lines has a meaning
	}
	if at != r.at {
		w.late++
	}
	r.at, r.loop.at = at, at
	p.newest, w.newest = max(p.newest, at), max(w.newest, at)
	w.records = insert(w.records, r, func(x *resolvedLine) bool { return x.at <= at })
	if r.born && !r.m.late {
		p := r.m.process
		p.births = insert(p.births, r, func(x *resolvedLine) bool { return x.m.number <= r.m.number })
	}
}

// insert inserts r after those that must come first. Nearly always, that is the end.
func insert(list []*resolvedLine, r *resolvedLine, isBefore func(*resolvedLine) bool) []*resolvedLine {
	at := len(list)
	if at > 0 && !isBefore(list[at-1]) {
		at = sort.Search(at, func(i int) bool { return !isBefore(list[i]) })
	}
	return slices.Insert(list, at, r)
}

// next removes and returns the first record, or nil if there is none.
func (w *reorderWindow) next() *resolvedLine {
	if len(w.records) == 0 {
		return nil
	}
	r := w.records[0]
	w.records[0] = nil
	w.records = w.records[1:]
	w.passed = r.at
	return r
}
