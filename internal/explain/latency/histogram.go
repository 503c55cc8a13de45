package latency

import (
	"fmt"
	"slices"
	"sort"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// roughness is by how much a percentile of a long run can be too high.
const roughness = 0.01

// Roughness says that in words.
var Roughness = fmt.Sprintf("up to %g%% too high", 100*roughness)

// Histogram counts any number of durations by their first three digits. The zero value is ready. To copy one, merge it into that.
type Histogram struct {
	count   int
	buckets []histogramBucket // only those in use, the shortest first
}

// histogramBucket has the durations of one group. A long run keeps a million of these.
type histogramBucket struct {
	group   int32
	count   uint32
	longest sm.Time
}

// Add counts a duration.
func (h *Histogram) Add(took sm.Time) {
	h.addBucket(histogramBucket{int32(bucketOf(took)), 1, took}, 0)
}

// Merge adds the durations of another histogram, which stays as it is.
func (h *Histogram) Merge(other *Histogram) {
	if h.count == 0 { // the live view copies all of its slices for each frame
		*h = Histogram{other.count, slices.Clone(other.buckets)}
		return
	}

	next := 0
	for _, b := range other.buckets {
		next = h.addBucket(b, next) + 1
	}
}

// addBucket adds a bucket that belongs at a position or later, and returns where it is.
func (h *Histogram) addBucket(b histogramBucket, from int) int {
	h.count += int(b.count)

	i := from
	if rest := h.buckets[from:]; len(rest) > 0 && rest[0].group < b.group { // a merge mostly needs no search
		i += sort.Search(len(rest), func(k int) bool { return rest[k].group >= b.group })
	}
	if i == len(h.buckets) || h.buckets[i].group != b.group {
		h.buckets = slices.Insert(h.buckets, i, b)
		return i
	}

	own := &h.buckets[i]
	own.count += b.count
	own.longest = max(own.longest, b.longest)
	return i
}

// Percentile returns the shortest duration that more than some percent do not exceed, cut to three digits. For 100, that is the
// longest one. It is 0 without any.
func (h *Histogram) Percentile(percent int) sm.Time { return h.bucketOf(percent).shortest() }

// rank returns the position of a percentile among the sorted durations.
func (h *Histogram) rank(percent int) int { return min(h.count*percent/100, h.count-1) }

func (h *Histogram) bucketOf(percent int) histogramBucket {
	before := h.rank(percent)
	for _, b := range h.buckets {
		if before < int(b.count) {
			return b
		}
		before -= int(b.count)
	}
	return histogramBucket{}
}

func (b histogramBucket) shortest() sm.Time { return shortest(int(b.group)) }

// bucketOf returns the group of a duration. It has the same first three digits, and longer durations have higher groups.
func bucketOf(d sm.Time) int {
	zeros := 0
	for ; d >= 1000; d /= 10 {
		zeros++
	}
	return 1000*zeros + int(max(d, 0))
}

// precision returns the unit of the last of the three digits.
func precision(group int) sm.Time {
	unit := sm.Time(1)
	for range group / 1000 {
		unit *= 10
	}
	return unit
}

// shortest returns the shortest duration of a group.
func shortest(group int) sm.Time { return sm.Time(group%1000) * precision(group) }

// exactMax is up to how many durations have exact percentiles.
const exactMax = 1 << 17

// exactHistogram is a histogram with exact percentiles, for as long as its memory allows.
type exactHistogram struct {
	histogram Histogram
	exact     []sm.Time // nil beyond exactMax
}

func (d *exactHistogram) add(took sm.Time) {
	d.histogram.Add(took)
	if d.isRough() {
		d.exact = nil
	} else {
		d.exact = append(d.exact, took)
	}
}

func (d *exactHistogram) clone() exactHistogram {
	same := exactHistogram{exact: slices.Clone(d.exact)}
	same.histogram.Merge(&d.histogram)
	return same
}

func (d *exactHistogram) isRough() bool { return d.histogram.count > exactMax }

// spread needs at least one duration.
func (d *exactHistogram) spread() Spread {
	slices.Sort(d.exact)
	percentile := func(percent int) sm.Time {
		if d.isRough() {
			return d.histogram.bucketOf(percent).longest
		}
		return d.exact[d.histogram.rank(percent)]
	}
	return Spread{percentile(50), percentile(99), percentile(100)}
}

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
