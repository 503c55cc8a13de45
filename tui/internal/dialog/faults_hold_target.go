package dialog

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// HoldTarget returns what H holds or releases on the row of a machine, or the zero view.
func HoldTarget(s *pane.Scene, m replay.MachineView) replay.MachineView {
	if m.IsHeld() {
		return m
	}

	target := standsFor(s, m)
	if target.Known() && target.IsHeld() {
		return target
	}
	return cmp.Or(heldFrom(s.View, m), target)
}

// heldFrom returns an operation that a row stood for when the user held it, and that is still held. Otherwise it returns the zero view.
//
// Say that a write waits for n1's disk, and the user holds that from the write's row. The write then commits with n3, and waits for
// nothing. Its row must still release n1's disk.
func heldFrom(v replay.View, row replay.MachineView) replay.MachineView {
	for _, fault := range slices.Backward(v.Injected().Singles()) {
		op := v.Machine(fault.Op)
		if !op.Known() || !op.IsHeld() || fault.Command.(grammar.Fault).Verb != grammar.Hold {
			continue
		}

		then := v.Timeline().At(fault.Event + 1)
		if standsFor(&pane.Scene{View: then}, then.Of(row.Machine)).Machine == op.Machine {
			return op
		}
	}
	return replay.MachineView{}
}

// standsFor returns the operation in flight that a machine stands for: the machine itself, a truncation of its entry, or the first one
// that it is waiting for. It is the zero view if there is none.
func standsFor(s *pane.Scene, m replay.MachineView) replay.MachineView {
	v := s.View
	if !m.Known() || operationOf(v, m) != noOperation {
		return m
	}

	awaited := awaitedBy(s, m)
	if awaited.Known() && awaited.IsHeld() {
		return awaited
	}
	if removal := removalInFlight(v, m); removal.Known() {
		return removal
	}
	return awaited
}

// removalInFlight returns a truncation that is removing some copy of a write or an entry, or the zero view. Of several, an entry
// stands for the one on its own node, and a write for one that is held.
func removalInFlight(v replay.View, m replay.MachineView) replay.MachineView {
	if len(v.Unfinished(catalog.Truncate)) == 0 { // each frame asks, and an account is not cheap
		return replay.MachineView{}
	}

	var all []replay.MachineView
	stake, _ := facts.StakeOf(v, m)
	for _, node := range facts.AccountOf(v, stake.Entry) {
		for _, removal := range node.Removals {
			if !removal.Open() {
				continue
			}
			if facts.IsKind(m, catalog.Entry) && node.Node == m.Node() {
				return removal
			}
			all = append(all, removal)
		}
	}

	if len(all) == 0 {
		return replay.MachineView{}
	}
	return all[max(0, slices.IndexFunc(all, replay.MachineView.IsHeld))]
}

// awaitedBy returns the first operation in flight that a machine is waiting for, or the zero view.
func awaitedBy(s *pane.Scene, m replay.MachineView) replay.MachineView {
	v := s.View
	switch {
	case !m.Known() || !m.Open() || m.Kind().Model() == catalog.Node:
		return replay.MachineView{}
	case m.Kind().Model() == catalog.Apply: // it waits for the same as its call
		for _, l := range m.Causes() {
			if call := v.Of(l.Machine); call.Known() && catalog.IsCall(call.Kind().Model()) {
				return awaitedBy(s, call)
			}
		}
	case catalog.IsCall(m.Kind().Model()):
		for _, o := range awaitedByCall(s, m) {
			if operationOf(v, o) != noOperation {
				return o
			}
		}
		return replay.MachineView{}
	}
	left := effectsMax
	return caused(v, m, &left)
}

// awaitedByCall uses the scene's critical path of a write, because each frame asks.
func awaitedByCall(s *pane.Scene, call replay.MachineView) []replay.MachineView {
	if pane.IsWrite(call) {
		return narrate.AwaitedOn(s.View, call.Machine, s.Path(call).Stretches)
	}
	return narrate.Awaited(s.View, call.Machine)
}

// effectsMax is how many effects caused looks at.
const effectsMax = 64

// caused returns the newest operation in flight that a machine has caused, directly or not. It
// looks at no more than left effects.
func caused(v replay.View, m replay.MachineView, left *int) replay.MachineView {
	for l := range m.EffectsBack {
		if *left--; *left < 0 {
			break
		}
		e := v.Of(l.Machine)
		if operationOf(v, e) != noOperation {
			return e
		}
		if e.Known() && e.Open() {
			if o := caused(v, e, left); o.Known() {
				return o
			}
		}
	}
	return replay.MachineView{}
}
