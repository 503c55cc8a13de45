package tui

import (
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// nextStop is Timeline.NextNotable for the keys e and E. They stop at the end of an administrator's request, and skip its progress.
func nextStop(t *replay.Timeline, i, dir int) int {
	for i = t.NextNotable(i, dir); i >= 0 && isProgress(t, i); {
		i = t.NextNotable(i, dir)
	}
	return i
}

// isProgress reports whether the event at position i is only a step of an administrator's request.
func isProgress(t *replay.Timeline, i int) bool {
	e := t.Event(i)
	switch m := t.Machine(e.Machine); {
	case m == nil || e.Type != sm.Born && e.Type != sm.Moved || len(t.BrokenAt(i)) > 0:
		return false
	case m.Kind().Model() == catalog.Node: // a leader steps down just before its transfer ends
		transfer := t.At(i).Newest(catalog.Transfer, m.Node())
		return m.Kind().StateName(e.State) == catalog.Follower && transfer.Known() && transfer.Open()
	default:
		return isAdmin(m) && !m.Kind().Is(e.State, sm.Final)
	}
}

func isAdmin(m *replay.Machine) bool {
	kind := m.Kind().Model()
	return kind == catalog.ConfigChange || kind == catalog.Transfer || kind == catalog.UserRestore
}

// subjectAt returns the machine to show for the notable event at position i. If an administrator's request moves in the
// same instant, it is that request: a leader that steps down, or a write that fails, is only its effect.
func subjectAt(t *replay.Timeline, i int) sm.ID {
	from, to := narrate.Bounds(t, i)
	for k := t.NextNotable(from-1, 1); k >= 0 && k < to && len(t.BrokenAt(i)) == 0; k = t.NextNotable(k, 1) {
		e := t.Event(k)
		if m := t.Machine(e.Machine); m != nil && isAdmin(m) && e.Type != sm.Born {
			return m.ID()
		}
	}
	e := t.Event(i)
	if w, transfer := t.At(i+1).Machine(e.Machine), t.At(to).Newest(catalog.Transfer, ""); w.Known() && transfer.Known() && transfer.Open() &&
		e.Type == sm.Moved && w.StateName() == catalog.Leader { // it can win before the old leader has answered
		return transfer.ID()
	}
	return e.Machine
}
