package latency

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// slowFactor is how many times longer than the median a write must take to count as slow. The limit is rounded up, see Step.
const slowFactor = 2

// Slow is the slow writes that waited longest for the same cause. A disk that is slow for a while hardly changes the average,
// because few writes finish in that time. It shows here.
type Slow struct {
	Cause
	Bursts
	Writes int
	Took   sm.Time // in total

	applied    sm.Time // the part of Took in their own FSM.Apply
	onFollower int     // how many of them waited for another node than their leader
}

// Average returns how long one of the writes took.
func (s Slow) Average() sm.Time { return s.Took / sm.Time(s.Writes) }

// OnFollower reports whether most of the writes waited for another node than their leader.
func (s Slow) OnFollower() bool { return 2*s.onFollower > s.Writes }

// tail has the writes with the same longest wait whose durations have the same Step.
type tail struct {
	tailKey
	series
	totals []totals // up to each write
}

type tailKey struct {
	cause      Cause
	most       sm.Time // the Step of their durations
	onFollower bool
}

type totals struct{ took, applied sm.Time }

// addToTail adds the newest write, which has these waits.
func (x *Index) addToTail(waited []Wait) {
	w, cause := x.writes[len(x.writes)-1], waited[0].Cause
	key := tailKey{cause, human.Step(min(w.took, stepMax)), cause.Node != w.exec.Node()}
	i := slices.IndexFunc(x.tails, func(t tail) bool { return t.tailKey == key })
	if i < 0 {
		i, x.tails = len(x.tails), append(x.tails, tail{tailKey: key})
	}
	t := &x.tails[i]
	var sum totals
	if n := len(t.totals); n > 0 {
		sum = t.totals[n-1]
	}
	sum.took += w.took
	if own := slices.IndexFunc(waited, func(w Wait) bool { return w.Resource == OnApply }); own >= 0 {
		sum.applied += waited[own].Took
	}
	t.totals = append(t.totals, sum)
	x.extend(&t.series)
}

// stepMax keeps Step from overflowing. It is about a day.
const stepMax = 1e14

// tailTally is a tail as values.
type tailTally struct {
	tailKey
	flock
	totals
}

// addTails adds the first n writes.
func (x *Index) addTails(to *tally, n int) {
	for _, t := range x.tails {
		k := t.count(n)
		if k == 0 {
			continue
		}
		i := slices.IndexFunc(to.tails, func(other tailTally) bool { return other.tailKey == t.tailKey })
		if i < 0 {
			i, to.tails = len(to.tails), append(to.tails, tailTally{tailKey: t.tailKey})
		}
		sum := &to.tails[i]
		sum.took, sum.applied = sum.took+t.totals[k-1].took, sum.applied+t.totals[k-1].applied
		x.addSeries(&sum.flock, &t.series, n)
	}
}

// slow returns the writes that took longer than a limit, which is a Step. The cause of most time comes first.
func (t *tally) slow(limit sm.Time) (all []Slow) {
	bursts := map[Cause][]burst{}
	for _, x := range t.tails {
		if x.most <= limit {
			continue
		}
		i := slices.IndexFunc(all, func(s Slow) bool { return s.Cause == x.cause })
		if i < 0 {
			i, all = len(all), append(all, Slow{Cause: x.cause})
		}
		s := &all[i]
		s.Writes, s.Took, s.applied = s.Writes+x.writes, s.Took+x.took, s.applied+x.applied
		if x.onFollower {
			s.onFollower += x.writes
		}
		bursts[x.cause] = append(bursts[x.cause], x.bursts...)
	}
	for i := range all {
		all[i].Bursts = joinBursts(bursts[all[i].Cause])
	}
	slices.SortStableFunc(all, func(a, b Slow) int { return cmp.Compare(b.Took, a.Took) })
	return all
}
