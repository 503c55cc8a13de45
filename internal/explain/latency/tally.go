package latency

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/payload"
	"raftscope/internal/window/parts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// tally has the figures of finished writes as values, so that those of the parts of a long run add up.
type tally struct {
	sum
	writes   int // each attempt counts
	covers   Span
	ok       spectrum
	rough    bool // there are several parts, so ok stands in for the durations
	tails    []tailTally
	failures []*failureTally
	never    flock // see Summary.Never

	undecided parts.Backlog[fateIn]
	applied   map[cond.Ref][]int // the writes that count as applied anyway. A wipe can still lose them
	retried   []sm.ID            // the newest attempts that will be retried
}

// flock is a series as values.
type flock struct {
	writes int
	bursts []burst
	fates  FateCounts
}

// fateIn is the fate of one write of a flock.
type fateIn struct {
	fate  facts.Fate
	of    int // see tally.flock
	write cond.Ref
}

// count counts a fate.
func (t *tally) count(f fateIn) {
	t.flock(f.of).fates[f.fate]++
	if t.rough && f.fate == facts.AppliedAnyway {
		if t.applied == nil {
			t.applied = map[cond.Ref][]int{}
		}
		t.applied[f.write] = append(slices.Clip(t.applied[f.write]), f.of)
	}
}

// recount looks again at the writes of earlier parts that were applied anyway, if they may be lost by now. It fails like parts.Visit.
func (t *tally) recount(ctx context.Context, end replay.View) error {
	if len(t.applied) == 0 || !facts.MayUnsettle(end) {
		return nil
	}
	writes := slices.SortedFunc(maps.Keys(t.applied), func(a, b cond.Ref) int { return cmp.Compare(a.ID, b.ID) })
	return parts.Visit(ctx, end, writes, func(v replay.View, m *replay.Machine) {
		for _, of := range t.applied[m.Ref()] {
			t.flock(of).fates[facts.AppliedAnyway]--
			t.flock(of).fates[facts.FateOf(v, m)]++
		}
	})
}

// ofNever is the position of tally.never among the flocks.
const ofNever = -1

// flock returns the failures at a position, or else never.
func (t *tally) flock(i int) *flock {
	if i == ofNever {
		return &t.never
	}
	return &t.failures[i].flock
}

func (t tally) clone() tally {
	t.sum, t.ok, t.retried, t.applied = t.sum.clone(), slices.Clone(t.ok), slices.Clone(t.retried), maps.Clone(t.applied)
	t.tails, t.failures, t.never.bursts = slices.Clone(t.tails), slices.Clone(t.failures), slices.Clone(t.never.bursts)
	for i := range t.tails {
		t.tails[i].bursts = slices.Clone(t.tails[i].bursts)
	}
	for i, f := range t.failures {
		t.failures[i] = new(*f)
		t.failures[i].bursts = slices.Clone(f.bursts)
	}
	return t
}

// addTo adds the writes that x has read up to the end of a part. It returns the failed ones.
func (x *Index) addTo(t *tally, p parts.Part) facts.FailedWrites {
	n, byFate := x.finished(p.View), x.fates.Since(p.View, x.from)
	if n > 0 {
		if t.writes == 0 {
			t.covers.From = x.writes[0].exec.Born()
		}
		t.writes, t.covers.To = t.writes+n, x.writes[n-1].end()
	}
	t.sum.merge(x.sum(n))
	t.rough = t.rough || !p.Last
	x.addDurations(t, n)
	x.addTails(t, n)
	x.addFailures(t, n, &byFate)
	x.addSeries(&t.never, &x.never, n)
	x.addFates(t, ofNever, &x.never, n, &byFate)
	t.undecided.Settle(p, func(m replay.MachineView, f *fateIn) bool {
		f.fate = facts.FateOf(p.View, m.Machine)
		return f.fate.Decided()
	}, t.count)
	t.retried = x.pausing(p.View, n, t.retried)
	return byFate
}

func (x *Index) addDurations(t *tally, n int) {
	t.ok.grow(len(x.ok))
	for g := range x.ok {
		same := x.ok.first(uint32(n), g)
		if !t.rough { // a live view has no time to look at each
			t.ok[g].count = len(same)
			continue
		}
		for _, number := range same {
			t.ok.add(x.writes[number].took)
		}
	}
}

// newestPayload returns the most bytes that the newest writes have waited for at a rate. It is nil for other resources.
func (x *Index) newestPayload(v replay.View, r Resource) *payload.Payload {
	if !r.isRate() {
		return nil
	}
	const sample = 8
	var writes []Traced
	n := x.finished(v)
	for _, w := range x.writes[max(0, n-sample):n] {
		writes = append(writes, Traced{w.exec, Path(v, w.exec)})
	}
	return payloadFor(r, writes)
}

// summary returns the figures up to the last part.
func (x *Index) summary(t *tally, last parts.Part) Summary {
	s := Summary{ByFate: x.addTo(t, last), Rough: t.rough}
	s.OK, s.Failed, s.Unknown, s.Unseen, s.Inferred = t.counts[OK], t.counts[Failed], t.counts[Unknown], t.counts[Unseen], t.inferred
	s.traced = x.t.Traced() && x.t.HasRoles()
	s.Pending, s.Covers = len(last.Unfinished(catalog.Exec))+len(t.retried), t.covers
	for _, f := range t.failures {
		s.Failures = append(s.Failures, Failure{f.err, f.unknown, f.retried, f.writes, joinBursts(f.bursts), f.fates})
	}
	slices.SortStableFunc(s.Failures, func(a, b Failure) int { return cmp.Compare(b.Writes, a.Writes) })
	if s.Never = t.never.writes; s.Never > 0 {
		s.neverAt, s.neverFates = joinBursts(t.never.bursts), t.never.fates
		s.neverAt.Worst.From = s.neverAt.Worst.To
	}
	if s.joined = x.t.Joined(); s.joined {
		s.calendar = x.t.Calendar()
	}
	s.Parts, s.Took = t.parts()
	s.Path = t.path()
	if s.OK == 0 {
		return s
	}
	nth := t.ok.nth
	if !t.rough {
		nth = func(k int) sm.Time { return x.nth(x.finished(last.View), k) }
	}
	s.Median, s.P99 = nth(s.OK/2), nth(s.OK*99/100)
	if s.Waits = t.waits.average(s.OK); len(s.Waits) > 0 {
		s.Limit = human.Step(slowFactor * min(s.Median, stepMax))
		s.Slow = t.slow(s.Limit)
		s.Payload = x.newestPayload(last.View, s.Waits[0].Resource)
	}
	if s.OK >= histogramMin {
		s.Histogram = t.ok.histogram(s.Median, s.P99)
	}
	return s
}
