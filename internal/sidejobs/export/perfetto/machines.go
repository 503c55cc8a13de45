package perfetto

import (
	"slices"
	"strings"

	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The names of our own arguments. All others are attributes.
const (
	argMachine = "machine" // like exec#12
	argNode    = "node"
	argSubject = "subject"
	argLabel   = "label"
	argState   = "state" // the last one
	argOutcome = "outcome"
	argError   = "error"
)

// openSlice is a machine whose slice has begun.
type openSlice struct {
	export.Ref
	track    *kindTrack
	position int    // of its lane
	index    uint64 // of an entry or a snapshot; else zero

	state   sm.State
	outcome export.Outcome
	args    []export.Attribute // for its end
	causes  []flowID           // they end at its slice
	bytes   int                // that both take
	born    sm.Time

	caller sm.ID  // the machine that waits for its answer, or zero
	answer flowID // the one that it got, or zero

	inState              bool // the slice of a state is open
	isMoved, isFinishing bool // it is in these lists of the Writer
}

func (m *openSlice) lane() trackUUID { return m.track.lanes[m.position] }

// follow takes an event of a known machine.
func (w *Writer) follow(e export.Event) {
	m := w.open[e.Machine]
	switch e.Type {
	case sm.Born:
		w.move(w.begin(e), e)
	case sm.Moved, sm.Failed:
		if m == nil && !e.Of.Kind.Is(e.State, sm.Final) { // an entry can be applied again
			m = w.begin(e)
		}
		w.move(m, e)
	case sm.Attributed:
		w.attribute(m, e)
	case sm.Linked:
		w.link(e)
	case sm.Closed, sm.Abandoned:
		if m != nil && m.outcome == export.Running {
			w.finish(m)
		}
	}
	w.watchNode(e)
}

// begin begins the slice of a machine. If there is no lane for it, it writes an instant and returns nil.
func (w *Writer) begin(e export.Event) *openSlice {
	t := w.track(e.Of.Node, e.Of.Kind)
	if t.finishing { // else one operation after another would look like two at a time
		w.endFinished()
	}
	m := &openSlice{Ref: e.Of, track: t, born: w.out.now}
	slice := trackEvent{category: ofMachine, name: m.Kind.Name(), args: []export.Attribute{text(argMachine, m.Name())}, flows: []flowID{flowOf(m.ID)}}
	if e.Type == sm.Born {
		slice.args = appendText(appendText(slice.args, argSubject, e.Key), argLabel, e.Text)
		if _, ok := catalog.ParseRoute(e.Key); ok {
			slice.name += " " + e.Key
		} else if p, ok := catalog.ParsePosition(e.Key); ok {
			m.index = p.Index
			slice.name, slice.rare = slice.name+" "+e.Key, true // Perfetto ignores digits when it picks a color
		}
	}
	var ok bool
	if m.position, ok = w.takeLane(t); !ok {
		w.out.instant(w.overflowLane(t), slice)
		return nil
	}
	w.out.begin(m.lane(), slice)
	w.open[m.ID] = m
	return m
}

func appendText(args []export.Attribute, key, value string) []export.Attribute {
	if value == "" {
		return args
	}
	return append(args, text(key, value))
}

// move takes the new state of a machine. m is nil if it has no slice.
func (w *Writer) move(m *openSlice, e export.Event) {
	if m != nil && (m.outcome == export.Running || !m.Kind.Is(e.State, sm.Final)) {
		w.endState(m)
		m.state, m.outcome = e.State, export.Running
		if m.Kind.Is(m.state, sm.Final) && !m.waits() {
			w.finish(m)
		} else if !m.isMoved {
			m.isMoved, w.moved = true, append(w.moved, m)
		}
	}
	if e.Of.Kind.Is(e.State, sm.Failure) {
		w.fail(m, e)
	}
}

// waits reports whether an entry in a final state is still on its way to the state machine.
func (m *openSlice) waits() bool {
	if m.Kind.Name() != catalog.Entry.Name() {
		return false
	}
	state := m.Kind.StateName(m.state)
	isCommand := !slices.ContainsFunc(m.args, func(a export.Attribute) bool { return a.Key == catalog.AttrType && a.Text != catalog.TypeCommand })
	return state == catalog.Committed && isCommand || state == catalog.DqliteEntry.StateName(0) // dqlite's CREATED is final
}

// fail marks a failure twice: at its machine, and where you see those of all nodes.
func (w *Writer) fail(m *openSlice, e export.Event) {
	failure := trackEvent{category: ofFailure, name: e.Of.Kind.Name() + " " + e.Of.Kind.StateName(e.State), flows: []flowID{flowOf(e.Machine)}}
	failure.args = appendText(appendText(appendText(nil, argMachine, e.Of.Name()), argNode, e.Of.Node), argError, e.Text)
	if m != nil {
		w.out.instant(m.lane(), trackEvent{category: ofState, name: m.Kind.StateName(e.State), args: failure.args, flows: failure.flows})
		if e.Type == sm.Failed {
			w.set(m, text(argError, e.Text))
		}
	}
	w.out.instant(w.named(w.group(""), stepText+"failures"), failure)
}

// attribute keeps an attribute for the end of a slice. If that has ended, the attribute becomes an instant.
func (w *Writer) attribute(m *openSlice, e export.Event) {
	a := export.Attribute{Key: e.Key, Text: e.Text, Num: e.Num, IsText: e.IsText}
	switch a.Key {
	case "", argMachine, argSubject, argLabel, argState, argOutcome, argError:
		a.Key = "attribute-" + a.Key
	}
	// A node lives long, so it matters when its attributes change.
	if kept := m != nil && w.set(m, a); !kept || hasRoles(e.Of.Kind) {
		w.out.instant(w.laneOf(e.Of), trackEvent{category: ofAttribute, name: a.Key, args: []export.Attribute{text(argMachine, e.Of.Name()), a}})
	}
}

// set keeps an argument for the end of a slice. It returns false if there is no room.
func (w *Writer) set(m *openSlice, a export.Attribute) bool {
	if i := slices.IndexFunc(m.args, func(old export.Attribute) bool { return old.Key == a.Key }); i >= 0 {
		w.hold(m, -sizeOf(m.args[i]))
		m.args = slices.Delete(m.args, i, i+1)
	}
	if len(m.args) == export.ListMax || !w.hold(m, sizeOf(a)) {
		return false
	}
	a.Key, a.Text = strings.Clone(a.Key), strings.Clone(a.Text)
	m.args = append(m.args, a)
	return true
}

func sizeOf(a export.Attribute) int { return 64 + len(a.Key) + len(a.Text) }

// hold counts memory for a machine. It returns false if there is none left.
func (w *Writer) hold(m *openSlice, bytes int) bool {
	if w.heldBytes+bytes > heldBytesMax {
		return false
	}
	m.bytes, w.heldBytes = m.bytes+bytes, w.heldBytes+bytes
	return true
}

// laneOf returns the track for an instant of a machine.
func (w *Writer) laneOf(r export.Ref) trackUUID {
	if m := w.open[r.ID]; m != nil {
		return m.lane()
	}
	return w.overflowLane(w.track(r.Node, r.Kind))
}

func (w *Writer) beginState(m *openSlice) {
	if m.isMoved = false; m.outcome == export.Running {
		m.inState = true
		w.out.begin(m.lane(), trackEvent{category: ofState, name: m.Kind.StateName(m.state)})
	}
}

func (w *Writer) endState(m *openSlice) {
	if m.inState {
		m.inState = false
		w.out.end(m.lane(), trackEvent{})
	}
}

func (w *Writer) finish(m *openSlice) {
	w.endState(m)
	m.outcome = export.OutcomeOf(m.Kind, m.state)
	if !m.isFinishing {
		m.isFinishing, m.track.finishing, w.finished = true, true, append(w.finished, m)
	}
}

// endFinished ends the slices of the machines that have finished in this instant.
func (w *Writer) endFinished() {
	w.writeLinks()
	for _, m := range w.finished {
		if m.isFinishing, m.track.finishing = false, false; m.outcome != export.Running {
			w.end(m)
		}
	}
	w.finished = w.finished[:0]
}

func (w *Writer) end(m *openSlice) {
	w.endState(m)
	args := append(m.args, text(argState, m.Kind.StateName(m.state)), text(argOutcome, m.outcome.String()))
	w.out.end(m.lane(), trackEvent{args: args, flows: w.answer(m), flowEnds: m.causes})
	m.track.release(m.position)
	w.hold(m, -m.bytes)
	m.args, m.causes = nil, nil // it can stay in w.moved
	delete(w.open, m.ID)
}
