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
	case isAdmin(m):
		return !m.Kind().Is(e.State, sm.Final)
	case m.Kind().Model() == catalog.Node && (e.Type == sm.Born || m.Kind().Is(e.State, sm.Final)):
		return false
	case m.Kind().Model() == catalog.Node, m.Kind().Model() == catalog.AppendFollower:
		// Before a transfer ends, the others may reject the old leader, and the new one may even win.
		transfer := t.At(i).Newest(catalog.Transfer, "")
		return transfer.Known() && transfer.Open() && !transfer.Interrupted()
	}
	return false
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
	return t.Event(i).Machine
}
