package tui

import (
	"context"
	"fmt"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// changeTarget is something that changes: a machine, a node, or a cell of a node's log.
type changeTarget struct {
	machine sm.ID
	node    string
	index   uint64           // of the cell; 0: the node itself
	field   replay.NodeField // of the node; empty: any of shownFields
}

// shownFields are the fields of a node that the screen shows.
var shownFields = []replay.NodeField{
	replay.FieldRole, replay.FieldTerm, replay.FieldLast, replay.FieldCommit, replay.FieldApplied, replay.FieldSnapshot,
}

// fields returns the fields of a node that count.
func (of changeTarget) fields() []replay.NodeField {
	if of.field != "" {
		return []replay.NodeField{of.field}
	}
	return shownFields
}

// lastChange is the change that the cursor last went to. The next search continues before it.
type lastChange struct {
	replay.Change
	run      *replay.Timeline
	events   int // of the moment that the cursor went to
	of       changeTarget
	selected changeTarget // what the cursor was on then. It has no field, and cannot be on every cell.
}

// reach notes that the cursor has gone to a change of a target, after some events of a run, and what it is on there.
func (c *lastChange) reach(change replay.Change, of changeTarget, run *replay.Timeline, events int, selected changeTarget) {
	*c = lastChange{Change: change, run: run, events: events, of: of, selected: selected}
}

// forget lets the next search begin at the moment on the screen.
func (c *lastChange) forget() { *c = lastChange{} }

// move lets go of a timeline that another one has replaced.
func (c *lastChange) move(from, to *replay.Timeline) {
	if c.run == from {
		c.run, c.Of = to, nil
	}
}

// target returns what the cursor is on.
func (d *display) target() changeTarget {
	s := d.scene
	if p, ok := d.focused().(pane.LogPane); ok {
		if node, index := p.Cell(s); node != "" {
			return changeTarget{node: node, index: index}
		}
	}
	if w := s.Machine(); s.Node == "" && w.Known() && w.Kind().Model() == catalog.Node {
		return changeTarget{node: w.Node()}
	}
	if s.Node != "" {
		return changeTarget{node: s.Node}
	}
	return changeTarget{machine: s.Selected}
}

// holds reports whether the cursor has stayed at the change.
func (c *lastChange) holds(d *display) bool {
	t := d.scene.View.Timeline()
	if c.run != t || d.scene.View.Events() != c.events {
		return false
	}
	// The list of events selects the machine of the newest event by itself.
	return d.target() == c.selected || d.view == viewEvents && d.scene.Selected == t.Event(c.events-1).Machine
}

// selectedChanged goes to the last change of what is selected.
func (m *Model) selectedChanged() {
	of := m.display.target()
	if m.changed.holds(&m.display) {
		of = m.changed.of
	}
	if of.node == "" && !m.scene.View.Machine(of.machine).Known() {
		m.message.say("first select an operation, a node or an entry that exists at this moment")
		return
	}
	m.goToChange(of)
}

// goToChange moves the cursor after the last change of a target, and says what changed. It returns
// false if there is none.
func (m *Model) goToChange(of changeTarget) bool {
	v := m.scene.View
	if m.changed.holds(&m.display) && m.changed.of == of {
		v = v.Timeline().At(m.changed.From)
	}
	return m.goToChangeIn(of, v)
}

// goToChangeIn is goToChange for the last change in a view.
func (m *Model) goToChangeIn(of changeTarget, v replay.View) bool {
	t := v.Timeline()
	c, text, ok := of.lastChange(v)
	switch term := t.At(v.Events()).ForgottenTerm(of.node, of.index); {
	case !ok && term > 0: // a keyframe has the last change of everything else
		entry := cond.Ref{Form: cond.EntryAt, Kind: catalog.Entry.Name(), Node: of.node, Term: term, Index: of.index}
		m.runSeek(m.cursor().Visit(func(ctx context.Context) (replay.View, error) {
			pinned, _, err := window.With(ctx, v, entry)
			if err != nil {
				return pinned, err
			}
			c, ok := pinned.CellChange(of.node, of.index)
			if !ok {
				return pinned, window.ErrStale
			}
			return window.RunOf(t).At(ctx, c.Event+1)
		}, func() { m.goToChangeIn(of, m.scene.View) }))
		return true
	case !ok:
		m.runSeek(debugger.None(-1, "change of "+m.scene.Alias.In(text)))
		return false
	case c.Event+1 < window.ExactFrom(t):
		whole, before := m.currentBranch().Whole(), v.Events()
		m.runSeek(m.cursor().Visit(func(ctx context.Context) (replay.View, error) {
			return debugger.WithMachine(ctx, of.machine)(whole.At(ctx, c.Event+1))
		}, func() {
			part := m.dbg.Window().Part()
			m.goToChangeIn(of, part.At(min(before, part.EndOfInstant(c.Event))))
		}))
		return true
	}
	events, cause := c.Event+1, replay.MachineView{}
	if of.node != "" && of.index == 0 {
		for events < v.Events() && !t.IsSettled(events) { // half an instant shows a state that never existed
			events++
		}
		if cause = t.At(events).Of(causeOf(t, c.Event, of.node, of.fields()).Machine); cause.Known() {
			text += causeClause(t.At(events), cause)
		}
	}
	m.runSeek(m.cursor().JumpBack(events))
	m.updateScene()
	switch node := pane.SelectNode(m.scene.View, of.node); {
	case c.Of != nil:
		m.scene.Choose(pane.Select{Machine: c.Of.ID()})
	case of.field != "" && cause.Known():
		m.display.pick(cause.ID())
	case of.field != "": // what the node has done lately says more than an unrelated write
		m.display.pick(node.Machine)
		m.scene.Choose(node)
	default:
		if cause.Known() && m.display.focus == regionCluster { // the cursor stays on the node
			m.subjects().pick(&m.scene, cause.ID())
		}
		m.scene.Choose(node)
	}
	if of.machine != 0 && m.display.view == viewTree && m.display.focus == regionSubject && !m.subjects().wantsOverview() {
		m.display.showSelected()
	}
	m.changed.reach(c, of, m.dbg.Window().Part(), events, m.display.target())
	m.message.say(m.scene.Alias.In(text))
	return true
}

// lastChange returns the last change in a view, and says what changed. If there is none, the text
// names the target.
func (of changeTarget) lastChange(v replay.View) (c replay.Change, text string, ok bool) {
	t := v.Timeline()
	switch {
	case of.node == "":
		if c, ok = v.Machine(of.machine).LastChange(); !ok {
			return c, "this operation", false
		}
		return c, narrate.MachineChange(t, c), true
	case of.index > 0:
		if c, ok = v.CellChange(of.node, of.index); !ok {
			return c, fmt.Sprintf("%s's log at index %d", of.node, of.index), false
		}
		return c, narrate.CellChange(t, c, of.node, of.index), true
	}
	fields, name := of.fields(), of.node
	if of.field != "" {
		name += "'s " + of.field.Noun()
	}
	if c, ok = v.FieldChange(of.node, fields); !ok {
		return c, name, false
	}
	return c, narrate.FieldChange(t, c, of.node, fields), true
}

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
