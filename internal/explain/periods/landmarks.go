package periods

import (
	"math/bits"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/sm"
)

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
