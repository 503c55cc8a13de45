package outcome

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
)

// stallWait is the shortest wait of a write that has suffered from a stall.
const stallWait = periods.StallMin / 2

// stalls returns an item for each stall.
func (r *RunInput) stalls() (all []Item) {
	for _, p := range r.Episodes.Stalls {
		all = r.appendStall(all, p)
	}
	return all
}

// appendStall joins stalls that only a single success parts, and counts it in OK.
func (r *RunInput) appendStall(all []Item, p periods.Period) []Item {
	last := len(all) - 1
	x := r.stall(p)
	if last < 0 || !p.LastOK.Exists() || all[last].Period.FirstOK != p.LastOK || r.hasNewCause(&x) {
		return append(all, x)
	}

	both := periods.Join(all[last].Period, p)
	both.OK++
	both.FirstOK = p.FirstOK
	all[last] = r.stall(both)
	return all
}

// hasNewCause reports whether a stall goes back to something that happened since the success before it.
func (r *RunInput) hasNewCause(stall *Item) bool {
	return slices.ContainsFunc(r.linkedTo(stall), func(e periods.Event) bool {
		return e.Position > stall.Period.LastOK.Position && e.At <= stall.From
	})
}

func (r *RunInput) stall(p periods.Period) Item {
	x := Item{Kind: Stall, TimeSpan: p.TimeSpan, Count: p.OK, Period: p, Stalls: []latency.TimeSpan{p.TimeSpan}}
	x.Open = p.To == r.Calls.end && !p.FirstOK.Exists()
	x.isPartial = r.Calls.isPartial

	// The write that ends a stall has its usual time, and that is longer than a refusal takes.
	suffered := func(w waitingWrite) bool { return !w.isOK || w.Overlap(p.TimeSpan) >= stallWait }
	if w, ok := r.longestIn(p.TimeSpan, suffered); ok {
		x.ViewTarget = w.ViewTarget
	} else {
		x.ViewTarget = r.placeOfFailover(p.TimeSpan)
	}
	return x
}

// Awaited returns what the writes of a stall have waited for. That is the one share that has most of their time. If there is none,
// and no event explains the stall either, it is the smaller shares.
func (x Item) Awaited() (shares []periods.WaitShare, isMost bool) {
	const most = 60 // percent. The figures of a stall lack its ends

	// Writes that are refused at once hardly wait, and a client's pause before a retry is no cause.
	p := &x.Period
	if p.Leaderless >= p.Took()/2 || p.Waited() < p.Took()/2 {
		return nil, false
	}
	shares = where(p.Shares(), func(s periods.WaitShare) bool {
		return s.Resource != latency.OnRetry && s.Resource != latency.OnElection
	})

	switch {
	case len(shares) > 0 && shares[0].Percent >= most:
		return shares[:1], true
	case len(x.After)+len(x.During) > 0:
		return nil, false
	}
	return shares, false
}

// placeOfFailover returns the place of a stall in which no recorded write has suffered: the election that ends it, or else its
// first event with an operation.
func (r *RunInput) placeOfFailover(span latency.TimeSpan) ViewTarget {
	place := ViewTarget{Events: r.Calls.events}
	for _, e := range slices.Backward(r.eventsIn(span)) {
		if e.Election.ID != 0 {
			return ViewTarget{e.Position + 1, e.Election}
		}
		place = ViewTarget{e.Position + 1, cmp.Or(e.Operation, place.Operation)}
	}
	return place
}

func (r *RunInput) eventsIn(span latency.TimeSpan) []periods.Event {
	return where(r.Table.Events, func(e periods.Event) bool { return span.From <= e.At && e.At <= span.To })
}

// withFailovers returns the stalls of real servers. A client that finds no leader leaves no trace there, so a gap in the successes
// is also a stall if the leader changes in it.
func (r *RunInput) withFailovers() []periods.Period {
	all := slices.Clone(r.Episodes.Stalls)
	parts := r.Episodes.Parts
	before := -1
	for i := range parts {
		if parts[i].OK == 0 {
			continue
		}
		if before >= 0 {
			if stall, ok := r.failoverIn(parts[before : i+1]); ok {
				all = slices.DeleteFunc(all, func(known periods.Period) bool { return known.Overlap(stall.TimeSpan) > 0 })
				all = append(all, stall)
			}
		}
		before = i
	}

	slices.SortFunc(all, func(a, b periods.Period) int { return cmp.Compare(a.From, b.From) })
	return all
}

// failoverIn returns the stall in some parts, of which only the first and the last have successes. ok is false if there is none.
func (r *RunInput) failoverIn(parts []periods.Period) (stall periods.Period, ok bool) {
	lastOK := parts[0].LastOK
	firstOK := parts[len(parts)-1].FirstOK
	if firstOK.At-lastOK.At < periods.StallMin {
		return stall, false
	}

	stall = periods.Join(parts[1 : len(parts)-1]...)
	stall.TimeSpan = latency.TimeSpan{From: lastOK.At, To: firstOK.At}
	stall.LastOK = lastOK
	stall.FirstOK = firstOK
	events := r.eventsIn(stall.TimeSpan)
	leaders := where(events, func(e periods.Event) bool { return e.Kind == periods.Leader })
	if len(leaders) == 0 {
		return stall, false
	}

	// Clients may have had nothing to write, before the old leader was gone or long after the new one came.
	isBusy := func(during latency.TimeSpan) bool {
		return slices.ContainsFunc(parts[1:len(parts)-1], func(p periods.Period) bool { return p.Overlap(during) > 0 && !p.IsIdle() })
	}
	if i := slices.IndexFunc(events, func(e periods.Event) bool { return e.Led && e.At <= leaders[0].At }); i >= 0 {
		if !isBusy(latency.TimeSpan{From: stall.From, To: events[i].At}) {
			stall.From = events[i].At
		}
	}
	if won := leaders[len(leaders)-1].At; stall.To-won > nearby && !isBusy(latency.TimeSpan{From: won, To: firstOK.Began() - periods.Step}) {
		stall.To = won
		stall.FirstOK = periods.CallSample{}
	}
	return stall, stall.Took() >= periods.StallMin
}

// isBetweenBatches reports whether a stall is one of many in a row of slow writes. A very slow disk answers them in bursts.
func (r *RunInput) isBetweenBatches(stall periods.Period) bool {
	const many = 3
	isIn := func(row *periods.Period, p periods.Period) bool { return row.Overlap(p.TimeSpan) > p.Took()/2 }
	for i := range r.Table.Periods {
		row := &r.Table.Periods[i]
		if !row.Slow || row.IsStall() || !isIn(row, stall) {
			continue
		}

		alike := 0
		for _, other := range r.Episodes.Stalls {
			if isIn(row, other) && other.Took() > stall.Took()/3 {
				alike++
			}
		}
		return alike >= many && stall.Failed+stall.Retried == 0
	}
	return false
}

// isInStall reports whether an item only has the failed writes of one of some stalls.
func (x Item) isInStall(items []Item) bool {
	hasIt := func(stall Item) bool { // see beginAtItsFault
		return stall.Kind == Stall && stall.From-periods.Noticeable <= x.From && x.To <= stall.To
	}
	return x.Kind == Failed && slices.ContainsFunc(items, hasIt)
}
