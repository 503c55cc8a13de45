package tui

import (
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// causeOf returns what has changed one of a node's fields in the instant of the event at position i, or the zero view.
func causeOf(t *replay.Timeline, i int, node string, fields []replay.NodeField) replay.MachineView {
	from, to := narrate.StepBounds(t, i)
	return t.At(to).CauseSince(t.At(from), node, fields)
}

// causeClause names a cause, as the end of a sentence. It is empty if the headline says it better.
func causeClause(v replay.View, cause replay.MachineView) string {
	if kind := cause.Kind().Model(); kind != catalog.Election && !catalog.IsMessage(kind) {
		return ""
	}
	return ", because of " + cause.Node() + "'s " + narrate.LabelOf(v, cause.Machine).What
}

// showNewTerm makes the cause the subject if the event at position i is how a node enters a new term, and reports whether it is.
func (d *display) showNewTerm(i int) bool {
	e := d.timeline().Event(i)
	if w := d.timeline().Machine(e.Machine); w != nil && w.Kind().Model() != catalog.Node && w.Kind().Model() != catalog.Meta {
		return false
	}
	cause := d.scene.View.Of(causeOf(d.timeline(), i, e.Node, []replay.NodeField{replay.FieldTerm}).Machine)
	if cause.Known() {
		d.pick(cause.ID())
	}
	return cause.Known()
}

// showNewTermAt is showNewTerm for all events in the instant that ends at a moment.
func (d *display) showNewTermAt(events int) {
	from, _ := narrate.StepBounds(d.timeline(), events-1)
	for i := from; i < events; i++ {
		if e := d.timeline().Event(i); e.Type == sm.Attributed && e.Key == catalog.AttrTerm && d.showNewTerm(i) {
			return
		}
	}
}
