package place

import (
	"iter"
	"slices"

	"raftscope/internal/debugger"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// Waypoint is a place at a moment.
type Waypoint struct {
	Place
	Shown    ShownPage
	Moment   debugger.Moment
	Unmoved  bool // see pane.Scene
	Events   int  // that the run had
	Searches bool // a search was active

	// These are set once the user has left it.
	Way     MoveKind
	arrival pane.Select // what the cursor was on at the next place
}

// ShownPage is the page and the subject that the screen shows for a ViewRequest.
type ShownPage struct {
	Page    Page
	Subject sm.ID
}

// MoveKind says how the user has left a waypoint. A later one changes more.
type MoveKind uint8

// The ways. The package's comment has an example for each.
const (
	Stay MoveKind = iota
	Aside
	Look
	Open
	Jump
)

func wayBetween(from, to *Waypoint) MoveKind {
	// Time alone can change what is shown, and a request can be for what was there already.
	hasOtherSubject := from.Wish != to.Wish && from.Shown != to.Shown
	hasOtherRows := from.List != to.List || from.Range != to.Range || !from.Cursor.Times.IsOnPageOf(to.Cursor.Times)

	switch {
	case from.isOnOutcome() && to.isOnOutcome() && !hasOtherRows: // it hides the moment and the subject
		return Stay
	case from.Moment != to.Moment:
		return Jump
	case hasOtherSubject, hasOtherRows, from.Wish.IsCovered != to.Wish.IsCovered:
		return Open
	case from.View != to.View, from.View != treeView && from.Shown.Page != to.Shown.Page:
		return Look
	case from.Cursor.Depth < to.Cursor.Depth:
		return Aside
	}
	return Stay
}

// waypointsMax is how far back a history goes.
const waypointsMax = 100

// History has the waypoints that the user has left. The zero value is empty.
type History struct {
	waypoints []Waypoint // the newest one last
	left      *Waypoint  // where the current input began; nil once that has arrived
	steps     bool       // that input is a step
}

// Leave begins an input. If the last one has not arrived yet, it ends here.
func (h *History) Leave(here Waypoint) {
	h.Arrive(here)
	h.dropAsides(here.Cursor.Depth)
	h.left = &here
	h.steps = false
}

// Step says that the current input is a step in time. It only leaves a waypoint if it also opens something, or ends the range.
func (h *History) Step() { h.steps = true }

// Left returns the waypoint of an input that has not arrived yet.
func (h *History) Left() (_ Waypoint, ok bool) {
	if h.left == nil {
		return Waypoint{}, false
	}
	return *h.left, true
}

// Arrive ends an input, and keeps its waypoint if it has led elsewhere.
func (h *History) Arrive(here Waypoint) {
	from := h.left
	if from == nil {
		return
	}
	h.left = nil

	from.Way = wayBetween(from, &here)
	if h.steps && from.Range == here.Range && from.Wish.Chosen == here.Wish.Chosen {
		from.Way = Stay
	}
	from.arrival = here.Cursor.Selected
	if from.Way == Stay {
		movedBehindOutcome := from.isOnOutcome() && here.isOnOutcome() && from.Moment != here.Moment
		if last := len(h.waypoints) - 1; movedBehindOutcome && last >= 0 { // the way back must take that back too
			h.waypoints[last].Way = Jump
		}
		h.dropAsides(here.Cursor.Depth)
		return
	}

	h.insert(len(h.waypoints), *from)
}

func (h *History) insert(at int, w Waypoint) {
	h.waypoints = slices.Insert(h.waypoints, at, w)
	if len(h.waypoints) > waypointsMax {
		h.waypoints = slices.Delete(h.waypoints, 0, 1)
	}
}

// Stay ends an input that is no move, wherever it leads.
func (h *History) Stay() { h.left = nil }

// dropAsides forgets the ways back into a pane, if the cursor has returned there by itself.
func (h *History) dropAsides(now CursorDepth) {
	for last := range h.Waypoints() {
		if last.Way != Aside || last.Cursor.Depth < now {
			return
		}
		h.waypoints = h.waypoints[:len(h.waypoints)-1]
	}
}

// Back removes the newest waypoint, and returns where that leads from here. It only undoes what leaving the waypoint has changed.
func (h *History) Back(here Waypoint) (to Waypoint, ok bool) {
	h.Stay()
	to, ok = h.Last()
	if !ok {
		return Waypoint{}, false
	}
	h.waypoints = h.waypoints[:len(h.waypoints)-1]

	if to.Way < Jump {
		to.Moment = here.Moment
		to.Unmoved = here.Unmoved
	}
	if to.Way < Open {
		to.follow(&here)
	}
	return to, true
}

// follow takes over what steps and commands have chosen since the waypoint.
func (s *Waypoint) follow(now *Waypoint) {
	s.Range = now.Range
	if s.Wish == now.Wish && s.Shown.Subject == now.Shown.Subject {
		return
	}

	s.Wish = now.Wish
	s.Via = now.Via
	s.Shown.Subject = now.Shown.Subject
	s.Place = s.entering(Free, pane.Select{Machine: now.Shown.Subject})
}

// Last returns the newest waypoint.
func (h *History) Last() (_ Waypoint, ok bool) {
	for last := range h.Waypoints() {
		return last, true
	}
	return Waypoint{}, false
}

// Len returns the number of waypoints.
func (h *History) Len() int { return len(h.waypoints) }

// Waypoints yields the waypoints, the newest one first.
func (h *History) Waypoints() iter.Seq[Waypoint] {
	return func(yield func(Waypoint) bool) {
		for _, s := range slices.Backward(h.waypoints) {
			if !yield(s) {
				return
			}
		}
	}
}

// Chosen returns what the user has selected. Each view selects what its cursor is on, but that is no choice until the cursor moves.
func (h *History) Chosen(selected pane.Select) pane.Select {
	for s := range h.Waypoints() {
		if s.Way != Look || s.arrival != selected {
			break
		}
		selected = s.Cursor.Selected
	}
	return selected
}

// Beside returns the cursor as it was before it went aside from a depth. ok is false if the user has moved on since.
func (h *History) Beside(from CursorDepth) (_ Cursor, ok bool) {
	for s := range h.Waypoints() {
		if s.Way != Aside {
			break
		}
		if s.Cursor.Depth <= from {
			return s.Cursor, true
		}
	}
	return Cursor{}, false
}
