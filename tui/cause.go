package tui

import (
	"slices"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// changers are the kinds of machines that change a field of their node, the most telling one first. No link says which
// one did, but it moves in the same instant.
var changers = map[replay.Field][]*sm.Kind{
	replay.FieldTerm:     {catalog.Meta, catalog.Vote, catalog.AppendFollower, catalog.Install, catalog.Election},
	replay.FieldVote:     {catalog.Meta},
	replay.FieldRole:     roleChangers,
	replay.FieldLeader:   roleChangers,
	replay.FieldLast:     {catalog.Truncate, catalog.Install, catalog.AppendFollower, catalog.Entry, catalog.Snapshot},
	replay.FieldCommit:   {catalog.AppendFollower, catalog.AppendRPC, catalog.Install, catalog.Append},
	replay.FieldApplied:  {catalog.Install, catalog.Restore, catalog.Entry},
	replay.FieldSnapshot: {catalog.Install, catalog.Restore, catalog.Snapshot},
}

var roleChangers = []*sm.Kind{
	catalog.Vote, catalog.AppendFollower, catalog.Install, catalog.Meta, catalog.Election, catalog.ConfigChange, catalog.AppendRPC, catalog.Heartbeat,
}

// causeOf returns the message, the election or the request that has changed one of a node's fields in the instant of
// the event at position i. It is the zero view if none has changed, or if the events do not say why.
func causeOf(t *replay.Timeline, i int, node string, fields []replay.Field) replay.MachineView {
	from, to := narrate.Bounds(t, i)
	before, after := t.At(from), t.At(to)
	if before.Node(node).Life != after.Node(node).Life || !after.Node(node).Up {
		return replay.MachineView{} // a start or a crash changes everything
	}
	for _, f := range fields {
		if before.Field(node, f) == after.Field(node, f) {
			continue
		}
		for _, kind := range changers[f] {
			for k := to - 1; k >= from; k-- {
				e := t.Event(k)
				if m := after.Machine(e.Machine); m.Known() && m.Node() == node && m.Kind().Model() == kind && e.Type != sm.Attributed {
					return origin(after, m)
				}
			}
		}
	}
	return replay.MachineView{}
}

// serves are the links from what a node was asked to do, to its work for that.
var serves = []string{
	catalog.ArrivesAs, catalog.Persists, catalog.TruncatesBy, catalog.StoresBy, catalog.Writes, catalog.RestoresBy, catalog.Brings,
	catalog.Becomes, catalog.Proposes, catalog.Asserts,
}

// origin returns what made a node do some work.
func origin(v replay.View, m replay.MachineView) replay.MachineView {
	for range len(serves) { // a damaged recording can have circles
		causes := m.Causes()
		i := slices.IndexFunc(causes, func(l replay.Link) bool { return v.Of(l.Machine).Known() && slices.Contains(serves, l.Role) })
		if i < 0 {
			break
		}
		m = v.Of(causes[i].Machine)
	}
	return m
}

// because names a cause, as the end of a sentence. It is empty if the headline says it better.
func because(v replay.View, cause replay.MachineView) string {
	if kind := cause.Kind().Model(); kind != catalog.Election && !catalog.IsMessage(kind) {
		return ""
	}
	return ", because of " + cause.Node() + "'s " + narrate.LabelOf(v, cause.Machine).What
}

// showNewTerm makes the cause the subject if the event at position i is how a node enters a new term, and reports whether it is.
func (m *Model) showNewTerm(i int) bool {
	e := m.run.Event(i)
	if w := m.run.Machine(e.Machine); w != nil && w.Kind().Model() != catalog.Node && w.Kind().Model() != catalog.Meta {
		return false
	}
	cause := m.scene.View.Of(causeOf(m.run, i, e.Node, []replay.Field{replay.FieldTerm}).Machine)
	if cause.Known() {
		m.pick(cause.ID())
	}
	return cause.Known()
}

// showNewTermAt is showNewTerm for all events in the instant that ends at a moment.
func (m *Model) showNewTermAt(events int) {
	from, _ := narrate.Bounds(m.run, events-1)
	for i := from; i < events; i++ {
		if e := m.run.Event(i); e.Type == sm.Attributed && e.Key == catalog.AttrTerm && m.showNewTerm(i) {
			return
		}
	}
}
