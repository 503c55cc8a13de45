package facts

import (
	"raftscope/replay"
	"raftscope/sm"
)

// Is reports whether a machine exists, and is of a kind.
func Is(m replay.MachineView, kind *sm.Kind) bool { return m.Known() && m.Kind().Model() == kind }

// IsIn reports whether a machine exists, and is in a state.
func IsIn(m replay.MachineView, state string) bool { return m.Known() && m.StateName() == state }

// IsOpen reports whether a machine exists, and has not finished.
func IsOpen(m replay.MachineView) bool { return m.Known() && m.Open() }

// Before returns the view just before a machine was born.
func Before(v replay.View, m replay.MachineView) replay.View { return v.Timeline().At(m.BornEvent()) }

// AfterInstant returns the view at the end of an event's instant. That can be after v.
func AfterInstant(v replay.View, event int) replay.View {
	t := v.Timeline()
	return t.At(t.EndOfInstant(event))
}

// LastMove returns the event with which a machine entered its state.
func LastMove(m replay.MachineView) int {
	event, _, _ := m.Entered(m.State())
	return event
}

// CauseAs returns the first machine that has caused op in a role, or the zero view. op may be the zero view.
func CauseAs(v replay.View, op replay.MachineView, role string) replay.MachineView {
	if op.Known() {
		for _, l := range op.Causes() {
			if l.Role == role && l.Machine != nil {
				return v.Of(l.Machine)
			}
		}
	}
	return replay.MachineView{}
}
