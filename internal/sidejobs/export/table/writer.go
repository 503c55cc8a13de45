package table

import (
	"crypto/sha256"
	"fmt"
	"math"
	"time"

	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Writer is the export.Writer that fills the tables.
type Writer struct {
	facts runFacts

	machines, moves, links, attributes, remarks, runs *rowWriter
	all                                               []*rowWriter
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
	// A row has the same columns whatever it is about, so any one defines them.
	ref := export.Ref{Kind: catalog.Exec}
	event := export.Event{Event: &sm.Event{}, Of: ref, Cause: ref}
	w.machines = define(w, "machines", (*rowWriter).addMachine, parse(&export.Machine{Ref: ref}))
	w.moves = define(w, "moves", (*rowWriter).addMove, event)
	w.links = define(w, "links", (*rowWriter).addLink, event)
	w.attributes = define(w, "attributes", (*rowWriter).addAttribute, event)
	w.remarks = define(w, "remarks", (*rowWriter).addRemark, event)
	w.runs = define(w, "runs", (*rowWriter).addRun, &w.facts)
	for _, s := range w.all {
		s.to = open(s.Table)
	}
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
		return w.remarks.addRemark(e)
	case e.Refused:
	case e.Type == sm.Born || e.Type == sm.Moved || e.Type == sm.Failed:
		return w.moves.addMove(e)
	case e.Type == sm.Attributed:
		return w.attributes.addAttribute(e)
	case e.Type == sm.Linked:
		w.facts.links++
		return w.links.addLink(e)
	}
	return nil
}

// Machine implements export.Writer.
func (w *Writer) Machine(m *export.Machine) error {
	w.facts.machines++
	return w.machines.addMachine(parse(m))
}

// End implements export.Writer.
func (w *Writer) End(e export.Ending) error {
	w.facts.Ending, w.facts.now = e, max(w.facts.now, e.At)
	if err := w.runs.addRun(&w.facts); err != nil {
		return err
	}
	for _, s := range w.all {
		if err := s.to.End(); err != nil {
			return err
		}
	}
	return nil
}

// runFacts is what is known about the run so far.
type runFacts struct {
	export.Run
	export.Ending
	key Value // the column run
	now sm.Time

	events, machines, links uint64
}

// date returns the date and time of a moment. It is NULL if the run has no date, or if 64 bits of nanoseconds cannot hold the result.
func (f *runFacts) date(at sm.Time) Value {
	t := f.Header.Start.Add(time.Duration(at))
	return nullUnless(!f.Header.Start.IsZero() && t.Unix() >= 0 && t.Unix() < math.MaxInt64/int64(time.Second), number(t.UnixMicro()))
}

// rowWriter fills a table cell by cell. Until it has an Encoder, the cells only define its columns.
type rowWriter struct {
	Table
	run *runFacts
	row []Value // the first cell is for the column run
	to  Encoder
}

// define adds a table with the columns of a sample row.
func define[T any](w *Writer, name string, addRow func(*rowWriter, T) error, sample T) *rowWriter {
	s := &rowWriter{Name: name, run: &w.facts}
	s.text("run", "")
	addRow(s, sample) // only an Encoder can fail
	w.all = append(w.all, s)
	return s
}

func (s *rowWriter) cell(column string, typ Type, v Value) {
	if s.to == nil {
		s.Columns = append(s.Columns, Column{column, typ})
	}
	s.row = append(s.row, v)
}

func (s *rowWriter) text(column, value string) { s.cell(column, Text, text(value)) }

func (s *rowWriter) endRow() (err error) {
	if s.to != nil {
		s.row[0] = s.run.key
		err = s.to.Row(s.row)
	}
	s.row = s.row[:1]
	return err
}
