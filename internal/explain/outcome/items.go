package outcome

import (
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// placeOf returns the moment right after the answer to a call. Without one, it returns the oldest write that waits at the end.
func (r *Run) placeOf(kind *sm.Kind, s periods.Sample) Place {
	if !s.Exists() {
		return Place{r.Calls.events, r.Calls.oldest}
	}
	return Place{s.Position + 1, cond.Ref{Form: cond.ByID, Kind: kind.Name(), ID: uint64(s.ID)}}
}

// summed returns the stalls, the failures and the slow times of a run with many writes.
func (r *Run) summed() (all []Item) {
	stalls := slices.DeleteFunc(slices.Clone(r.Episodes.Stalls), r.isBetweenBatches)
	for _, p := range joinStalls(stalls) {
		all = append(all, r.stall(p))
	}

	for _, p := range r.Episodes.Failures {
		x := Item{Kind: Failed, Span: p.Span, Count: p.Failed, Period: p, weight: float64(p.Failed)}
		x.Place = r.placeOf(catalog.Exec, p.FirstFailed)
		all = append(all, x)
	}

	isSlow := func(p *periods.Period) bool { return p.Slow && !r.restates(p, stalls) }
	haveOneCause := func(a, b *periods.Period) bool { return a.Waits[0].Resource == b.Waits[0].Resource }
	for _, p := range r.Table.Streaks(isSlow, haveOneCause) {
		x := Item{Kind: Slow, Span: p.Span, Open: p.To == r.Calls.end, Count: p.OK, Period: p, weight: r.Table.Harm(&p)}
		slowest := r.slowestOf(&p)
		x.Place = r.placeOf(catalog.Exec, slowest)
		x.longest = slowest.Took
		x.isTail = !r.Table.IsSlow(p.Median())
		all = append(all, x)
	}

	if !r.Table.HasCauses {
		for i := range all {
			all[i].Period.Waits = nil
		}
	}
	return all
}

// joinStalls joins those that only a single success parts, and counts it in OK.
func joinStalls(stalls []periods.Period) (all []periods.Period) {
	for _, p := range stalls {
		last := len(all) - 1
		if last < 0 || !p.LastOK.Exists() || all[last].FirstOK != p.LastOK {
			all = append(all, p)
			continue
		}

		all[last] = periods.Join(all[last], p)
		all[last].OK++
		all[last].FirstOK = p.FirstOK
	}
	return all
}

func (r *Run) stall(p periods.Period) Item {
	x := Item{Kind: Stall, Span: p.Span, Count: p.OK, Period: p}
	x.Open = p.To == r.Calls.end && !p.FirstOK.Exists()
	x.isPartial = r.Calls.isPartial

	shows := p.Slowest
	if x.Open && r.Calls.oldest.ID != 0 {
		shows = periods.Sample{}
	} else if p.Failed > 0 && !r.Table.IsSlow(shows.Took) {
		shows = p.FirstFailed
	}
	x.Place = r.placeOf(catalog.Exec, shows)
	return x
}

// slowestOf returns the slowest write that waited in a period. It can have its answer in the next row.
func (r *Run) slowestOf(p *periods.Period) periods.Sample {
	for i := range r.Table.Periods {
		later := r.Table.Periods[i].Slowest
		if later.At >= p.To && later.At-later.Took < p.To && later.Took > p.Slowest.Took {
			return later
		}
	}
	return p.Slowest
}

// slowSpan returns the time of the writes in a slow period. The limits of a row are estimates, so it only keeps those at an event.
func (r *Run) slowSpan(p *periods.Period, linked []periods.Event) latency.Span {
	writes := latency.Span{From: r.Calls.oldestBorn, To: r.Calls.end}
	if slowest := r.slowestOf(p); p.OK > 0 && !p.IsStall() {
		writes = latency.Span{From: p.FirstOK.At - p.FirstOK.Took, To: max(p.LastOK.At, slowest.At)}
	} else if slowest.Exists() {
		writes = latency.Span{From: slowest.At - slowest.Took, To: slowest.At}
	}

	isObserved := func(at sm.Time) bool {
		return at == r.Calls.end || slices.ContainsFunc(r.Table.Events, func(e periods.Event) bool { return e.At == at })
	}
	span := p.Span
	if !isObserved(span.From) {
		span.From = writes.From
	}
	if !isObserved(span.To) {
		span.To = writes.To
	}

	// A row can begin with a few healthy writes.
	if len(linked) > 0 && linked[0].At < span.From+(span.To-span.From)/5 {
		span.From = max(span.From, linked[0].At)
	}
	span.From = min(span.From, span.To)
	return span
}

// isBetweenBatches reports whether a stall is one of many in a row of slow writes. A very slow disk answers them in bursts.
func (r *Run) isBetweenBatches(stall periods.Period) bool {
	const many = 3
	isIn := func(row *periods.Period, p periods.Period) bool { return row.Overlap(p.Span) > p.Took()/2 }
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

// restates reports whether a slow row would only tell of stalls again, or of the writes that they have delayed.
func (r *Run) restates(row *periods.Period, stalls []periods.Period) bool {
	var stalled sm.Time
	for _, stall := range stalls {
		stalled += max(0, row.Overlap(stall.Span))
		soon := stall.To + periods.StallMin
		hasItsWrites := row.From+row.Took()/2-row.Median() <= stall.To
		retriesItsWrites := row.Waits[0].Resource == latency.OnRetry && (row.From <= soon || row.Retried == 0)
		isDraining := hasItsWrites || row.To <= soon || retriesItsWrites
		if row.From >= stall.From && isDraining {
			return true
		}
	}
	return stalled > row.Took()/2 || stalled > 0 && !r.Table.IsSlow(row.Median())
}

// oddities returns the items that the answers to writes do not show.
func (r *Run) oddities() (all []Item) {
	add := func(kind Kind, count int, of *sm.Kind, first periods.Sample) {
		if count > 0 {
			span := latency.Span{From: first.At, To: first.At}
			all = append(all, Item{Kind: kind, Span: span, Count: count, Place: r.placeOf(of, first)})
		}
	}

	whole := periods.Join(r.Table.Periods...)
	add(Twice, whole.Twice, catalog.Exec, whole.FirstTwice)
	if whole.Twice > 0 {
		all[0].Writes = where(r.Calls.few, func(w Write) bool { return w.IsTwice })
	}
	add(FailedReads, whole.FailedReads, catalog.Read, whole.FirstFailedRead)
	add(StaleReads, r.Calls.stale.count, catalog.Read, r.Calls.stale.first)
	if r.Calls.stale.count > 0 {
		all[len(all)-1].To = r.Calls.stale.last.At
	}
	return all
}

// lags returns the times in which a follower lagged, unless there was worse then.
func (r *Run) lags(worse []Item) (all []Item) {
	for _, p := range r.Table.Streaks((*periods.Period).Lags, nil) {
		overlaps := func(x Item) bool { return x.From <= p.To && p.From <= x.To }
		if p.Took() < periods.LagMin || slices.ContainsFunc(worse, overlaps) {
			continue
		}
		x := Item{Kind: Lag, Span: p.Span, Count: p.Behind[0].Entries, Period: p, weight: float64(p.Behind[0].Entries)}
		x.Place = r.placeOf(catalog.Exec, p.LastOK)
		all = append(all, x)
	}
	return all
}
