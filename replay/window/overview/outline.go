package overview

import (
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm"
)

// Outline shows a whole run in one line. It has the digests of a long run's beginning, and reads the rest from a timeline. The zero
// value is ready. It is not safe for concurrent use.
type Outline struct {
	parts          int
	stored         []Incident    // of the digests
	anchors        []scaleAnchor // the same, and their ends
	usual, slowest []sm.Time     // of each digest that has enough writes, sorted
	slowFrom       sm.Time       // 0: no write is slow

	rest digestBuilder
	end  scaleAnchor

	cells []Cell
	marks []Incident // what each cell is marked for
}

// scaleAnchor is a moment whose place on a Scale is known.
type scaleAnchor struct {
	at       sm.Time
	instants int
}

func anchorOf(v replay.View) scaleAnchor { return scaleAnchor{v.Now(), v.Instants()} }

// A write is slow if it takes timesUsual as long as most do, and timesSpike as long as the slowest ones of a calm time. Real disks
// have spikes all the time, and these would hide the one that matters.
const (
	timesUsual = 5
	timesSpike = 3
	// stretchGap is the longest time between two slow writes that belong together.
	stretchGap = sm.Time(1e9)
)

// Parts returns how often Add was called.
func (o *Outline) Parts() int { return o.parts }

// Add adds the digest of the next events, which end at a point.
func (o *Outline) Add(d Digest, end keyframe.Point) {
	var slowest sm.Time
	for _, x := range d.Incidents {
		o.anchors, slowest = append(o.anchors, scaleAnchor{x.At, x.Instants}), max(slowest, x.Took)
	}
	if d.Usual > 0 {
		o.usual, o.slowest = insert(o.usual, d.Usual), insert(o.slowest, slowest)
		o.slowFrom = max(timesUsual*o.Usual(), timesSpike*o.slowest[len(o.slowest)/4])
	}
	o.parts++
	o.stored, o.anchors = append(o.stored, d.Incidents...), append(o.anchors, scaleAnchor{end.At, end.Instants})
	o.rest = newDigester(end.Events, end.Events/o.parts)
}

func insert(sorted []sm.Time, d sm.Time) []sm.Time {
	i, _ := slices.BinarySearch(sorted, d)
	return slices.Insert(sorted, i, d)
}

// Usual returns how long most writes take, or 0 if there are too few.
func (o *Outline) Usual() sm.Time {
	if len(o.usual) == 0 {
		return 0
	}
	return o.usual[len(o.usual)/2]
}

// Read reads the events after the digests. The timeline of end must have them all.
func (o *Outline) Read(end replay.View) {
	o.end = anchorOf(end)
	o.rest.read(end)
}

// shown yields the incidents in order, without the writes that are not slow.
func (o *Outline) shown(yield func(*Incident) bool) {
	for _, all := range [][]Incident{o.stored, o.rest.kept} {
		for i := range all {
			isUsual := all[i].Mark == MarkSlow && (o.slowFrom == 0 || all[i].Took < o.slowFrom)
			if !isUsual && !yield(&all[i]) {
				return
			}
		}
	}
}

// Cells reads a run, and returns its columns. The caller must not change them, and they are only valid until the next call.
func (o *Outline) Cells(s Scale) []Cell {
	if s.Width <= 0 {
		return nil
	}
	o.Read(s.Run)
	o.cells, o.marks = o.cells[:0], o.marks[:0]
	var turn, most Incident
	fillUpTo := func(column int) {
		for len(o.cells) < column {
			o.cells, o.marks = append(o.cells, Cell{turn.Leader, turn.Term, most.Mark}), append(o.marks, most)
			most = Incident{}
		}
	}
	// If all nodes crash at once, it is the leader's crash that ends its line.
	endsLine := func(x *Incident) bool {
		return x.Mark == most.Mark && most.Node != "" && len(o.cells) > 0 && x.Node == o.cells[len(o.cells)-1].Leader
	}
	for x := range o.shown {
		if s.To > 0 && x.At > s.To {
			break
		}

		fillUpTo(s.column(scaleAnchor{x.At, x.Instants}))
		if x.Mark == 0 {
			turn = *x
		} else if x.At >= s.From && (x.outweighs(&most) || endsLine(x)) {
			most = *x
		}
	}
	fillUpTo(s.Width)
	return o.cells
}

// Marked returns what a column of the last Cells is marked for. ok is false if it has no mark.
func (o *Outline) Marked(column int) (x Incident, ok bool) {
	if column >= 0 && column < len(o.marks) {
		x = o.marks[column]
	}
	return x, x.Mark != 0
}

// Column is Scale.Column for a time whose events are not loaded. It is an estimate.
func (o *Outline) Column(s Scale, at sm.Time) int {
	from, to := scaleAnchor{}, o.end
	i := sort.Search(len(o.anchors), func(i int) bool { return o.anchors[i].at > at })
	if i > 0 {
		from = o.anchors[i-1]
	}
	if i < len(o.anchors) {
		to = o.anchors[i]
	}
	instants := from.instants + int(share(at-from.at, to.at-from.at)*float64(to.instants-from.instants))
	return s.column(scaleAnchor{at, instants})
}

// Time returns the middle of a column, to the millisecond if that is in the column too.
func (o *Outline) Time(s Scale, column int) sm.Time {
	const us, ms = 1e3, 1e6
	begin := func(column int) sm.Time {
		return us * sm.Time(sort.Search(int(s.Run.Now()/us), func(n int) bool { return o.Column(s, us*sm.Time(n)) >= column }))
	}
	from := begin(column)
	middle := from + (begin(column+1)-from)/2
	if round := middle / ms * ms; round >= from {
		return round
	}
	return middle
}

// NextSlow returns the slowest write of the next stretch of slow ones that ends after a time, or before it if dir is negative.
func (o *Outline) NextSlow(at sm.Time, dir int) (next Incident, ok bool) {
	var worst []Incident
	var last sm.Time
	for x := range o.shown {
		switch n := len(worst); {
		case x.Mark != MarkSlow:
			continue
		case n == 0 || x.At-x.Took > last+stretchGap:
			worst = append(worst, *x)
		case x.Took > worst[n-1].Took:
			worst[n-1] = *x
		}
		last = x.At
	}
	if dir < 0 {
		slices.Reverse(worst)
	}
	if i := slices.IndexFunc(worst, func(x Incident) bool { return dir < 0 && x.At < at || dir > 0 && x.At > at }); i >= 0 {
		return worst[i], true
	}
	return next, false
}
