package replay

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Describe returns the event at position i as one line without its time: the node, the machine,
// and what happened to it. It leaves out real durations unless real is set.
func (t *Timeline) Describe(i int, real bool) string {
	return string(t.appendDescription(nil, i, real))
}

// appendDescription appends what Describe returns. It allocates nothing if b has room: conditions
// search the text of every event of a run.
func (t *Timeline) appendDescription(b []byte, i int, real bool) []byte {
	e := t.Event(i)
	switch e.Type {
	case sm.Note, sm.Command:
		return appendAll(b, e.Type.String(), ": ", e.Text)
	case sm.Log:
		return appendAll(b, e.Node, " log ", e.Key, ": ", e.Text)
	}
	m := t.machineOrStub(e.Machine)
	if m == nil {
		b = appendAll(b, e.Type.String(), " of operation ")
		return strconv.AppendUint(b, uint64(e.Machine), 10)
	}
	if e.Node != "" {
		b = appendAll(b, e.Node, " ")
	}
	return t.appendWhat(append(m.appendName(b), ' '), m, &e, real)
}

// appendWhat appends what happened to a machine.
func (t *Timeline) appendWhat(b []byte, m *Machine, e *sm.Event, real bool) []byte {
	kind := m.Kind()
	switch e.Type {
	case sm.Born:
		b = appendAll(b, "born ", kind.StateName(e.State))
		start := len(b)
		b = append(b, ": "...)
		if b = appendAbout(b, m); len(b) == start+len(": ") {
			b = b[:start]
		}
		return appendDue(b, e)
	case sm.Moved:
		return appendDue(appendMove(b, kind, e), e)
	case sm.Failed:
		if b = appendMove(b, kind, e); e.Text == "" {
			return b
		}
		return human.AppendClip(append(b, ": "...), e.Text, reasonMax)
	case sm.Linked:
		b = append(b, "caused by "...)
		if c := t.machineOrStub(e.Other); c != nil {
			b = c.appendName(b)
		} else {
			b = strconv.AppendUint(append(b, "operation "...), uint64(e.Other), 10)
		}
		return appendAll(b, " (", e.Key, ")")
	case sm.Attributed:
		return appendValue(appendAll(b, e.Key, "="), e, real)
	case sm.Violation:
		return appendAll(b, "VIOLATION: ", e.Text)
	}
	return append(b, e.Type.String()...)
}

func appendAll(b []byte, texts ...string) []byte {
	for _, text := range texts {
		b = append(b, text...)
	}
	return b
}

func appendMove(b []byte, kind *Kind, e *sm.Event) []byte {
	return appendAll(b, kind.StateName(e.From), " > ", kind.StateName(e.State))
}

func appendDue(b []byte, e *sm.Event) []byte {
	if e.Due <= e.At {
		return b
	}
	return human.AppendExact(append(b, ", due +"...), e.Due-e.At)
}

func appendValue(b []byte, e *sm.Event, real bool) []byte {
	switch {
	case sm.IsReal(e.Key) && !real:
		return append(b, "..."...)
	case e.IsText:
		return human.AppendClip(b, e.Text, reasonMax)
	case catalog.IsTime(e.Key):
		return human.AppendExact(b, sm.Time(e.Num))
	}
	return strconv.AppendInt(b, e.Num, 10)
}

// What returns what happened at position i, clipped to width characters. It is Describe without
// the node and the machine, for lists that have columns for them.
func (t *Timeline) What(i int, real bool, width int) string {
	e := t.Event(i)
	width = max(0, width-1)
	e.Text, e.Key = human.Clip(e.Text, width), human.Clip(e.Key, width) // a value can have a million characters
	b := make([]byte, 0, 128)
	switch m := t.machineOrStub(e.Machine); {
	case e.Type == sm.Note || e.Type == sm.Command:
		b = appendAll(b, e.Type.String(), ": ", e.Text)
	case e.Type == sm.Log:
		b = appendAll(b, e.Key, ": ", e.Text)
	case m == nil:
		b = append(b, e.Type.String()...)
	default:
		b = t.appendWhat(b, m, &e, real)
	}
	return human.Clip(string(b), width)
}
