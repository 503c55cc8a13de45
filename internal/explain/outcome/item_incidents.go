package outcome

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

// The sums of a run cut one incident into pieces. A slow disk answers in bursts, and a transfer interrupts any harm:
//
//	pieces   slow, stall, slow, stall, slow    each after "delay disk n2"
//	items    slow from the first to the last, and one item for both stalls

// nearby is the longest calm time within an incident, unless its pieces have the same faults.
const nearby sm.Time = 2e9

// joinIncidents joins the pieces of one kind that belong to one incident. The items are in order, and do not overlap.
func (r *RunInput) joinIncidents(pieces []Item) (all []Item) {
	slices.SortStableFunc(pieces, func(a, b Item) int { return cmp.Compare(a.From, b.From) })

	var faults []int // of the last item
	for _, x := range pieces {
		own := faultsAmong(r.linkedTo(&x))
		if last := len(all) - 1; last >= 0 {
			if x.continues(&all[last], own, faults) {
				all[last] = r.joined(all[last], x)
				faults = append(faults, own...)
				continue
			}
			x.From = max(x.From, all[last].To)
		}
		all = append(all, x)
		faults = own
	}
	return all
}

// faultsAmong returns the positions of the events that no other event explains, such as commands.
func faultsAmong(events []periods.Event) (positions []int) {
	for _, e := range where(events, isPlain) {
		positions = append(positions, e.Position)
	}
	return positions
}

// continues reports whether a piece with its own faults belongs to the incident of an earlier item with some faults.
func (x *Item) continues(earlier *Item, own, faults []int) bool {
	isOld := func(fault int) bool { return slices.Contains(faults, fault) }
	hasNoNewFault := len(own) > 0 && len(where(own, isOld)) == len(own)
	waitsAlike := x.waitsLike(earlier)
	hasNoFaults := len(own)+len(faults) == 0

	switch x.Kind {
	case Slow:
		isWithin := x.To <= earlier.To
		isBacklog := len(own) == 0 && x.From <= earlier.To
		return hasNoNewFault || isWithin || isBacklog || waitsAlike && (len(own) == 0 || slices.ContainsFunc(own, isOld))
	case Stall:
		return hasNoNewFault || waitsAlike && hasNoFaults
	}
	return hasNoNewFault
}

// waitsLike reports whether the writes of a piece wait for the same resource as those of one just before it.
func (x *Item) waitsLike(earlier *Item) bool {
	return x.From-earlier.To < nearby && waitForOneResource(&earlier.Period, &x.Period)
}

// shareCause reports whether the writes of two pieces wait alike, and one fault is behind both.
func (r *RunInput) shareCause(earlier, later *Item) bool {
	if !later.waitsLike(earlier) {
		return false
	}
	faults := faultsAmong(r.linkedTo(earlier))
	return slices.ContainsFunc(faultsAmong(r.linkedTo(later)), func(fault int) bool { return slices.Contains(faults, fault) })
}

func waitForOneResource(a, b *periods.Period) bool {
	return len(a.Waits) > 0 && len(b.Waits) > 0 && a.Waits[0].Resource == b.Waits[0].Resource
}

// joined returns one item for two pieces and the time between them.
func (r *RunInput) joined(a, b Item) Item {
	span := latency.TimeSpan{From: a.From, To: max(a.To, b.To)}
	switch a.Kind {
	case Slow:
		return r.slow(span, periods.Join(a.Period, b.Period))
	case Lag:
		return r.lag(periods.Join(a.Period, b.Period))
	case Stall:
		p := periods.Join(a.Period, b.Period)
		p.OK += r.successesIn(latency.TimeSpan{From: a.To, To: b.From})
		p.FirstOK = b.Period.FirstOK
		x := r.stall(p)
		x.Stalls = slices.Concat(a.Stalls, b.Stalls)
		return x
	}

	p := periods.Join(a.Period, b.Period)
	p.OK += r.successesIn(latency.TimeSpan{From: a.To, To: b.From})
	return r.failures(p)
}

// successesIn counts those in a span that begins and ends where no write succeeds for a while.
func (r *RunInput) successesIn(span latency.TimeSpan) (count int) {
	for i := range r.Episodes.Parts {
		if p := &r.Episodes.Parts[i]; span.From <= p.FirstOK.At && p.LastOK.At <= span.To {
			count += p.OK
		}
	}
	return count
}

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
