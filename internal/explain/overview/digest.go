package overview

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/leaders"
	"raftscope/replay"
	"raftscope/sm"
)

// Incident is an event that the overview of a long run shows. Without a Mark, it says who leads from there on.
type Incident struct {
	Event    int     `json:"event"` // its position
	At       sm.Time `json:"at"`
	Instants int     `json:"instants"` // so far, with its own
	Mark     Mark    `json:"mark,omitempty"`

	Leader string `json:"leader,omitempty"`
	Term   uint64 `json:"term,omitempty"`

	Write sm.ID   `json:"write,omitempty"` // with MarkSlow: it ends at the event
	Took  sm.Time `json:"took,omitempty"`
}

// Digest is what an Outline needs to know of a part of a run.
type Digest struct {
	Incidents []Incident `json:"incidents,omitempty"` // in order. Those with MarkSlow are only the slowest writes of their time
	Notable   int        `json:"notable,omitempty"`   // how many of its events are
	Usual     sm.Time    `json:"usual,omitempty"`     // the median of its writes; 0 if there are too few
}

const (
	// sections is into how many a digest divides its events. Each keeps an incident of each sort.
	sections = 32
	// usualMin is the least number of writes whose median is not chance.
	usualMin = 5
)

// The sorts of incidents.
const (
	sortTurn = iota
	sortMark
	sortWrite
	sorts
)

// DigestOf returns the digest of the events from a position up to a view.
func DigestOf(v replay.View, from int) Digest {
	r := newDigester(from, v.Events()-from)
	took := r.read(v)
	d := Digest{Incidents: r.incidents(nil), Notable: r.notable}
	if slices.Sort(took); len(took) >= usualMin {
		d.Usual = took[len(took)/2]
	}
	return d
}

// Fits reports whether d can be the digest of the events between two positions. One from a file may be anything.
func (d *Digest) Fits(from, to int) bool {
	for _, x := range d.Incidents {
		if x.Event < from || x.Event >= to || x.Mark >= marksEnd || x.Instants < 0 || x.Instants > to {
			return false
		}
		from = x.Event
	}
	return len(d.Incidents) <= sorts*sections
}

// digester reads a growing part of a run once. It holds no timeline, so any that has the next events will do.
type digester struct {
	from, next int
	each       int                // events in a section
	kept       [][sorts]*Incident // by section
	notable    int
}

func newDigester(from, events int) digester {
	return digester{from: from, next: from, each: max(0, events)/sections + 1}
}

// read reads the new events of a view, and returns how long the writes took that ended there.
func (r *digester) read(v replay.View) (took []sm.Time) {
	t := v.Timeline()
	var turns leaders.History
	for i := t.NextNotable(r.next-1, 1); i >= 0 && i < v.Events(); i = t.NextNotable(i, 1) {
		r.notable++
		if turns = turns[:0]; turns.Note(t, i) {
			*r.place(i, sortTurn) = Incident{Leader: turns[0].Leader.Node, Term: turns[0].Term}.at(t, i)
		}
		r.mark(t, i, markOf(t, i))
	}
	faults := v.Faults()
	old, _ := slices.BinarySearch(faults, uint32(r.next))
	for _, i := range faults[old:] {
		r.mark(t, int(i), MarkFault)
	}
	for i, exec := range facts.FinishedWrites(v, r.next) {
		if m := v.Of(exec); m.Known() && !m.Interrupted() {
			_, d := m.Motion()
			if x := r.place(i, sortWrite); x.Write == 0 || d > x.Took {
				*x = Incident{Mark: MarkSlow, Write: m.ID(), Took: d}.at(t, i)
			}
			took = append(took, d)
		}
	}
	r.next = max(r.next, v.Events())
	return took
}

// mark keeps the first event of a section with its most important mark.
func (r *digester) mark(t *replay.Timeline, i int, mark Mark) {
	if mark == 0 {
		return
	}
	if x := r.place(i, sortMark); mark > x.Mark {
		*x = Incident{Mark: mark}.at(t, i)
	}
}

// place returns where the section of an event keeps an incident.
func (r *digester) place(event, sort int) *Incident {
	n := (event - r.from) / r.each
	for len(r.kept) <= n {
		r.kept = append(r.kept, [sorts]*Incident{})
	}
	if r.kept[n][sort] == nil {
		r.kept[n][sort] = &Incident{}
	}
	return r.kept[n][sort]
}

func (x Incident) at(t *replay.Timeline, event int) Incident {
	v := t.At(event + 1)
	x.Event, x.At, x.Instants = event, v.Now(), v.Instants()
	return x
}

// incidents appends those that are kept, in order.
func (r *digester) incidents(all []Incident) []Incident {
	old := len(all)
	for _, section := range r.kept {
		for _, x := range section {
			if x != nil {
				all = append(all, *x)
			}
		}
	}
	slices.SortStableFunc(all[old:], func(a, b Incident) int { return cmp.Compare(a.Event, b.Event) })
	return all
}
