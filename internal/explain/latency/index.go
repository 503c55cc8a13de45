package latency

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/window/keyframe"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Index has the figures for the finished writes of a run. It reads a growing run only once, and
// answers questions about every moment up to where it has read. It is not safe for concurrent use.
type Index struct {
	t      *replay.Timeline
	from   int      // the event at which it begins
	next   int      // the event to continue at
	writes []finish // in order of their ends
	ok     ranking  // the writes that were answered ok
	all    ranking
	sums   []sum // sums[i] is the sum of the first i*writesPerSum writes
	total  sum   // of all writes

	tracer  tracer
	tails   []tail
	failing []failing
	fates   facts.FailureTracker
	retried series
	never   series // see Summary.Never
}

// finish is a write that has finished, from its first attempt to its last.
type finish struct {
	exec  *replay.Machine
	took  sm.Time
	event uint32

	retried bool // it is only one attempt, and nothing but its error counts
}

func (f finish) end() sm.Time { return f.exec.Born() + f.took }

// writesPerSum is how many writes At must add up again at most. This takes less than a millisecond.
const writesPerSum = 64

// NewIndex returns an index that has read nothing yet. In a long run, it only covers the writes that end in that timeline.
func NewIndex(t *replay.Timeline) *Index { return newIndex(t, keyframe.First(t)) }

func newIndex(t *replay.Timeline, from int) *Index {
	return &Index{t: t, from: from, next: from, sums: make([]sum, 1), tracer: tracer{ledgers: map[string]*ledger{}}}
}

// Timeline returns the run that x reads.
func (x *Index) Timeline() *replay.Timeline { return x.t }

// Read reads the run up to a view, for about as long as the budget. It returns how much of that is
// done, in percent.
func (x *Index) Read(v replay.View, budget time.Duration) (percent int) {
	began := time.Now()
	for event, exec := range facts.FinishedWrites(v, x.next) {
		x.add(uint32(event), exec)
		if x.next = event + 1; time.Since(began) > budget && x.next < v.Events() {
			return int(100 * int64(x.next-x.from) / int64(v.Events()-x.from))
		}
	}
	x.next = max(x.next, v.Events())
	return 100
}

func (x *Index) add(event uint32, exec *replay.Machine) {
	now := x.t.View()
	if catalog.IsDqliteExec(exec.Kind().Model()) && now.Outcome(exec).Entry == nil {
		return // it only read something
	}
	number := len(x.writes)
	if number > 0 && number%writesPerSum == 0 {
		x.sums = append(x.sums, x.total.clone())
	}
	m := now.Of(exec)
	if facts.IsRetried(m) {
		x.writes = append(x.writes, finish{exec, max(0, m.Since()-m.Born()), event, true})
		x.extend(&x.retried)
		x.addFailure(m.Text(catalog.AttrTold), answer(now, exec) == Unknown)
		return
	}
	first, took := facts.Elapsed(now, m)
	x.writes = append(x.writes, finish{first, took, event, false})
	x.tracer.v = now
	a := x.total.add(&x.tracer, first)
	if len(x.tracer.waits) > 0 {
		x.addToTail(x.tracer.waits)
	}
	x.all.add(uint32(number), took)
	if a == OK {
		x.ok.add(uint32(number), took)
	} else if told := m.Text(catalog.AttrTold); told != "" {
		x.addFailure(told, a == Unknown)
	} else if neverAnswered(now, exec) {
		x.extend(&x.never)
	}
}

// finished returns how many writes had finished.
func (x *Index) finished(v replay.View) int {
	return sort.Search(len(x.writes), func(i int) bool { return int(x.writes[i].event) >= v.Events() })
}

// sum adds up the first n writes.
func (x *Index) sum(n int) sum {
	k := min(n/writesPerSum, len(x.sums)-1)
	s := x.sums[k].clone()
	x.tracer.v = x.t.View()
	for _, w := range x.writes[k*writesPerSum : n] {
		if !w.retried {
			s.add(&x.tracer, w.exec)
		}
	}
	return s
}

// Limits for the chains of the slowest writes. Each may have waited for all the others.
const (
	explainedMax = 50   // writes
	chainsMax    = 2000 // stretches; after these, a write only gets chains if it is the first with its longest wait
)

// chainCost is what the chains of a write count for these limits.
type chainCost struct {
	most      stepKey // of its longest wait
	stretches int
}

// chainBudget keeps to these limits.
type chainBudget struct {
	stretches int
	explained []stepKey
}

// allows reports whether the write at a position of the list gets chains.
func (b *chainBudget) allows(i int, most stepKey) bool {
	return i < explainedMax && (b.stretches < chainsMax || !slices.Contains(b.explained, most))
}

func (b *chainBudget) spend(c chainCost) {
	b.stretches, b.explained = b.stretches+c.stretches, append(b.explained, c.most)
}

// Slowest returns the n slowest writes that had finished in a view, the slowest first. They include
// writes that failed.
func (x *Index) Slowest(v replay.View, n int) []Write { return x.explain(x.slowest(v, n)) }

func (x *Index) slowest(v replay.View, n int) (found []finish) {
	end := x.finished(v)
	for g := len(x.all) - 1; g >= 0 && len(found) < n; g-- {
		for _, i := range x.all.first(uint32(end), g) {
			found = append(found, x.writes[i])
		}
	}
	slices.SortStableFunc(found, func(a, b finish) int { return cmp.Compare(b.took, a.took) })
	return found[:min(n, len(found))]
}

func (x *Index) explain(found []finish) (all []Write) {
	now := x.t.View()
	x.tracer.v = now
	explainer := tracer{v: now, explains: true}
	var budget chainBudget
	for i, f := range found {
		path, last := x.tracer.call(f.exec)
		w := Write{
			Exec: f.exec, Answer: callAnswer(now, last), Took: f.took, Parts: callParts(now, f.exec), Waits: waitsOf(f.exec, path),
			Path: slices.Clone(path), Never: neverAnswered(now, last), Call: facts.CallOf(now, f.exec), joined: x.t.Joined(),
			event: int(f.event),
		}
		if w.chains.most = Longest(path).key(); budget.allows(i, w.chains.most) {
			explainer.added = 0
			path, _ = explainer.call(f.exec)
			w.plain, w.Path, w.chains.stretches = w.Path, slices.Clone(path), explainer.added
			budget.spend(w.chains)
		}
		all = append(all, w)
	}
	return all
}
