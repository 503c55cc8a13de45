package health

import "raftscope/internal/explain/latency"

// fullBatches returns the slow phases in which MaxAppendEntries was the limit. A view that words all phases does not need them.
func fullBatches(phases latency.Phases) (all Incidents) {
	for _, p := range phases {
		if p.Blame.Limit.MaxAppendEntries > 0 {
			all = append(all, Incident{Kind: FullBatch, Span: p.Span, Details: Details{Blame: p.Blame}})
		}
	}
	return all
}
