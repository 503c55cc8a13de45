package health

import (
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

// Programs read these kinds of incidents from JSON. Each restates periods of the table, and no view has them besides it.

// incidentsIn returns the stalls, retries, lags and times with full batches of a table. end is the time of its view.
func incidentsIn(t *periods.Table, end sm.Time) (all Incidents) {
	add := func(kind IncidentKind, node string, p periods.Period, count int) {
		x := Incident{Kind: kind, TimeSpan: p.TimeSpan, Open: p.To == end, Node: node, Count: count,
			Restated: t.Sentence(&p)}
		if kind == Lag {
			x.Restated = p.LagSentence()
		}
		all = append(all, x)
	}

	for _, p := range t.Streaks(isStalled, nil) {
		if p.Took() >= periods.StallMin {
			add(Stall, "", p, p.Failed+p.Retried+p.Open)
		}
	}
	for _, p := range t.Streaks(func(p *periods.Period) bool { return p.Retried > 0 }, nil) {
		add(Retries, "", p, p.Retried)
	}
	for _, p := range t.Streaks((*periods.Period).Lags, nil) {
		if p.Took() >= periods.LagMin {
			add(Lag, p.Behind[0].Node, p, p.Behind[0].Entries)
		}
	}
	for _, p := range t.Streaks(hasFullBatches, nil) {
		add(FullBatch, "", p, 0)
	}
	return all
}

// isStalled reports whether clients tried to write, and next to no write succeeded.
func isStalled(p *periods.Period) bool {
	return (p.OK == 0 || p.IsStall()) && (p.Slow || p.Failed+p.Retried > 0)
}

func hasFullBatches(p *periods.Period) bool {
	return p.Slow && slices.ContainsFunc(p.Shares(), func(s periods.WaitShare) bool { return s.Resource == latency.OnBatches })
}
