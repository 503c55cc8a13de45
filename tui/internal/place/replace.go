package place

import "slices"

// Rest notes where the screen is between two inputs, and returns where it was the last time. ok is false if the user may have moved since.
func (h *History) Rest(here Waypoint) (was Waypoint, ok bool) {
	if h.rest == nil {
		h.rest = &here
		return Waypoint{}, false
	}

	was = *h.rest
	h.rest = &here
	return was, true
}

// Replace keeps a waypoint whose subject has been replaced without a move. If the user is in another view, the way back to the
// subject's view comes first, because only that shows the difference.
func (h *History) Replace(was Waypoint) {
	at := len(h.waypoints)
	if was.View != treeView {
		at = h.firstLook()
	}
	if at < len(h.waypoints) {
		beforeLooks := h.waypoints[at]
		beforeLooks.follow(&was)
		was = beforeLooks
	}

	was.Way = Open
	was.isReplaced = true
	h.insert(at, was)
}

// Regain forgets the last replacement if the old subject is back without a move, as after a step back. It reports whether it has.
func (h *History) Regain(here Waypoint) bool {
	at := h.firstLook() - 1
	if at < 0 || !h.waypoints[at].isReplaced || h.waypoints[at].Shown.Subject != here.Shown.Subject {
		return false
	}

	h.waypoints = slices.Delete(h.waypoints, at, at+1)
	return true
}

// firstLook returns the position from which on the user has only changed the view or the pane.
func (h *History) firstLook() int {
	at := len(h.waypoints)
	for at > 0 && h.waypoints[at-1].Way < Open {
		at--
	}
	return at
}
