package tui

import (
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// causeOf returns what has changed one of a node's fields in the instant of the event at position i, or the zero view.
func causeOf(t *replay.Timeline, i int, node string, fields []replay.Field) replay.MachineView {
	from, to := narrate.Bounds(t, i)
	return t.At(to).CauseSince(t.At(from), node, fields)
}

// because names a cause, as the end of a sentence. It is empty if the headline says it better.
func because(v replay.View, cause replay.MachineView) string {
	if kind := cause.Kind().Model(); kind != catalog.Election && !catalog.IsMessage(kind) {
		return ""
	}
	return ", because of " + cause.Node() + "'s " + narrate.LabelOf(v, cause.Machine).What
}

// showNewTerm makes the cause the subject if the event at position i is how a node enters a new term, and reports whether it is.
func (d *display) showNewTerm(i int) bool {
	e := d.run().Event(i)
	if w := d.run().Machine(e.Machine); w != nil && w.Kind().Model() != catalog.Node && w.Kind().Model() != catalog.Meta {
		return false
	}
	cause := d.scene.View.Of(causeOf(d.run(), i, e.Node, []replay.Field{replay.FieldTerm}).Machine)
	if cause.Known() {
		d.pick(cause.ID())
	}
	return cause.Known()
}

// showNewTermAt is showNewTerm for all events in the instant that ends at a moment.
func (d *display) showNewTermAt(events int) {
	from, _ := narrate.Bounds(d.run(), events-1)
	for i := from; i < events; i++ {
		if e := d.run().Event(i); e.Type == sm.Attributed && e.Key == catalog.AttrTerm && d.showNewTerm(i) {
			return
		}
	}
}
