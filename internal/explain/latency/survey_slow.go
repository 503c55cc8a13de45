package latency

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// slowFactor is how many times longer than the median a write must take to count as slow. The limit is rounded up, see Step.
const slowFactor = 2

// SlowGroup is the slow writes that waited longest for the same cause. A disk that is slow for a while hardly changes the average,
// because few writes finish in that time. It shows here.
type SlowGroup struct {
	Cause
	Bursts
	Writes int
	Took   sm.Time // in total
}

// Average returns how long one of the writes took.
func (s SlowGroup) Average() sm.Time { return s.Took / sm.Time(s.Writes) }

// slowBucket has the writes with the same longest wait whose durations have the same Step.
type slowBucket struct {
	slowBucketKey
	writeGroup
	took sm.Time
}

type slowBucketKey struct {
	cause Cause
	most  sm.Time // the Step of their durations
}

// addToTail adds a write with its waits, the longest first.
func (t *writeTally) addToTail(w finishedWrite, waited []CauseWait) {
	cause := waited[0].Resource.at(waited[0].Node) // JSON has one group for each node
	key := slowBucketKey{cause, human.Step(min(w.took, stepMax))}
	i := slices.IndexFunc(t.tails, func(x slowBucket) bool { return x.slowBucketKey == key })
	if i < 0 {
		i, t.tails = len(t.tails), append(t.tails, slowBucket{slowBucketKey: key})
	}
	x := &t.tails[i]
	x.add(w)
	x.took += w.took
}

// stepMax keeps Step from overflowing. It is about a day.
const stepMax = 1e14

// slow returns the writes that took longer than a limit, which is a Step. The cause of most time comes first.
func (t *writeTally) slow(limit sm.Time) (all []SlowGroup) {
	bursts := map[Cause][]writeBurst{}
	for _, x := range t.tails {
		if x.most <= limit {
			continue
		}
		i := slices.IndexFunc(all, func(s SlowGroup) bool { return s.Cause == x.cause })
		if i < 0 {
			i, all = len(all), append(all, SlowGroup{Cause: x.cause})
		}
		s := &all[i]
		s.Writes, s.Took = s.Writes+x.writes, s.Took+x.took
		bursts[x.cause] = append(bursts[x.cause], x.bursts...)
	}
	for i := range all {
		all[i].Bursts = joinBursts(bursts[all[i].Cause])
	}
	slices.SortStableFunc(all, func(a, b SlowGroup) int { return cmp.Compare(b.Took, a.Took) })
	return all
}

// burstGap is the longest pause within a burst.
const burstGap sm.Time = 1e9

// TimeSpan is a part of a run.
type TimeSpan struct {
	From sm.Time `json:"from"`
	To   sm.Time `json:"to"`
}

// Overlap returns how much time two spans share. It is negative if they do not touch.
func (s TimeSpan) Overlap(other TimeSpan) sm.Time {
	return min(s.To, other.To) - max(s.From, other.From)
}

// text returns "12.041–15.200 s".
func (s TimeSpan) text() string {
	if from, to := moment(s.From), moment(s.To); from != to {
		return from[:len(from)-len(" s")] + "–" + to
	}
	return moment(s.From)
}

// moment returns a time of the run: "12.041 s".
func moment(at sm.Time) string { return human.Rounded(at, 3) }

// Bursts says when some writes happened. A pause of more than a second separates two bursts.
type Bursts struct {
	TimeSpan          // from the start of the first write to the end of the last one
	Count    int      `json:"bursts"`
	Worst    TimeSpan `json:"worst"` // the burst with the most writes

	firstEnd sm.Time // of a write in Worst
}

// whenEnded returns when the writes of the worst burst ended, and how many other bursts there are: "12.041–15.200 s, and 2 more bursts".
func (b Bursts) whenEnded() string { return TimeSpan{b.firstEnd, b.Worst.To}.text() + b.others() }

func (b Bursts) others() string {
	if b.Count <= 1 {
		return ""
	}
	return ", and " + human.Plural(b.Count-1, "more burst")
}

// writeBurst is writes without a pause between them.
type writeBurst struct {
	TimeSpan
	firstEnd sm.Time
	writes   int
}

// writeGroup counts some writes that have something in common.
type writeGroup struct {
	writes int
	bursts []writeBurst
	fates  FateCounts
}

func (f *writeGroup) add(w finishedWrite) {
	if n := len(f.bursts); n == 0 || w.exec.Born()-f.bursts[n-1].To > burstGap {
		f.bursts = append(f.bursts, writeBurst{From: w.exec.Born(), firstEnd: w.end()})
	}
	newest := &f.bursts[len(f.bursts)-1]
	newest.TimeSpan = TimeSpan{min(newest.From, w.exec.Born()), w.end()} // an older write can end later
	newest.writes++
	f.writes++
}

// joinBursts joins the bursts of several flocks. There must be at least one.
func joinBursts(all []writeBurst) Bursts {
	slices.SortFunc(all, func(a, b writeBurst) int { return cmp.Compare(a.From, b.From) })
	joined := all[:1]
	for _, b := range all[1:] {
		if last := &joined[len(joined)-1]; b.From-last.To <= burstGap {
			last.To, last.writes = max(last.To, b.To), last.writes+b.writes
			last.firstEnd = min(last.firstEnd, b.firstEnd)
		} else {
			joined = append(joined, b)
		}
	}
	worst := slices.MaxFunc(joined, func(a, b writeBurst) int {
		return cmp.Or(cmp.Compare(a.writes, b.writes), cmp.Compare(a.To-a.From, b.To-b.From))
	})
	return Bursts{TimeSpan{joined[0].From, joined[len(joined)-1].To}, len(joined), worst.TimeSpan, worst.firstEnd}
}
