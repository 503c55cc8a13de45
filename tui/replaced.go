package tui

import (
	"raftscope/tui/internal/place"
)

// An election, a stall, a breakpoint's hit or the result of a command can replace the subject. None of them has to tell the history.
// The cockpit compares the subjects between two inputs, so backspace returns from all of them:
//
//	w enter f       the write
//	:crash leader   an election takes over, and perhaps a second one
//	backspace       the write, at the same moment

// noteReplacement keeps the way back to a subject that has been replaced since the last message.
func (m *Model) noteReplacement() {
	h, here := m.history(), m.waypoint()
	was, ok := h.Rest(here)
	if !ok || was.Shown.Subject == here.Shown.Subject {
		return
	}

	isBack := h.Regain(here)
	if isBack || !m.isReplacement(was) {
		return
	}

	// A series of elections or hits is one place.
	u, v := m.subjects(), m.scene.View
	old := v.Machine(was.Shown.Subject)
	continuesSeries := old.Known() && old.ID() == u.replacement && old.Kind() == v.Machine(here.Shown.Subject).Kind()
	wasAtHome := was.Shown.Subject == 0 && h.Len() == 0 // backspace leads there anyway
	if !continuesSeries && !wasAtHome {
		h.Replace(was)
	}
	u.replacement = here.Shown.Subject
}

// isReplacement reports whether the subject has taken the place of that of a waypoint by itself.
func (m *Model) isReplacement(was place.Waypoint) bool {
	d, u, v := &m.display, m.subjects(), m.scene.View
	subject := v.Machine(m.scene.Subject)
	isOutOfSight := was.Wish.IsCovered || u.isCovered || d.presents || d.derived()
	if !subject.Known() || isOutOfSight || m.isGuided() {
		return false
	}

	// Before its start, the old subject is nothing to return to.
	hasOldSubject := was.Shown.Subject == 0 || was.Shown.Subject <= v.Point().Machine

	// The user has made the newest request, or follows a recording from one to the next.
	isNextRequest := subject.Machine == v.LastExec().Machine && !u.isOffered()
	return hasOldSubject && !isNextRequest
}
