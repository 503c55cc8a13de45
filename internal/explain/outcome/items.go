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
func (r *Run) summed() []Item {
	var failures []Item
	for _, p := range r.Episodes.Failures {
		failures = append(failures, r.failures(p))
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
	for _, p := range r.Table.Streaks((*periods.Period).Lags, nil) {
		if p.Took() >= periods.LagMin {
			all = append(all, r.lag(p))
		}
	}

	return slices.DeleteFunc(r.incidents(all), func(lag Item) bool {
		return slices.ContainsFunc(worse, func(x Item) bool { return x.From <= lag.To && lag.From <= x.To })
	})
}

func (r *Run) lag(p periods.Period) Item {
	x := Item{Kind: Lag, Span: p.Span, Count: p.Behind[0].Entries, Period: p, weight: float64(p.Behind[0].Entries),
		Place: r.placeOf(catalog.Exec, p.LastOK)}
	return x
}
