package periods

import (
	"slices"

	"raftscope/internal/explain/latency"
)

// LagsOf returns the times within a span in which one follower lagged. Each reaches from its first measurement that Lags to its last,
// and its Behind only has that follower. A row of the table can be much longer, and have the lags of several moments.
func (all *Episodes) LagsOf(node string, span latency.TimeSpan) (lags []Period) {
	var parts []Period
	for _, p := range all.Parts {
		if p.To > span.From && p.From < span.To {
			p.Behind = slices.DeleteFunc(slices.Clone(p.Behind), func(lag FollowerLag) bool { return lag.Node != node })
			parts = append(parts, p)
		}
	}

	for _, r := range groupParts(parts, (*Period).Lags, func(*Period) bool { return false }) {
		lags = append(lags, Join(parts[r.first:r.end]...))
	}
	return lags
}
