package tree

import (
	"cmp"
	"slices"
	"sort"

	"raftscope/internal/explain/timefold"
	"raftscope/sm"
)

// A request can spend milliseconds on disks, and then seconds waiting for timers. So its axis folds each pause into a band:
//
//	                 0 ms  2     4   … 1205 … 1741 ms
//	disk write       ▆▆▆▆▆▆▆▆▆▆▆✓
//	AppendEntries               ─✗···✗
//	election                           ···✓
//	removes entry 3                           ▆▆▆▆✓
//
// All bursts with disk work have one scale. An election has its own, and the timeout lies in a band.
//
// At first, the first burst alone sets the scale, and leaves half of the columns for what follows. So the bars stay where they are
// while the user steps. They change once, when a later burst has disk work.

// axisFolds has the parts of an axis with pauses.
type axisFolds struct {
	bursts   []timefold.Burst // nil if the axis is linear
	end      sm.Time          // if that is after the last burst, a band follows
	settled  bool             // no burst will follow
	segments []axisSegment    // see fold
}

// axisSegment is a burst or a band, with its columns. It lasts until the next one begins.
type axisSegment struct {
	from      sm.Time
	perColumn sm.Time
	x, w      int
	kind      segmentKind
}

type segmentKind uint8

const (
	band segmentKind = iota
	diskBurst
	otherBurst
)

// end returns the time after the last column.
func (s axisSegment) end() sm.Time { return s.from + s.perColumn*sm.Time(s.w) }

func (f *axisFolds) isFolded() bool { return len(f.segments) > 0 }

// column returns the column of a time on the axis.
func (f *axisFolds) column(at sm.Time) int {
	next := sort.Search(len(f.segments), func(i int) bool { return f.segments[i].from > at })
	s := f.segments[max(0, next-1)]
	return s.x + int(min(sm.Time(s.w-1), (at-s.from)/s.perColumn))
}

// fold divides w columns among the bursts and the bands.
func (a *timeAxis) fold(w int) {
	f := &a.folding
	f.segments = f.segments[:0]
	a.to = f.end
	if w < barMin {
		return
	}

	p := foldPlan{a: a, w: w, band: min(max(2, w/12), 5)}
	for _, b := range f.bursts {
		p.bursts = append(p.bursts, labeledBurst{b, len(a.label(b.From))})
	}
	for !p.chooseScale() {
		p.giveUpBurst()
	}
	p.place()
}

// foldPlan decides which bursts get columns, and how many.
type foldPlan struct {
	a         *timeAxis
	bursts    []labeledBurst
	w, band   int     // the columns of the axis, and of a band
	perColumn sm.Time // in bursts with disk work
	banded    sm.Time // the longest disk work that has joined a band
}

type labeledBurst struct {
	timefold.Burst
	labelWidth int
}

func (b labeledBurst) hasDisk() bool { return b.Disk > 0 }

func (p *foldPlan) endsInBand() bool { return p.bursts[len(p.bursts)-1].To < p.a.folding.end }

func (p *foldPlan) widthOf(b labeledBurst) int {
	if b.hasDisk() {
		return max(b.labelWidth, 1+int(min((b.To-b.From)/p.perColumn, sm.Time(p.w))))
	}
	return max(b.labelWidth, p.w/7)
}

// spare returns how many columns are left at the present scale. It is negative if they do not suffice.
func (p *foldPlan) spare() int {
	left := p.w
	for _, b := range p.bursts {
		left -= p.widthOf(b) + p.band
	}
	if !p.endsInBand() {
		left += p.band
	}
	return left
}

// chooseScale sets the scale of disk work, and reports whether all bursts fit.
func (p *foldPlan) chooseScale() bool {
	// Disk work in a band has one cell, so it must not be worth two at this scale.
	finest := 1 + p.banded*2/3
	if first := p.bursts[0]; !slices.ContainsFunc(p.bursts[1:], labeledBurst.hasDisk) {
		length := round(max(first.To-first.From, axisMin), tenths[:3])
		p.perColumn = max(finest, length/sm.Time(p.w/2))
		return p.spare() >= 0 || len(p.bursts) == 1
	}

	var length sm.Time
	others := 0
	for i, b := range p.bursts {
		if b.hasDisk() {
			length += b.To - b.From
		} else if i > 0 {
			others += p.widthOf(b) + p.band
		}
	}

	// A round scale seldom changes. From length on, only the labels need room.
	p.perColumn = round(max(finest, length/sm.Time(p.w)), tenths)
	for p.spare() < 0 && p.perColumn < length {
		p.perColumn = round(p.perColumn+1, tenths)
	}
	return p.spare() >= 0 && others <= p.w*2/5
}

// giveUpBurst lets a burst join the band: the oldest election, or else the shortest disk work. The first burst stays. The last
// disk work goes last, because it ends the story.
func (p *foldPlan) giveUpBurst() {
	candidates := p.bursts[1:]
	if last := len(candidates) - 1; last > 0 && candidates[last].hasDisk() {
		candidates = candidates[:last]
	}

	least := slices.MinFunc(candidates, func(a, b labeledBurst) int { return cmp.Compare(a.Disk, b.Disk) })
	p.banded = max(p.banded, least.Disk)
	p.bursts = slices.DeleteFunc(p.bursts, func(b labeledBurst) bool { return b == least })
}

// place makes the segments.
func (p *foldPlan) place() {
	f := &p.a.folding
	spare := max(0, p.spare())
	x := 0
	for i, b := range p.bursts {
		s := axisSegment{from: b.From, perColumn: p.perColumn, x: x, w: p.widthOf(b), kind: diskBurst}
		if !b.hasDisk() {
			s.kind = otherBurst
			s.perColumn = 1 + round(max(b.To-b.From, quietMin), tenths)/sm.Time(s.w)
		}

		isLast := i == len(p.bursts)-1
		if isLast && !p.endsInBand() {
			s.w += spare
			f.segments = append(f.segments, s)
			p.a.to = max(f.end, s.end()-1)
			return
		}

		pause := axisSegment{x: s.x + s.w, w: p.band}
		until := f.end
		if !isLast {
			until = p.bursts[i+1].From
		} else if f.settled {
			pause.w += spare
		}
		pause.from = min(s.end(), b.To+(until-b.To)/2) // the columns of a label may be worth more than the pause
		pause.perColumn = 1 + (until-pause.from)/sm.Time(pause.w)

		f.segments = append(f.segments, s, pause)
		x = pause.x + pause.w
	}
}
