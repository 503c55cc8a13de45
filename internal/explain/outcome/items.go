package outcome

import (
	"maps"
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
func (r *Run) summed() []Item {
	var failures []Item
	for _, p := range r.Episodes.Failures {
		failures = append(failures, r.partedByFaults(r.failures(p))...)
	}

	all := slices.Concat(r.incidents(r.stalls()), r.incidents(failures), r.incidents(r.slowTimes()))
	if !r.Table.HasCauses {
		for i := range all {
			all[i].Period.Waits = nil
		}
	}
	return all
}

func (r *Run) failures(p periods.Period) Item {
	x := Item{Kind: Failed, Span: p.Span, Count: p.Failed, Period: p, weight: float64(p.Failed),
		Place: r.placeOf(catalog.Exec, p.SlowestFailed)}
	return x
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
		all[0].Place = r.placeOf(catalog.Exec, whole.SlowestTwice)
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
	byNode := map[string][]Item{}
	for _, rows := range r.Table.Streaks((*periods.Period).Lags, nil) {
		hasWorse := slices.ContainsFunc(worse, func(x Item) bool { return x.From <= rows.To && rows.From <= x.To })
		if hasWorse || rows.Took() < periods.LagMin {
			continue
		}
		for _, lag := range rows.Lagging() {
			for _, p := range r.Episodes.LagsOf(lag.Node, rows.Span) {
				if isWorst := p.Behind[0] == lag; isWorst || p.Took() >= periods.LagMin {
					byNode[lag.Node] = append(byNode[lag.Node], r.lag(p))
				}
			}
		}
	}

	for _, node := range slices.Sorted(maps.Keys(byNode)) {
		for _, x := range r.incidents(byNode[node]) {
			i := slices.IndexFunc(all, x.sharesMoment)
			if i < 0 {
				all = append(all, x)
				continue
			}
			all[i] = r.withFollower(all[i], x)
		}
	}
	return all
}

// sharesMoment reports whether one time is true of the figures of two items.
func (x *Item) sharesMoment(other Item) bool {
	return max(x.Moment()-other.Moment(), other.Moment()-x.Moment()) < periods.Noticeable
}

// withFollower adds the lag of another follower to an item.
func (r *Run) withFollower(x, other Item) Item {
	p := periods.Join(x.Period, periods.Period{Behind: other.Period.Behind})
	p.Span = latency.Span{From: min(x.From, other.From), To: max(x.To, other.To)}
	return r.lag(p)
}

func (r *Run) lag(p periods.Period) Item {
	x := Item{Kind: Lag, Span: p.Span, Count: p.Behind[0].Entries, Period: p, weight: float64(p.Behind[0].Entries),
		Place: r.placeOf(catalog.Exec, p.LastOK)}
	return x
}
