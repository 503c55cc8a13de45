package periods

import (
	"cmp"
	"math/bits"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/sm"
)

// A long run has too many slices to keep, so the sheet joins those of each cell of a grid. But a sum over many seconds would hide a
// short incident. So the slices around a landmark stay apart, and say the same as in a short run:
//
//	writes   ok ok ok ok ok ok ok ok ok ok -- -- -- ok ok ok ok ok ok ok ok ok ok
//	cells   |                 |                 |                 |
//	slices  |                 |     |  |  |  |  |  |  |  |        |
//
// Which slices are joined depends on the run, and not on where its parts end.

const (
	// cellsMax is how many cells may be in use. Beyond it, their length doubles. Each event begins a cell too.
	cellsMax = 2 * eventsMax

	// bordersMax is how many borders within cells a sheet keeps. An incident needs four to eight.
	bordersMax = 2 * cellsMax

	// youngSlices is how many of the newest slices wait for the next part. A write only adds its waits when it ends.
	youngSlices = 1024
)

// LimitMemory limits the memory of a sheet. Call it between the parts of a run.
func (s *SliceSums) LimitMemory(log *EventLog) {
	if len(s.slices) > s.bounded+cellsMax { // it reads all slices, which a short part is not worth
		s.joinCalm(log, youngSlices)
	}
}

// Finish is Bound after the last part.
func (s *SliceSums) Finish(log *EventLog) { s.joinCalm(log, 0) }

// joinCalm joins the slices of each cell that no landmark keeps apart, except for some young ones.
func (s *SliceSums) joinCalm(log *EventLog, young int) {
	for s.cellsInUse(log) > cellsMax {
		s.doublings++
	}
	if s.doublings == 0 {
		return
	}

	old := max(1, len(s.slices)-young)
	isKept := s.keptBorders(log, old)
	joined := []*timeSlice{s.slices[0]}
	for i := 1; i < old; i++ {
		if isKept[i] {
			joined = append(joined, s.slices[i])
		} else {
			joined[len(joined)-1].absorb(s.slices[i], log)
		}
	}
	s.slices = append(joined, s.slices[old:]...)
	s.bounded = len(s.slices)
}

// absorb joins a slice with the next one.
func (s *timeSlice) absorb(next *timeSlice, log *EventLog) {
	s.peaks = s.gauges().max(next.gauges())
	s.joinedTo = next.span(log).To
	s.add(next)
}

// beginsCell reports whether the slice with an index is the first of its cell.
func (s *SliceSums) beginsCell(i int, log *EventLog) bool {
	return i == 0 || log.cellAt(s.slices[i].from, Step<<s.doublings).From > s.slices[i-1].from
}

func (s *SliceSums) cellsInUse(log *EventLog) (count int) {
	for i := range s.slices {
		if s.beginsCell(i, log) {
			count++
		}
	}
	return count
}

// keptBorders says for each of the first n slices whether it stays apart from the one before. If the landmarks ask for more than
// bordersMax borders, the lightest give way.
func (s *SliceSums) keptBorders(log *EventLog, n int) []bool {
	claims := s.claims(log)
	isKept := make([]bool, n)
	var wanted []int
	for i := range isKept {
		isBegin := s.beginsCell(i, log)
		isKept[i] = isBegin || claims[i].weight > 0
		if isKept[i] && !isBegin {
			wanted = append(wanted, i)
		}
	}

	slices.SortStableFunc(wanted, func(i, k int) int { return claims[k].compare(claims[i]) })
	for _, i := range wanted[min(len(wanted), bordersMax):] {
		isKept[i] = false
		s.blurred = max(s.blurred, claims[i].own)
	}
	return isKept
}

// borderWeight says how much it matters to keep the border before a slice.
type borderWeight struct {
	weight sm.Time
	own    sm.Time // of the heaviest landmark right at the border
}

// compare orders claims, the lightest first. The surroundings of all incidents give way before any incident does.
func (c borderWeight) compare(other borderWeight) int {
	if max(c.own, other.own) >= Noticeable {
		return cmp.Compare(c.own, other.own)
	}
	return cmp.Compare(c.weight, other.weight)
}

// claims returns one for each slice, and one for the end of the last. The weight of a landmark falls with the distance.
func (s *SliceSums) claims(log *EventLog) []borderWeight {
	spans := make([]latency.TimeSpan, len(s.slices))
	for i, x := range s.slices {
		spans[i] = x.span(log)
	}

	all := make([]borderWeight, len(spans)+1)
	for _, mark := range s.landmarks(log, spans) {
		first := firstEndingAfter(spans, mark.at-pause)
		for i := first; i < len(spans) && spans[i].From <= mark.at+pause; i++ {
			distance := max(spans[i].From-mark.at, mark.at+1-spans[i].To, 0)
			steps := 1 + (distance+Step-1)/Step
			weight := mark.weight / (steps * steps)
			all[i].raise(weight, distance == 0)
			all[i+1].raise(weight, distance == 0)
		}
		all[firstEndingAfter(spans, mark.at)].raise(mark.weight, true) // it can lie between two slices
	}
	return all
}

func (c *borderWeight) raise(weight sm.Time, isOwn bool) {
	c.weight = max(c.weight, weight)
	if isOwn {
		c.own = max(c.own, weight)
	}
}

