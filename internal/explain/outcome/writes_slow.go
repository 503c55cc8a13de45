package outcome

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

// The rows of the table say where writes were slow. But the limits of a row are estimates, and any command can move them. So an
// item takes its limits and its figures from the slow writes themselves.

// slowTimes returns an item for each streak of slow rows. One that only restates stalls must belong to the incident of one that does not.
func (r *RunInput) slowTimes() (all []Item) {
	isSlow := func(p *periods.Period) bool { return p.Slow }
	streaks := r.Table.Streaks(isSlow, waitForOneResource)
	isNews := func(i int) bool {
		isNewsIn := func(row periods.Period) bool { return streaks[i].Overlap(row.TimeSpan) > 0 && !r.restates(&row) }
		return i >= 0 && i < len(streaks) && slices.ContainsFunc(r.Table.Periods, isNewsIn)
	}

	pieces := make([]Item, len(streaks))
	for i, streak := range streaks {
		in := slowWriteFilter{ends: latency.TimeSpan{To: facts.Forever}}
		if i > 0 {
			in.ends.From = streaks[i-1].To
		}
		in.begins = r.Table.Since
		if !isNews(i - 1) {
			in.begins = max(in.begins, in.ends.From)
		}
		if i+1 < len(streaks) {
			in.ends.To = streaks[i+1].From
		}
		pieces[i] = r.slow(r.slowSpan(&streak, in), streak)
	}

	for i := range pieces {
		follows := isNews(i-1) && r.shareCause(&pieces[i-1], &pieces[i])
		precedes := isNews(i+1) && r.shareCause(&pieces[i], &pieces[i+1])
		if isNews(i) || follows || precedes {
			all = append(all, pieces[i])
		}
	}
	return all
}

// slowWriteFilter decides which writes can belong to some slow rows. The others began before the table does, have waited in a stall before the
// rows, or end in other slow rows.
type slowWriteFilter struct {
	begins sm.Time // at the earliest
	ends   latency.TimeSpan
}

func (in slowWriteFilter) has(w waitingWrite) bool {
	return in.begins <= w.From && in.ends.From <= w.To && w.To <= in.ends.To
}

// restates reports whether a slow row would only tell of stalls again, or of the writes that they have delayed.
func (r *RunInput) restates(row *periods.Period) bool {
	var stalled sm.Time
	for _, stall := range r.Episodes.Stalls {
		stalled += max(0, row.Overlap(stall.TimeSpan))
		soon := stall.To + periods.StallMin
		hasItsWrites := row.From+row.Took()/2-row.Median() <= stall.To
		retriesItsWrites := row.Waits[0].Resource == latency.OnRetry && (row.From <= soon || row.Retried == 0)
		isDraining := hasItsWrites || row.To <= soon || retriesItsWrites
		if row.From >= stall.From && isDraining {
			return !r.delaysNewWrites(row, stall.To)
		}
	}
	return stalled > row.Took()/2 || stalled > 0 && !r.Table.IsSlow(row.Median())
}

// delaysNewWrites reports whether a write that began after a stall has waited in a row for as long as a stall lasts.
func (r *RunInput) delaysNewWrites(row *periods.Period, since sm.Time) bool {
	return slices.ContainsFunc(r.waiters, func(w waitingWrite) bool {
		isInStall := func(stall periods.Period) bool { return stall.Overlap(w.TimeSpan) > 0 }
		return w.From >= since && w.Overlap(row.TimeSpan) >= periods.StallMin && !slices.ContainsFunc(r.Episodes.Stalls, isInStall)
	})
}

// slowSpan returns the time of the slow writes in some rows, and of those that follow each other up to these rows or after them.
func (r *RunInput) slowSpan(streak *periods.Period, in slowWriteFilter) latency.TimeSpan {
	rows := streak.TimeSpan
	isOwn := func(w waitingWrite) bool { return r.isSlow(w) && in.has(w) }
	own := where(r.waiters, isOwn)
	inRows := where(own, func(w waitingWrite) bool { return w.Overlap(rows) > 0 })
	if len(inRows) == 0 {
		return r.observedPartOf(rows)
	}

	span := inRows[0].TimeSpan
	widen := func(w waitingWrite) {
		span.From = min(span.From, w.From)
		span.To = max(span.To, w.To)
	}
	for _, w := range inRows {
		widen(w)
	}

	// A healthy cluster has a slow write now and then. One that is far quicker than those in the rows is no part of their harm.
	own = where(own, func(w waitingWrite) bool { return w.To-w.From >= streak.Median()/5 })
	for _, w := range own {
		if w.To > span.To && w.From <= span.To+periods.Step {
			widen(w)
		}
	}
	for _, w := range slices.Backward(own) {
		if w.From < span.From && w.To >= span.From-periods.Step {
			widen(w)
		}
	}
	return span
}

// observedPartOf is slowSpan for rows whose writes all have a part in other rows too. It keeps the limits that are at an event, and
// takes the others from the write that waited longest.
func (r *RunInput) observedPartOf(rows latency.TimeSpan) latency.TimeSpan {
	longest, ok := r.longestIn(rows, r.isSlow)
	if !ok {
		return rows
	}

	isObserved := func(at sm.Time) bool {
		return slices.ContainsFunc(r.Table.Events, func(e periods.Event) bool { return e.At == at && e.Kind != periods.Command })
	}
	if !isObserved(rows.From) {
		rows.From = max(longest.From, r.Table.Since)
	}
	if !isObserved(rows.To) {
		rows.To = longest.To
	}
	return rows
}

func (r *RunInput) isSlow(w waitingWrite) bool { return r.Table.IsSlow(w.To - w.From) }

// slow returns the item for the slow writes in a span, which has about the time of some rows.
func (r *RunInput) slow(span latency.TimeSpan, rows periods.Period) Item {
	isQuick := func(p periods.Period) bool { return p.OK > 0 && !r.Table.IsSlow(p.Slowest.Took) }
	parts := where(r.Episodes.Parts, func(p periods.Period) bool { return p.Overlap(span) > 0 })
	for len(parts) > 0 && isQuick(parts[0]) {
		parts = parts[1:]
	}

	p := periods.Join(parts...)
	if len(p.Waits) == 0 {
		p = rows
	}
	p.TimeSpan = span

	x := Item{Kind: Slow, TimeSpan: span, Open: span.To == r.Calls.end, Count: p.OK, Period: p, weight: r.Table.Harm(&p)}
	longest, _ := r.longestIn(span, r.isSlow)
	x.ViewTarget = longest.ViewTarget
	x.longest = longest.To - longest.From
	x.isTail = !r.Table.IsSlow(p.Median())
	return x
}

// withoutUsual keeps the items from calling the run's usual latency slow. An injected fault is never usual, even if it lasts for
// the whole run. Neither is a delay in a test, which isJitter judges.
func (r *RunInput) withoutUsual(items []Item) (all []Item) {
	isInjected := func(e periods.Event) bool { return e.Kind == periods.Command && e.Effect != periods.Loads }
	for _, x := range items {
		isSummed := x.Kind == Slow && len(x.Writes) == 0 && x.Count > 0
		if isSummed && r.Calls.test == nil && !slices.ContainsFunc(slices.Concat(x.After, x.During), isInjected) {
			if r.Table.IsUsual(x.Period.Median()) && r.Table.IsUsual(x.Period.PerWrite()) {
				continue
			}
			x.isTail = x.isTail || r.Table.IsUsual(x.Period.Median())
		}
		all = append(all, x)
	}
	return all
}
