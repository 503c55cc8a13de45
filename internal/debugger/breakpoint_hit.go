package debugger

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// headKinds are the operations whose trees explain a hit below them.
var headKinds = append(catalog.UserRequestKinds(), catalog.Election, catalog.Truncate, catalog.Snapshot, catalog.InstallRPC)

// FocusOfHit returns what to show for a breakpoint's hit at position i. It only depends on the events, so a hit looks the same
// however the user gets there. Both are 0 if the event has no machine.
func FocusOfHit(t *replay.Timeline, i int) (subject, selected sm.ID) {
	v := t.At(stepEnd(t, i))
	m := v.Machine(t.Event(i).Machine)
	if !m.Known() {
		return 0, 0
	}

	from, _ := narrate.StepBounds(t, i)
	before := t.At(from)
	if facts.IsKind(m, catalog.Node) { // the election or the message that has changed a node says more than its life
		fields := []replay.NodeField{replay.FieldRole, replay.FieldTerm, replay.FieldLeader}
		if cause := v.CauseSince(before, m.Node(), fields); cause.Known() {
			m = cause
		}
		return m.ID(), m.ID()
	}
	return headOf(before, v, m).ID(), m.ID()
}

// headOf returns the closest operation of the headKinds that has caused m, or else m. That must still run in the step from before
// to v, or be the newest request. An older one says little about the hit, and a long run may have forgotten it.
func headOf(before, v replay.View, m replay.MachineView) replay.MachineView {
	const causesMax = 64 // a batch has many, and a damaged recording can have circles

	queue := []replay.MachineView{m}
	for i := 0; i < min(len(queue), causesMax); i++ {
		head := queue[i]
		isCurrent := head.Open() || facts.IsOpen(before.Of(head.Machine)) || head.Machine == v.LastExec().Machine
		if isCurrent && slices.Contains(headKinds, head.Kind().Model()) {
			return head
		}

		for _, link := range head.Causes() {
			if cause := v.Of(link.Machine); cause.Known() {
				queue = append(queue, cause)
			}
		}
	}
	return m
}
