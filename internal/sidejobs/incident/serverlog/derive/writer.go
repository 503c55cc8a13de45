package derive

import (
	"cmp"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// eventWriter numbers events, and appends them to a timeline.
type eventWriter struct {
	run   *replay.Timeline
	now   sm.Time
	seq   uint64
	id    sm.ID
	batch [1]sm.Event
	err   error // the first one
}

// machineRef is a machine of the run. The zero value is none.
type machineRef struct {
	id    sm.ID
	node  string
	state sm.State
}

// advance begins a new instant, at a time or else right after the last one.
func (w *eventWriter) advance(to sm.Time) { w.now = max(w.now+1, to) }

func (w *eventWriter) add(e sm.Event) {
	w.seq++
	if e.Seq, e.At = w.seq, w.now; e.Node != "" {
		e.Life = 1 // logs do not say how often a server has started before
	}
	w.batch[0] = e
	w.err = cmp.Or(w.err, w.run.AppendPart(w.batch[:]))
}

// close ends the last instant, and returns the first error.
func (w *eventWriter) close() error {
	w.run.EndInstant()
	return w.err
}

func (w *eventWriter) create(kind *sm.Kind, node string, state sm.State, subject, label string) machineRef {
	w.id++
	w.add(sm.Event{Type: sm.Born, Machine: w.id, Node: node, Kind: kind.Name(), State: state, Key: subject, Text: label})
	return machineRef{w.id, node, state}
}

func (w *eventWriter) move(m *machineRef, to sm.State) {
	w.add(sm.Event{Type: sm.Moved, Machine: m.id, Node: m.node, From: m.state, State: to})
	m.state = to
}

// link says that a line shows something about m.
func (w *eventWriter) link(m, line machineRef) {
	w.add(sm.Event{Type: sm.Linked, Machine: line.id, Node: line.node, Other: m.id, Key: catalog.ShownBy})
}

func (w *eventWriter) number(m machineRef, key string, n int64) {
	w.add(sm.Event{Type: sm.Attributed, Machine: m.id, Node: m.node, Key: key, Num: n})
}

// flag sets an attribute if on is true.
func (w *eventWriter) flag(m machineRef, key string, on bool) {
	if on {
		w.number(m, key, 1)
	}
}

// text sets an attribute unless the text is empty.
func (w *eventWriter) text(m machineRef, key, text string) {
	if text != "" {
		w.add(sm.Event{Type: sm.Attributed, Machine: m.id, Node: m.node, Key: key, Text: text, IsText: true})
	}
}
