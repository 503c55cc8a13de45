package events

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/pane"
)

// eventList is a window into the events that match a filter.
type eventList struct {
	t      *replay.Timeline
	index  *pane.MatchIndex // nil: there is no filter
	at     int              // position of the event under the cursor
	row    int              // its preferred row in the window
	unsure bool             // the event at the cursor may not match

	height int
	rows   []int // positions of the visible events
	more   bool  // there may be more events below them that are not found yet
}

// has reports whether there is an event under the cursor.
func (l *eventList) has() bool { return l.at >= 0 && l.t != nil && l.at < l.t.Events() }

// complete reports whether all events are checked.
func (l *eventList) complete() bool { return l.index == nil || l.index.Done() }

// filter changes the filter. It returns false if it is the same as before.
func (l *eventList) filter(f replay.Filter) (changed bool) {
	if f.Empty() && l.index == nil || l.index.Is(l.t, f) {
		return false
	}
	l.index = nil
	if !f.Empty() {
		l.index = pane.NewMatchIndex(l.t, f)
	}
	l.unsure = true
	l.at = max(l.t.FirstEvent(), l.at)
	return true
}

// goTo moves the cursor to an event, or to the nearest one that matches. The window only scrolls
// if the event is outside of it.
func (l *eventList) goTo(i int) {
	i = max(l.t.FirstEvent(), min(i, l.t.Events()-1))
	if k, ok := slices.BinarySearch(l.rows, i); ok {
		l.row = k
	} else if i > l.at {
		l.row = l.height - 1 - l.height/4 // leave some rows for what comes next
	} else {
		l.row = l.height / 4
	}
	l.at, l.unsure = i, true
}

// next returns the nearest event after position i that matches or, if dir is negative, before it.
func (l *eventList) next(i, dir int, until pane.Deadline) (int, pane.SearchState) {
	if l.index != nil {
		return l.index.Next(i, dir, until)
	}
	for i += dir; i >= l.t.FirstEvent() && i < l.t.Events(); i += dir {
		if !l.repeats(i) {
			return i, pane.SearchFound
		}
	}
	return 0, pane.SearchNone
}

// repeats reports whether an event is the same step as the one before. While the clock runs, the cockpit sends several
// each second, and in an idle cluster they would fill the list.
func (l *eventList) repeats(i int) bool {
	isStep := func(i int) bool {
		step, _ := l.t.CommandAt(i).Typed.(grammar.Step)
		return step.N == 1
	}
	return i > 0 && isStep(i) && isStep(i-1)
}

// settle moves the cursor to an event that matches: the one that it is on, the nearest one before
// it, or the nearest one after it.
func (l *eventList) settle(until pane.Deadline) {
	if !l.unsure || l.t.Events() == 0 {
		return
	}
	for _, dir := range []int{-1, 1} {
		switch i, state := l.next(max(l.t.FirstEvent(), l.at)-dir, dir, until); state {
		case pane.SearchMore:
			return
		case pane.SearchFound:
			l.at, l.unsure = i, false
			return
		}
	}
	l.at, l.unsure = -1, false
}

// fill finds the visible events.
func (l *eventList) fill(height int, until pane.Deadline) {
	if l.height == 0 {
		l.row = height - 1 - height/4
	}
	l.height, l.rows, l.more = height, l.rows[:0], false
	l.settle(until)
	if l.unsure || !l.has() || height <= 0 {
		return
	}
	l.row = max(0, min(l.row, height-1))
	l.rows = append(l.rows, l.at)
	l.extend(-1, l.row, until)
	l.more = l.extend(1, height-len(l.rows), until)
	l.extend(-1, height-len(l.rows), until) // at the end of the run, show more of what was before
	l.row, _ = slices.BinarySearch(l.rows, l.at)
}

// rowBefore returns the row of the last event among the first ones of the run, or -1 if it is not
// visible.
func (l *eventList) rowBefore(events int, until pane.Deadline) int {
	row, _ := slices.BinarySearch(l.rows, events)
	if row == len(l.rows) && row > 0 {
		if i, state := l.next(l.rows[row-1], 1, until); state != pane.SearchNone && i < events {
			return -1
		}
	}
	return row - 1
}

// extend adds up to n events at one end of the window. It reports whether the time was up.
func (l *eventList) extend(dir, n int, until pane.Deadline) (more bool) {
	if dir < 0 {
		slices.Reverse(l.rows)
		defer func() { slices.Reverse(l.rows) }()
	}
	for ; n > 0; n-- {
		i, state := l.next(l.rows[len(l.rows)-1], dir, until)
		if state != pane.SearchFound {
			return state == pane.SearchMore
		}
		l.rows = append(l.rows, i)
	}
	return false
}

// move moves the cursor to the next event, or to the previous one. It returns false if there is
// none.
func (l *eventList) move(dir int, until pane.Deadline) bool {
	i, state := l.next(l.at, dir, until)
	if state != pane.SearchFound {
		return false
	}
	l.at = i
	l.row += dir
	return true
}

// page moves the cursor by almost a window. It stays in its row.
func (l *eventList) page(dir int, until pane.Deadline) {
	row := l.row
	for n := max(1, l.height-1); n > 0 && l.move(dir, until); n-- {
	}
	l.row = row
}

// scroll moves the window. The cursor only moves if it would leave the window, and scroll reports
// whether it did.
func (l *eventList) scroll(lines int, until pane.Deadline) (moved bool) {
	dir := 1
	if lines < 0 {
		dir, lines = -1, -lines
	}
	for ; lines > 0; lines-- {
		if l.row -= dir; l.row >= 0 && l.row < l.height {
			continue
		}
		if !l.move(dir, until) {
			l.row += dir
			return moved
		}
		moved = true
	}
	return moved
}

// work checks more events for matches.
func (l *eventList) work(until pane.Deadline) {
	l.settle(until)
	if l.index != nil && !l.index.Work(until) {
		l.settle(until) // this is the last slice, and the index now answers at once
	}
}
