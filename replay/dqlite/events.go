package dqlite

import (
	"math"

	"raftscope/sm"
)

// heldMax is how many events the writer holds back, so that later lines can complete the subjects of their machines.
const heldMax = 1 << 13

// lifeKey is one life of a node in a recording.
type lifeKey struct {
	node string
	life uint32
}

// recordedMachine is a machine in a recording: one of dqlite's, or a derived one.
type recordedMachine struct {
	id    sm.ID  // zero until it is born
	birth uint64 // the number of that event
	place lifeKey
	state sm.State
}

// event completes an event of m and writes it.
func (w *eventWriter) event(m *recordedMachine, e sm.Event) {
	if w.seq == 0 {
		w.start = w.now
	}
	w.seq++
	e.Seq, e.At = w.seq, sm.Time(w.now-w.start)
	e.Wall = int64(e.At)
	e.Machine, e.Node, e.Life = m.id, m.place.node, m.place.life
	if e.Type == sm.Born {
		m.birth, w.last = e.Seq, m.id
	}
	w.events = append(w.events, e)
}

// birthOf returns the birth of m, or nil if the reader has taken it. The result is valid until the next event.
func (w *eventWriter) birthOf(m *recordedMachine) *sm.Event {
	if back := w.seq - m.birth; back < uint64(len(w.events)) {
		return &w.events[len(w.events)-1-int(back)]
	}
	return nil
}

// derive writes the birth of a machine that dqlite does not have, in the first state of its kind.
func (w *eventWriter) derive(m *recordedMachine, k *sm.Kind, subject, label string) {
	w.counts.DerivedMachines++
	m.id = w.last + 1
	w.event(m, sm.Event{Type: sm.Born, Kind: k.Name(), Key: subject, Text: label})
}

// enter moves a derived machine, unless it is in that state.
func (w *eventWriter) enter(m *recordedMachine, to sm.State) {
	if from := m.state; from != to {
		m.state = to
		w.event(m, sm.Event{Type: sm.Moved, From: from, State: to})
	}
}

// infer writes a link that no line has.
func (w *eventWriter) infer(cause, effect *recordedMachine, role string) {
	w.counts.InferredLinks++
	w.event(effect, sm.Event{Type: sm.Linked, Other: cause.id, Key: role})
}

func (w *eventWriter) number(m *recordedMachine, key string, n uint64) {
	w.event(m, sm.Event{Type: sm.Attributed, Key: key, Num: int64(min(n, math.MaxInt64))})
}

func (w *eventWriter) text(m *recordedMachine, key, text string) {
	w.event(m, sm.Event{Type: sm.Attributed, Key: key, Text: text, IsText: true})
}
