package latency

import (
	"cmp"
	"slices"

	"raftscope/sm"
)

// slowFactor is how many times longer than the median a write must take to count as slow. The limit is rounded up, see Step.
const slowFactor = 2

// Slow is the slow writes that waited longest for the same cause. A disk that is slow for a while hardly changes the average,
// because few writes finish in that time. It shows here.
type Slow struct {
	Cause
	Writes   int
	Took     sm.Time // in total
	From, To sm.Time // the start of the first one to finish, and the end of the last one
}

// Average returns how long one of the writes took.
func (s Slow) Average() sm.Time { return s.Took / sm.Time(s.Writes) }

// tail has the writes with the same longest wait whose durations have the same Step.
type tail struct {
	cause  Cause
	most   sm.Time   // the Step of their durations
	writes []uint32  // their numbers, ascending
	totals []sm.Time // of their durations, up to each write
}

// addToTail adds the newest write.
func (x *Index) addToTail(cause Cause) {
	number := len(x.writes) - 1
	took := x.writes[number].took
	most := Step(min(took, stepMax))
	i := slices.IndexFunc(x.tails, func(t tail) bool { return t.most == most && t.cause == cause })
	if i < 0 {
		i, x.tails = len(x.tails), append(x.tails, tail{cause: cause, most: most})
	}
	t := &x.tails[i]
	if n := len(t.totals); n > 0 {
		took += t.totals[n-1]
	}
	t.writes, t.totals = append(t.writes, uint32(number)), append(t.totals, took)
}

// stepMax keeps Step from overflowing. It is about a day.
const stepMax = 1e14

// slow returns those of the first n writes that took longer than a limit, which is a Step. The cause of most time comes first.
func (x *Index) slow(n int, limit sm.Time) (all []Slow) {
	for _, t := range x.tails {
		k, _ := slices.BinarySearch(t.writes, uint32(n))
		if k == 0 || t.most <= limit {
			continue
		}
		last := x.writes[t.writes[k-1]]
		from, to := x.writes[t.writes[0]].exec.Now().Born(), last.exec.Now().Born()+last.took
		i := slices.IndexFunc(all, func(s Slow) bool { return s.Cause == t.cause })
		if i < 0 {
			i, all = len(all), append(all, Slow{Cause: t.cause, From: from})
		}
		s := &all[i]
		s.Writes, s.Took, s.From, s.To = s.Writes+k, s.Took+t.totals[k-1], min(s.From, from), max(s.To, to)
	}
	slices.SortStableFunc(all, func(a, b Slow) int { return cmp.Compare(b.Took, a.Took) })
	return all
}
