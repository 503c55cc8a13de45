package overview

import (
	"cmp"
	"maps"
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Incident is an event that an overview shows. Without a Mark, it says who leads from there on.
type Incident struct {
	Event    int     `json:"event"` // its position
	At       sm.Time `json:"at"`
	Instants int     `json:"instants"` // so far, with its own
	Mark     Mark    `json:"mark,omitempty"`
	Node     string  `json:"node,omitempty"` // that the mark is about, if it is about one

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

func (x *Incident) sort() int {
	switch x.Mark {
	case 0:
		return sortTurn
	case MarkSlow:
		return sortWrite
	}
	return sortMark
}

// outweighs reports whether x matters more than an earlier incident.
func (x *Incident) outweighs(earlier *Incident) bool {
	return cmp.Or(cmp.Compare(x.Mark, earlier.Mark), cmp.Compare(x.Took, earlier.Took)) > 0
}

// DigestOf returns the digest of the events from a position up to a view.
func DigestOf(v replay.View, from int) Digest {
	r := newDigester(from, v.Events()-from)
	took := r.read(v)
	d := Digest{Incidents: r.kept, Notable: r.notable}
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

// digestBuilder reads a growing part of a run once. It holds no timeline, so any that has the next events will do. The zero value is
// for a short run: it keeps every incident, and ignores writes.
type digestBuilder struct {
	from, next int
	each       int        // events in a section
	kept       []Incident // in order
	notable    int
}

func newDigester(from, events int) digestBuilder {
	return digestBuilder{from: from, next: from, each: max(0, events)/sections + 1}
}

// read reads the new events of a view, and returns how long the writes took that ended there.
func (r *digestBuilder) read(v replay.View) (took []sm.Time) {
	if v.Events() <= r.next {
		return nil
	}
	t, old := v.Timeline(), len(r.kept)
	keep := func(event int, x Incident) {
		then := t.At(event + 1)
		x.Event, x.At, x.Instants = event, then.Now(), then.Instants()
		r.kept = append(r.kept, x)
	}
	var turns Leaders
	for i := t.NextNotable(r.next-1, 1); i >= 0 && i < v.Events(); i = t.NextNotable(i, 1) {
		r.notable++
		if turns = turns[:0]; turns.Note(t, i) {
			keep(i, Incident{Leader: turns[0].Leader.Node, Term: turns[0].Term})
		}
		if mark, node := markOf(t, i); mark != 0 {
			keep(i, Incident{Mark: mark, Node: node})
		}
	}
	faults := v.Faults()
	seen, _ := slices.BinarySearch(faults, uint32(r.next))
	for _, i := range faults[seen:] {
		keep(int(i), Incident{Mark: MarkFault})
	}
	if r.each > 0 {
		for i, exec := range v.Finished(catalog.Exec, r.next) {
			if m := v.Of(exec); m.Known() && !m.Interrupted() && isWrite(m) {
				_, d := m.Motion()
				keep(i, Incident{Mark: MarkSlow, Write: m.ID(), Took: d})
				took = append(took, d)
			}
		}
	}
	slices.SortStableFunc(r.kept[old:], func(a, b Incident) int { return cmp.Compare(a.Event, b.Event) })
	if r.each > 0 {
		r.thin()
	}
	r.next = v.Events()
	return took
}

// isWrite reports whether an exec is a write. A call of an app's handler only becomes one by proposing something.
func isWrite(exec replay.MachineView) bool {
	proposes := func(l replay.Link) bool { return l.Role == catalog.Proposes }
	return exec.Number(catalog.AttrServed) == 0 || slices.ContainsFunc(exec.Effects(), proposes)
}

// thin leaves each section its last turn, and the first of its most important marks and of its slowest writes.
func (r *digestBuilder) thin() {
	best := map[int]int{} // positions in kept, by section and sort
	for i, x := range r.kept {
		place := (x.Event-r.from)/r.each*sorts + x.sort()
		if rival, taken := best[place]; !taken || x.Mark == 0 || x.outweighs(&r.kept[rival]) {
			best[place] = i
		}
	}
	var left []Incident
	for _, i := range slices.Sorted(maps.Values(best)) {
		left = append(left, r.kept[i])
	}
	r.kept = left
}
