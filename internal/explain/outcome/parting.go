package outcome

import (
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

// partedByFaults divides failed writes where the harm of their first faults ends. Otherwise a fault that has failed the first few
// would stand for all.
func (r *RunInput) partedByFaults(x Item) (all []Item) {
	for _, at := range r.turnsIn(&x) {
		earlier := r.failuresIn(latency.TimeSpan{From: x.From, To: at - 1})
		later := r.failuresIn(latency.TimeSpan{From: at, To: x.To})
		isClean := earlier.Count > 0 && later.Count > 0 && earlier.Count+later.Count == x.Count
		hasBoth := func(stall periods.Period) bool { return stall.From <= earlier.To && later.From <= stall.To }
		if isClean && !slices.ContainsFunc(r.Episodes.Stalls, hasBoth) && r.haveOtherCauses(&earlier, &later) {
			all = append(all, earlier)
			x = later
		}
	}
	return append(all, x)
}

// turnsIn returns the times within an item at which its errors can get another cause, in order.
func (r *RunInput) turnsIn(x *Item) (all []sm.Time) {
	leaders := where(r.eventsIn(x.TimeSpan), func(e periods.Event) bool { return e.Kind == periods.Leader })
	for _, e := range slices.Concat(r.linkedTo(x), leaders) {
		all = append(all, e.At)
	}
	for i := range r.Episodes.Stalls {
		all = append(all, r.Episodes.Stalls[i].To)
	}
	slices.Sort(all)
	return where(slices.Compact(all), func(at sm.Time) bool { return x.From < at && at <= x.To })
}

// haveOtherCauses reports whether no fault behind some failed writes is behind the later ones.
func (r *RunInput) haveOtherCauses(earlier, later *Item) bool {
	old := faultsAmong(r.linkedTo(earlier))
	if len(old) == 0 {
		return false
	}

	own := faultsAmong(r.linkedTo(later))
	hasExamples := len(own) > 0 || later.To-later.From > periods.StallMin // see exampleTracker.wants
	return hasExamples && !slices.ContainsFunc(own, func(fault int) bool { return slices.Contains(old, fault) })
}

// failuresIn returns the item for the parts whose failed writes all lie in a span.
func (r *RunInput) failuresIn(span latency.TimeSpan) Item {
	parts := r.Episodes.Parts
	first, end := 0, 0
	for i := range parts {
		if p := &parts[i]; p.Failed > 0 && span.From <= p.FirstFailed.At && p.LastFailed.At <= span.To {
			if end == 0 {
				first = i
			}
			end = i + 1
		}
	}

	p := periods.Join(parts[first:end]...)
	p.TimeSpan = latency.TimeSpan{From: p.FirstFailed.At, To: p.LastFailed.At}
	return r.failures(p)
}
