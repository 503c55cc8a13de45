package periods

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
)

// BehindIn returns the column Behind for one period up to a view, by node, and whether the period Lags.
// It only reads the events of that period, and no critical paths.
func BehindIn(v replay.View, span latency.Span) (most map[string]int, lags bool) {
	var sheet Sheet
	sheet.ReadOthers(facts.At(v, span.To), facts.At(v, span.From).Events(), new(Log))

	sum := Period{Span: span}
	for _, s := range sheet.slices {
		sum.add(&s.Counts)
	}

	most = map[string]int{}
	for _, lag := range sum.Behind {
		most[lag.Node] = lag.Entries
	}
	return most, sum.Lags()
}