// firstEndingAfter returns the index of the first of some spans, which are in order, that ends after a time.
func firstEndingAfter(spans []latency.TimeSpan, at sm.Time) int {
	i, _ := slices.BinarySearchFunc(spans, at+1, func(s latency.TimeSpan, at sm.Time) int { return cmp.Compare(s.To, at) })
	return i
}

// incidentBoundary is a moment at which an incident may begin or end. A needless one only costs memory.
type incidentBoundary struct {
	at     sm.Time
	weight sm.Time // the latency of a write that would be as bad
}

// stallWeight makes the shortest stall outweigh a burst of errors, and most slow writes.
const stallWeight = 20 * StallMin

// landmarks returns a sheet's landmarks, given the spans of its slices. After calm slices are joined, it still finds the same.
func (s *SliceSums) landmarks(log *EventLog, spans []latency.TimeSpan) []incidentBoundary {
	all := s.changes(spans)
	if !s.isInUse {
		return all
	}

	add := func(weight sm.Time, moments ...sm.Time) {
		for _, at := range moments {
			all = append(all, incidentBoundary{at, weight})
		}
	}
	for _, stall := range StallsOf(s.Parts(log, s.active), log, s.OpenSince) {
		add(stallWeight+stall.Took(), stall.From, stall.To)
		if stall.LastOK.Exists() {
			add(stallWeight+stall.Took(), stall.LastOK.At)
		}
	}

	// Clients of real servers leave no trace while they find no leader.
	var lastOK CallSample
	for _, x := range s.slices {
		if x.OK == 0 {
			continue
		}
		gap := latency.TimeSpan{From: lastOK.At, To: x.FirstOK.At}
		if lastOK.Exists() && gap.To-gap.From >= StallMin && log.changesLeader(gap) {
			add(stallWeight+gap.To-gap.From, gap.From, gap.To)
		}
		lastOK = x.LastOK
	}

	// A stall that still lasts may only show in a later part, so the last success must outweigh all others.
	add(timeMax, s.active.From, s.active.To, lastOK.At)
	return all
}

// changesLeader reports whether a node begins to lead within a span.
func (l *EventLog) changesLeader(span latency.TimeSpan) bool {
	for _, e := range l.Events[l.eventsUntil(span.From-1):l.eventsUntil(span.To)] {
		if e.Kind == Leader {
			return true
		}
	}
	return false
}

// harmLevels measure the kinds of harm in a slice, each as the weight of a landmark. They are separate, so that lasting harm of one
// kind does not hide a burst of another.
type harmLevels [6]sm.Time

// gauges returns those of a slice, or the highest of those that it has absorbed.
func (s *timeSlice) gauges() harmLevels {
	if s.joinedTo > 0 {
		return s.peaks
	}

	const perEntry = 2e6 // the smallest lag is then Noticeable
	var lag sm.Time
	if shape := shapeOf(&Period{To: Step, PeriodCounts: s.PeriodCounts}); shape.lags() {
		lag = sm.Time(min(shape.behind, int(stallWeight/perEntry))) * perEntry
	}
	ifAny := func(count int, weight sm.Time) sm.Time { return sm.Time(min(count, 1)) * weight }
	return harmLevels{
		min(s.Slowest.Took, timeMax), min(s.Median(), timeMax), lag,
		ifAny(s.Failed-s.ByValue, StallMin), ifAny(s.Retried+s.Never+s.FailedReads, StallMin), ifAny(s.ByValue, Noticeable),
	}
}

func (g harmLevels) max(other harmLevels) harmLevels {
	for i := range g {
		g[i] = max(g[i], other[i])
	}
	return g
}

// over returns the highest gauge that stands out against those of some other time, or 0.
func (g harmLevels) over(around harmLevels) (weight sm.Time) {
	doublings := func(x sm.Time) int { return bits.Len64(uint64(max(x, 0) / Noticeable)) }
	for i, own := range g {
		hasJumped := around[i] > 0 && own >= negligible && 2*own >= 3*around[i]
		hasGrown := doublings(own) > doublings(around[i]) // a backlog grows without any jump
		if hasJumped || hasGrown {
			weight = max(weight, own)
		}
	}
	return weight
}

// changes returns landmarks for the slices that are worse than the pause before them, or the pause after them. So a long incident
// has no more of them than a short one.
func (s *SliceSums) changes(spans []latency.TimeSpan) (all []incidentBoundary) {
	measured := make([]harmLevels, len(s.slices))
	for i, x := range s.slices {
		measured[i] = x.gauges()
	}

	for i, x := range s.slices {
		if x.joinedTo > 0 {
			continue
		}
		var before, after harmLevels
		for k := i - 1; k >= 0 && spans[i].From-spans[k].To < pause; k-- {
			before = before.max(measured[k])
		}
		for k := i + 1; k < len(spans) && spans[k].From-spans[i].To < pause; k++ {
			after = after.max(measured[k])
		}

		if weight := max(measured[i].over(before), measured[i].over(after)); weight > 0 {
			all = append(all, incidentBoundary{x.from, weight})
			if x.Slowest.Exists() {
				all = append(all, incidentBoundary{x.Slowest.Began(), weight})
			}
		}
	}
	return slices.Compact(all)
}
