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
func (r *RunInput) placeOf(kind *sm.Kind, s periods.CallSample) ViewTarget {
	if !s.Exists() {
		return ViewTarget{r.Calls.events, r.Calls.oldest}
	}
	return ViewTarget{s.Position + 1, cond.Ref{Form: cond.ByID, Kind: kind.Name(), ID: uint64(s.ID)}}
}

// summedItems returns the stalls, the failures and the slow times of a run with many writes.
func (r *RunInput) summedItems() []Item {
	var failures []Item
	for _, p := range r.Episodes.Failures {
		failures = append(failures, r.partedByFaults(r.failures(p))...)
	}

	all := slices.Concat(r.joinIncidents(r.stalls()), r.joinIncidents(failures), r.joinIncidents(r.slowTimes()))
	if !r.Table.HasCauses {
		for i := range all {
			all[i].Period.Waits = nil
		}
	}
	return all
}

func (r *RunInput) failures(p periods.Period) Item {
	x := Item{Kind: Failed, TimeSpan: p.TimeSpan, Count: p.Failed, Period: p, weight: float64(p.Failed),
		ViewTarget: r.placeOf(catalog.Exec, p.SlowestFailed)}
	return x
}

// itemsBesidesWrites returns the items that the answers to writes do not show.
func (r *RunInput) itemsBesidesWrites() (all []Item) {
	add := func(kind ItemKind, count int, of *sm.Kind, first periods.CallSample) {
		if count > 0 {
			span := latency.TimeSpan{From: first.At, To: first.At}
			all = append(all, Item{Kind: kind, TimeSpan: span, Count: count, ViewTarget: r.placeOf(of, first)})
		}
	}

	whole := periods.Join(r.Table.Periods...)
	add(Twice, whole.Twice, catalog.Exec, whole.FirstTwice)
	if whole.Twice > 0 {
		all[0].ViewTarget = r.placeOf(catalog.Exec, whole.SlowestTwice)
		all[0].Writes = where(r.Calls.few, func(w NamedWrite) bool { return w.IsTwice })
	}
	add(FailedReads, whole.FailedReads, catalog.Read, whole.FirstFailedRead)
	add(StaleReads, r.Calls.stale.count, catalog.Read, r.Calls.stale.first)
	if r.Calls.stale.count > 0 {
		all[len(all)-1].To = r.Calls.stale.last.At
	}
	return all
}

// lags returns the times in which a follower lagged, unless there was worse then.
func (r *RunInput) lags(worse []Item) (all []Item) {
	byNode := map[string][]Item{}
	for _, rows := range r.Table.Streaks((*periods.Period).Lags, nil) {
		hasWorse := slices.ContainsFunc(worse, func(x Item) bool { return x.From <= rows.To && rows.From <= x.To })
		if hasWorse || rows.Took() < periods.LagMin {
			continue
		}
		for _, lag := range rows.Lagging() {
			for _, p := range r.Episodes.LagsOf(lag.Node, rows.TimeSpan) {
				if isWorst := p.Behind[0] == lag; isWorst || p.Took() >= periods.LagMin {
					byNode[lag.Node] = append(byNode[lag.Node], r.lag(p))
				}
			}
		}
	}

	for _, node := range slices.Sorted(maps.Keys(byNode)) {
		for _, x := range r.joinIncidents(byNode[node]) {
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
func (r *RunInput) withFollower(x, other Item) Item {
	p := periods.Join(x.Period, periods.Period{Behind: other.Period.Behind})
	p.TimeSpan = latency.TimeSpan{From: min(x.From, other.From), To: max(x.To, other.To)}
	return r.lag(p)
}

func (r *RunInput) lag(p periods.Period) Item {
	x := Item{Kind: Lag, TimeSpan: p.TimeSpan, Count: p.Behind[0].Entries, Period: p, weight: float64(p.Behind[0].Entries),
		ViewTarget: r.placeOf(catalog.Exec, p.LastOK)}
	return x
}
