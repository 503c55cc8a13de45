package periods

import (
	"cmp"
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
