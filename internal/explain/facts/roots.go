package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// RootOf returns the root of the tree in which a machine is opened. All copies of an entry share the tree of the oldest one, from
// which the others come. Any other machine is its own root, and so is the zero view.
func RootOf(v replay.View, m replay.MachineView) replay.MachineView {
	if !m.Known() {
		return m
	}

	if first := v.FirstCopy(m.Machine); first.Known() {
		return first
	}
	return m
}

// ZeroOf returns the machine from whose birth the moments of another one are counted: the first attempt of its request, or else what
// has begun its [CauseChain]. So a moment has the same number in every tree that shows it.
func ZeroOf(v replay.View, m replay.MachineView, preferred sm.ID) replay.MachineView {
	zero := m
	for _, cause := range slices.Backward(CauseChain(v, m, preferred)) {
		c := v.Of(cause)
		lastsForMostOfRun := c.Known() && catalog.IsLongLived(c.Kind().Model())
		if lastsForMostOfRun || c.Born() > zero.Born() { // the clocks of real servers can differ
			break
		}

		zero = c
		if catalog.IsCall(c.Kind().Model()) {
			return v.Of(FirstAttempt(v, cause))
		}
	}
	return zero
}

// WithItsDiskWrite returns a copy of an entry, the disk write that stores it and, on a follower, the request that has brought both.
func WithItsDiskWrite(v replay.View, entry replay.MachineView) []replay.MachineView {
	all := []replay.MachineView{entry}
	writer := entry
	if request := CauseAs(v, entry, catalog.Brings); request.Known() {
		all = append(all, request)
		writer = request
	}

	for l := range writer.EffectsBack {
		if effect := v.Of(l.Machine); IsKind(effect, catalog.Append) {
			return append(all, effect)
		}
	}
	return all
}
