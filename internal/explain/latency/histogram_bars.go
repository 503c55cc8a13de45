package latency

import (
	"raftscope/internal/base/human"
	"raftscope/sm"
)

// HistogramBar says how many writes took at least From and less than To. If To is 0, there is no limit.
type HistogramBar struct {
	From   sm.Time `json:"from"`
	To     sm.Time `json:"to,omitempty"`
	Writes int     `json:"writes"`
}

const (
	histogramMin = 10 // writes
	barsMax      = 8
	// The bars reach the p99, and at least this many medians. Slower writes share the last bar.
	outliersAt = 3
)

// bars groups the durations of writes. It needs at least one.
func (h *Histogram) bars(median, p99 sm.Time) []HistogramBar {
	least := int(h.buckets[0].group)
	most := least
	for _, b := range h.buckets {
		if b.shortest()/outliersAt <= median || b.shortest() <= p99 {
			most = int(b.group)
		}
	}
	bars := evenBars(least, most)
	if bars[0].To/outliersAt > median { // the first one would have all but the tail
		bars = growingBars(shortest(least), min(shortest(most), stepMax))
	}
	at := 0
	for _, b := range h.buckets {
		for bars[at].To > 0 && b.shortest() >= bars[at].To {
			if at++; at == len(bars) {
				bars = append(bars, HistogramBar{From: bars[at-1].To})
			}
		}
		bars[at].Writes += int(b.count)
	}
	return bars
}

// evenBars returns bars of one width for the durations from group least to group most. Their limits are round numbers, and
// there is room for a last bar without limit.
func evenBars(least, most int) (bars []HistogramBar) {
	for unit := precision(most); ; unit *= 10 {
		for _, round := range []sm.Time{1, 2, 4, 5} {
			step := round * unit
			if first, last := shortest(least)/step, shortest(most)/step; last-first < barsMax-1 {
				for i := first; i <= last; i++ {
					bars = append(bars, HistogramBar{From: i * step, To: (i + 1) * step})
				}
				return bars
			}
		}
	}
}

// growingBars is evenBars on a logarithmic scale.
func growingBars(least, most sm.Time) []HistogramBar {
	limits := []sm.Time{human.Step(min(least, most) + 1)}
	for limits[len(limits)-1] <= most {
		limits = append(limits, human.Step(limits[len(limits)-1]+1))
	}
	bars, last := []HistogramBar{{To: limits[0]}}, len(limits)-1
	stride := 1 + (last-1)/(barsMax-2)
	for i := 0; i < last; i += stride {
		bars = append(bars, HistogramBar{From: limits[i], To: limits[min(i+stride, last)]})
	}
	return bars
}
