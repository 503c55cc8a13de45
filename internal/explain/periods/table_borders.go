package periods

import (
	"cmp"
	"container/heap"
	"math"
	"slices"
	"sort"

	"raftscope/internal/explain/latency"
	"raftscope/sm"
)

// This file decides where the borders lie. It begins with the shortest periods, and joins the two neighbors that are most alike,
// until all are unlike. First it only joins between events, so that a change which an event causes gets its border there.

// periodShape is what the borders depend on.
type periodShape struct {
	first, end int // its parts
	afterEvent bool

	took, leaderless  sm.Time
	ok, errors, reads int
	retried, open     int // a retried write is still open
	waits             []latency.CauseWait
	waited            sm.Time
	behind            int
}

func shapeOf(p *Period) periodShape {
	s := periodShape{took: p.Took(), ok: p.OK, errors: p.Failed + p.Retried + p.FailedReads, reads: p.Reads, open: p.Open}
	s.leaderless = p.Leaderless
	s.retried = p.Retried
	s.waits = p.Waits
	s.waited = p.Waited()
	for _, lag := range p.Behind {
		s.behind = max(s.behind, lag.Entries)
	}
	return s
}

// with returns a shape with the one after it.
func (s periodShape) with(next periodShape) periodShape {
	s.end = next.end
	s.open = next.open
	s.took += next.took
	s.leaderless += next.leaderless
	s.ok += next.ok
	s.errors += next.errors
	s.retried += next.retried
	s.reads += next.reads
	s.waited += next.waited
	s.behind = max(s.behind, next.behind)
	s.waits = slices.Clone(s.waits)
	for _, w := range next.waits {
		s.waits = addWait(s.waits, w)
	}
	return s
}

// writes returns how many writes had a part in the waiting.
func (s periodShape) writes() int { return max(1, s.ok+s.errors-s.retried+s.open) }

func (s periodShape) isIdle() bool { return s.waited == 0 && s.ok+s.errors+s.reads == 0 }

// isSliver reports whether it is only the moment between two events that belong together.
func (s periodShape) isSliver() bool { return s.took < 5e6 && s.ok+s.errors+s.reads == 0 }

// isStall is Period.IsStall.
func (s periodShape) isStall() bool {
	const long = 300e6 // for the gap between two batches
	return s.took >= long && 10*s.ok < s.errors+s.open
}

// perWrite returns for how long one of them waited on average.
func (s periodShape) perWrite() sm.Time { return s.waited / sm.Time(s.writes()) }

// share returns the part of the waiting that was for a resource.
func (s periodShape) share(r latency.Resource) float64 {
	var sum sm.Time
	for _, w := range s.waits {
		if w.Resource == r {
			sum += w.Took
		}
	}
	return float64(sum) / float64(max(1, s.waited))
}

// main returns the longest wait. Followers take turns at completing the majority, so only its resource is steady.
func (s periodShape) main() (most latency.CauseWait) {
	for _, w := range s.waits {
		if w.Took > most.Took {
			most = w
		}
	}
	return most
}

// isSlow decides on Period.Slow.
func (t *Table) isSlow(s periodShape) bool { return t.IsSlow(s.perWrite()) }

// IsSlow reports whether a write that waits for some time is slow, in the sense of Period.Slow.
func (t *Table) IsSlow(waited sm.Time) bool {
	const factor = 3
	return waited >= min(max(factor*t.usual, negligible), Noticeable)
}

// negligible is the wait below which a write is slow in no run.
const negligible = sm.Time(5e6)

// Noticeable is the wait from which a write is slow in any run.
const Noticeable = sm.Time(40e6)

// IsUsual reports whether a wait is near what most writes of the run take. If it is Noticeable, most writes may have suffered. Then
// it must also be near what the quick ones take.
func (t *Table) IsUsual(waited sm.Time) bool {
	return waited < 2*t.median && (waited < Noticeable || waited < 3*t.usual)
}

// lags reports whether a follower lacked more than the entries that are on their way to it.
func (s periodShape) lags() bool {
	const few = 20
	perRoundTrip := float64(s.ok) * 50e6 / float64(max(1, s.took))
	return float64(s.behind) >= few+perRoundTrip
}

// unlike is the difference from which two neighbors are two rows. Chance alone hardly ever reaches it.
const unlike = 20

// divide returns the rows for some parts.
func (t *Table) divide(parts []Period, rows int) []periodShape {
	all := make([]periodShape, len(parts))
	for i := range parts {
		all[i] = shapeOf(&parts[i])
		all[i].first, all[i].end = i, i+1
		next := sort.Search(len(t.Events), func(k int) bool { return t.Events[k].At >= parts[i].From })
		all[i].afterEvent = next < len(t.Events) && t.Events[next].At == parts[i].From
	}

	all = join(all, math.MaxInt, func(a, b periodShape) float64 {
		if b.afterEvent {
			return math.Inf(1)
		}
		return t.difference(a, b)
	})
	return join(all, max(1, rows), func(a, b periodShape) float64 {
		if b.afterEvent { // here, less evidence is enough
			return 2 * t.difference(a, b)
		}
		return t.difference(a, b)
	})
}

