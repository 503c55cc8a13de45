package health

import (
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

// Programs read these kinds of incidents from JSON. Each restates periods of the table, and no view has them besides it.

// The shortest stall and lag.
const (
	stallMin sm.Time = 500e6
	lagMin   sm.Time = 1e9
)

// incidentsIn returns the stalls, retries, lags and times with full batches of a table. end is the time of its view.
func incidentsIn(t *periods.Table, end sm.Time) (all Incidents) {
	add := func(kind Kind, node string, p periods.Period, count int) {
		x := Incident{Kind: kind, Span: p.Span, Open: p.To == end, Node: node, Count: count}
		x.Restated = t.Sentence(&p)
		if kind == Lag {
			x.Restated = p.LagSentence()
		}
		all = append(all, x)
	}

	for _, p := range streaks(t, isStalled) {
		if p.Took() >= stallMin {
			add(Stall, "", p, p.Failed+p.Retried+p.Open)
		}
	}
	for _, p := range streaks(t, func(p *periods.Period) bool { return p.Retried > 0 }) {
		add(Retries, "", p, p.Retried)
	}
	for _, p := range streaks(t, (*periods.Period).Lags) {
		if p.Took() >= lagMin {
			add(Lag, p.Behind[0].Node, p, p.Behind[0].Entries)
		}
	}
	for _, p := range streaks(t, hasFullBatches) {
		add(FullBatch, "", p, 0)
	}
	return all
}

// isStalled reports whether clients tried to write, and next to no write succeeded.
func isStalled(p *periods.Period) bool {
	return (p.OK == 0 || p.IsStall()) && (p.Slow || p.Failed+p.Retried > 0)
}

func hasFullBatches(p *periods.Period) bool {
	return p.Slow && slices.ContainsFunc(p.Shares(), func(s periods.Share) bool { return s.Resource == latency.OnBatches })
}

// streaks joins the neighboring periods that pass a test.
func streaks(t *periods.Table, test func(*periods.Period) bool) (all []periods.Period) {
	for from := 0; from < len(t.Periods); from++ {
		to, isSlow := from, false
		for to < len(t.Periods) && test(&t.Periods[to]) {
			isSlow = isSlow || t.Periods[to].Slow
			to++
		}
		if to > from {
			all = append(all, periods.Join(t.Periods[from:to]...))
			all[len(all)-1].Slow = isSlow
		}
		from = to
	}
	return all
}
