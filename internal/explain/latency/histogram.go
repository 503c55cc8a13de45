package latency

import "raftscope/sm"

// Bar says how many writes took at least From and less than To. If To is 0, there is no limit.
type Bar struct {
	From, To sm.Time
	Writes   int
}

const (
	histogramMin = 10 // writes
	barsMax      = 8
	// Writes that take longer than this many medians share the last bar. Otherwise a single slow
	// write would leave one bar for all others.
	outliersAt = 3
)

// histogram groups those of the first n writes that were answered ok.
func (x *Index) histogram(n int, median sm.Time) []Bar {
	least, most := -1, 0
	for g := range x.ok {
		if shortest(g)/outliersAt <= median && len(x.ok.first(uint32(n), g)) > 0 {
			if least < 0 {
				least = g
			}
			most = g
		}
	}
	from, step := limits(least, most)
	bars := []Bar{{From: from, To: from + step}}
	for g := least; g < len(x.ok); g++ {
		writes := len(x.ok.first(uint32(n), g))
		for last := bars[len(bars)-1]; writes > 0 && last.To > 0 && shortest(g) >= last.To; last = bars[len(bars)-1] {
			next := Bar{From: last.To, To: last.To + step}
			if g > most {
				next.To = 0
			}
			bars = append(bars, next)
		}
		bars[len(bars)-1].Writes += writes
	}
	return bars
}

// limits returns the first limit and the distance of the limits, for durations from group least to
// group most. They are round numbers, and there is room for a last bar without limit.
func limits(least, most int) (from, step sm.Time) {
	for unit := precision(most); ; unit *= 10 {
		for _, round := range []sm.Time{1, 2, 4, 5} {
			step = round * unit
			if from = shortest(least) / step * step; (shortest(most)-from)/step < barsMax-1 {
				return from, step
			}
		}
	}
}