// difference says how unlike two neighbors are, in the figure in which they differ most.
func (t *Table) difference(a, b periodShape) float64 {
	isRefusing := func(s periodShape) bool { return s.leaderless == s.took && !t.isSlow(s) }
	if isRefusing(a) && isRefusing(b) { // only the clients decide how many writes fail
		return 0
	}

	rates := func(x, y, factor float64) float64 { return rateDifference(x, y, a.took, b.took, factor) }
	load := max(rates(float64(a.ok), float64(b.ok), 1.6), rates(float64(a.reads), float64(b.reads), 1.6))
	// Raft answers in batches. Over the time of a few writes, the rate only says whether a batch fell into it.
	isWithinBatches := min(a.took, b.took) < 4*min(a.perWrite(), b.perWrite())
	if isWithinBatches && !a.isStall() && !b.isStall() {
		load = capped(load, unlike/2)
	}
	errors := 2 * rates(float64(a.errors), float64(b.errors), 3)
	if onlyFail := a.ok+b.ok == 0 && a.errors > 0 && b.errors > 0; onlyFail { // an outage often begins with a burst of errors
		errors = 0
	}

	// A backlog that grows or drains passes through all lengths. It stays one row as long as it has one cause.
	aIsSlow, bIsSlow := t.isSlow(a), t.isSlow(b)
	hasOneCause := b.share(a.main().Resource) > 0.25 || a.share(b.main().Resource) > 0.25
	factor := 2.5
	switch {
	case !hasOneCause:
	case a.ok+b.ok == 0 && a.waited > 0 && b.waited > 0:
		factor = math.Inf(1)
	case aIsSlow && bIsSlow && !b.afterEvent:
		factor = 10
	}
	// Each write is one observation, however long it waits.
	perWrite := float64(max(1, a.waited+b.waited)) / float64(max(1, a.ok+a.errors+b.ok+b.errors+b.open))
	waiting := rates(float64(a.waited)/perWrite, float64(b.waited)/perWrite, factor)

	// These are yes or no, so they count by how long both sides last.
	const long = 200e6
	var change float64
	lasts := unlike * float64(min(a.took, b.took)) / long
	hasOtherCause := !hasOneCause || b.afterEvent && !a.main().IsSame(b.main().Cause)
	hasCaughtUp := a.lags() && !b.lags() && b.ok > 0
	hasFallenBehind := b.afterEvent && b.lags() && !a.lags() && a.ok > 0
	hasStalled := b.afterEvent && b.isStall() && !a.isStall() && a.ok > 0
	if aIsSlow && bIsSlow && hasOtherCause || hasCaughtUp || hasFallenBehind || hasStalled {
		change = lasts
	}
	if b.afterEvent {
		change = max(change, t.standsOut(a, b), t.standsOut(b, a))
	}
	if a.isSliver() || b.isSliver() {
		return capped(max(load, errors, waiting, change), unlike/2)
	}
	return max(load, errors, waiting, change)
}

// standsOut is the difference that a silence or a long wait makes next to an event. With few writes, no count would be significant.
func (t *Table) standsOut(s, neighbor periodShape) float64 {
	const long = 400e6
	if s.isIdle() && !neighbor.isIdle() || t.isSlow(s) && !t.isSlow(neighbor) {
		return unlike * float64(s.took) / long
	}
	return 0
}

// rateDifference says how unlikely it is that two counts have the same rate: their Poisson deviance. With enough writes, any
// difference is significant. So it stays below unlike unless one rate is some factor higher.
func rateDifference(x, y float64, xTook, yTook sm.Time, factor float64) float64 {
	if x+y <= 0 || xTook <= 0 || yTook <= 0 {
		return 0
	}
	term := func(n float64, took sm.Time) float64 {
		if n <= 0 {
			return 0
		}
		return n * math.Log(n/float64(took))
	}
	deviance := 2 * (term(x, xTook) + term(y, yTook) - term(x+y, xTook+yTook))

	xRate, yRate := x/float64(xTook), y/float64(yTook)
	if max(xRate, yRate)/factor > min(xRate, yRate) {
		return deviance
	}
	return capped(deviance, unlike/4)
}

// capped keeps a difference below a limit. Larger ones stay larger, so that neighbors are still joined in the same order.
func capped(difference, limit float64) float64 { return limit * difference / (difference + limit) }

// join joins the neighbors that differ least, until all are unlike, and no more than some are left. Of equal borders, the earliest
// goes first.
func join(all []periodShape, most int, difference func(a, b periodShape) float64) (joined []periodShape) {
	rows := make([]linkedShape, len(all))
	var borders borderHeap
	measure := func(i int) {
		if i > 0 && i < len(rows) {
			rows[i].version++
			heap.Push(&borders, rowBorder{difference(all[rows[i].before], all[i]), i, rows[i].version})
		}
	}
	for i := range rows {
		rows[i] = linkedShape{before: i - 1, after: i + 1}
		measure(i)
	}

	for left := len(rows); left > 1; {
		weakest := heap.Pop(&borders).(rowBorder)
		gone := rows[weakest.row]
		if weakest.version != gone.version {
			continue
		}
		if weakest.difference >= unlike && left <= most {
			break
		}

		all[gone.before] = all[gone.before].with(all[weakest.row])
		rows[gone.before].after = gone.after
		if gone.after < len(rows) {
			rows[gone.after].before = gone.before
		}
		left--
		measure(gone.before)
		measure(gone.after)
	}

	for i := 0; i < len(rows); i = rows[i].after {
		joined = append(joined, all[i])
	}
	return joined
}

// linkedShape links a shape to its neighbors, by their indexes.
type linkedShape struct {
	before, after int
	version       int // of its only valid border
}

// rowBorder has the difference between a row and the one before it.
type rowBorder struct {
	difference   float64
	row, version int
}

// borderHeap implements heap.Interface. The weakest border comes first.
type borderHeap []rowBorder

func (h borderHeap) Len() int      { return len(h) }
func (h borderHeap) Swap(i, k int) { h[i], h[k] = h[k], h[i] }
func (h *borderHeap) Push(b any)   { *h = append(*h, b.(rowBorder)) }

func (h borderHeap) Less(i, k int) bool {
	return cmp.Or(cmp.Compare(h[i].difference, h[k].difference), h[i].row-h[k].row) < 0
}

func (h *borderHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
