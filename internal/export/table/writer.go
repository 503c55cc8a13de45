package table

import (
	"crypto/sha256"
	"fmt"
	"math"
	"time"

	"raftscope/internal/export"
	"raftscope/sm"
)

// Writer is the export.Writer that fills the tables.
type Writer struct {
	facts facts

	machines   sheet[*machine]
	moves      sheet[export.Event]
	links      sheet[export.Event]
	attributes sheet[export.Event]
	remarks    sheet[export.Event]
	runs       sheet[*facts]
}

// All returns the tables. The last one is runs.
func All() (all []Table) {
	New(func(t Table) Encoder {
		all = append(all, t)
		return nil
	})
	return all
}

// New returns a Writer that has not written anything yet. It calls open for each table, in the order of [All].
func New(open func(Table) Encoder) *Writer {
	w := &Writer{}
	w.machines = newSheet("machines", machineFields(&w.facts), open)
	w.moves = newSheet("moves", moveFields(&w.facts), open)
	w.links = newSheet("links", linkFields(&w.facts), open)
	w.attributes = newSheet("attributes", attributeFields(&w.facts), open)
	w.remarks = newSheet("remarks", remarkFields(&w.facts), open)
	w.runs = newSheet("runs", runFields(), open)
	return w
}

// Begin implements export.Writer.
func (w *Writer) Begin(r export.Run) error {
	// The digest would be a better key, but it is only known at the end. Files of different runs often have the same name.
	sum := sha256.Sum256(fmt.Appendf(nil, "%d %d", r.Header.Start.UnixNano(), r.Header.Seed))
	w.facts.Run, w.facts.key = r, text(fmt.Sprintf("%s@%x", r.Name, sum[:4]))
	return nil
}

// Event implements export.Writer. It leaves out refused events, so that every machine in a table is in machines.
func (w *Writer) Event(e export.Event) error {
	w.facts.events++
	w.facts.now = max(w.facts.now, e.At)
	switch {
	case e.IsRemark():
		return w.remarks.add(e)
	case e.Refused:
	case e.Type == sm.Born || e.Type == sm.Moved || e.Type == sm.Failed:
		return w.moves.add(e)
	case e.Type == sm.Attributed:
		return w.attributes.add(e)
	case e.Type == sm.Linked:
		w.facts.links++
		return w.links.add(e)
	}
	return nil
}

// Machine implements export.Writer.
func (w *Writer) Machine(m *export.Machine) error {
	w.facts.machines++
	return w.machines.add(parse(m))
}

// End implements export.Writer.
func (w *Writer) End(e export.Ending) error {
	w.facts.Ending, w.facts.now = e, max(w.facts.now, e.At)
	if err := w.runs.add(&w.facts); err != nil {
		return err
	}
	for _, to := range []Encoder{w.machines.to, w.moves.to, w.links.to, w.attributes.to, w.remarks.to, w.runs.to} {
		if err := to.End(); err != nil {
			return err
		}
	}
	return nil
}

// facts is what is known about the run so far.
type facts struct {
	export.Run
	export.Ending
	key Value // the column run
	now sm.Time

	events, machines, links uint64
}

// date returns the date and time of a moment. It is NULL if the run has no date, or if 64 bits of nanoseconds cannot hold the result.
func (f *facts) date(at sm.Time) Value {
	t := f.Header.Start.Add(time.Duration(at))
	return when(!f.Header.Start.IsZero() && t.Unix() >= 0 && t.Unix() < math.MaxInt64/int64(time.Second), number(t.UnixMicro()))
}

// field is a column, and how to get its value from a T.
type field[T any] struct {
	name  string
	typ   Type
	value func(T) Value
}

// sheet is a table that has a row for each T.
type sheet[T any] struct {
	fields []field[T]
	row    []Value
	to     Encoder
}

func newSheet[T any](name string, fields []field[T], open func(Table) Encoder) sheet[T] {
	t := Table{Name: name}
	for _, f := range fields {
		t.Columns = append(t.Columns, Column{f.name, f.typ})
	}
	return sheet[T]{fields, make([]Value, len(fields)), open(t)}
}

func (s *sheet[T]) add(x T) error {
	for i, f := range s.fields {
		s.row[i] = f.value(x)
	}
	return s.to.Row(s.row)
}
