package place

// Replace keeps a waypoint whose subject a command or a hit has replaced. If the user is in another view, the way back to the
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
	h.insert(at, was)
}

// firstLook returns the position from which on the user has only changed the view or the pane.
func (h *History) firstLook() int {
	at := len(h.waypoints)
	for at > 0 && h.waypoints[at-1].Way < Open {
		at--
	}
	return at
}
