package outcome

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// harmExample is a harm to one attempt or one follower, with its causes.
type harmExample struct {
	kind ItemKind // Slow for any write without an error, Stall for an election, or else Failed, Twice, FailedReads, StaleReads or Lag
	latency.TimeSpan
	call      sm.ID // the first attempt
	attempt   sm.ID // of a write
	isRetried bool
	isCutOff  bool   // it has no recorded response, because its node went down
	node      string // that lags
	causes    blame.Causes
	hurdles   []blame.VoterHurdle // of an election
}

// exampleTracker explains some calls of a run, and its events. The items are only known at the end, when a long run has forgotten
// their time. So it picks the examples on its way, and an item takes those that are among its own calls.
// The zero value is ready. A copy continues on its own.
type exampleTracker struct {
	all      []harmExample
	fresh    []harmExample        // of writes that ended just before the end of the last part
	events   map[int]blame.Causes // by position
	requests map[int]blame.Causes // the commands of those that are failed requests
	picked   map[exampleClass]newestExample
	firsts   []sm.ID // of the first calls, up to a handful
	measured sm.Time // when a write has last led to addLags
	isFull   bool    // later examples had no room

	pinned     pinnedClients
	unanswered []periods.CallSample // of the writes that end together without a recorded response, the oldest
}

// exampleClass is what the calls share that one example stands for.
type exampleClass struct {
	kind      ItemKind
	node      string
	failure   catalog.Failure
	isRetried bool
	isCutOff  bool
}

// newestExample is the newest example of a class.
type newestExample struct{ at, took sm.Time }

// examplesMax bounds the memory.
const examplesMax = 1 << 16

// read reads the next part of a run. events are those of its table so far.
func (all *exampleTracker) read(p window.Part, events []periods.Event, memo *latency.PathCache) {
	if !p.Records().Raft {
		return
	}
	all.all = slices.Clip(all.all)
	all.unanswered = slices.Clone(all.unanswered)
	all.events = maps.Collect(maps.All(all.events))
	all.requests = maps.Collect(maps.All(all.requests))
	all.picked = maps.Collect(maps.All(all.picked))
	all.pinned = all.pinned.fork()

	all.explainAgain(p.View)
	all.addElections(p)
	for _, e := range events {
		if e.Position >= p.From && e.Position < p.Events() {
			all.addEvent(p.View, e)
		}
	}
	for e := range latency.FinishedAttempts(p.View, p.From) {
		all.addWrite(p.View, e)
		all.pinned.add(p.View, e, events)
		if at := e.Attempt.Since(); at-all.measured >= periods.StallMin {
			all.measured = at
			all.addLags(p.Timeline().At(e.Event + 1))
		}
	}
	for _, read := range p.Finished(catalog.Read, p.From) {
		all.addRead(p.View, p.Of(read))
	}

	if p.Last {
		for _, x := range all.fresh {
			all.add(x)
		}
		if open := p.Unfinished(catalog.Exec); len(open) > 0 {
			span := latency.TimeSpan{From: open[0].Born(), To: p.Now()}
			all.add(harmExample{kind: Slow, TimeSpan: span, causes: blame.WriteWith(p.View, open[0], memo)})
		}
	}
}

func (all *exampleTracker) addEvent(v replay.View, e periods.Event) {
	if e.IsTraced { // a trace has no commands to blame
		return
	}

	all.events[e.Position] = blame.Join(all.events[e.Position], causesOf(v, e))
	if e.Kind == periods.Failure {
		all.requests[e.Position] = blame.Request(v, v.Find(e.Operation))
	}
	if e.Kind == periods.Start || e.Effect == periods.Undoes { // a follower can stay behind while nobody writes
		all.addLags(v.Timeline().At(e.Position).Later(e.At))
	}
}

// causesOf returns the direct causes of an event of the table.
func causesOf(v replay.View, e periods.Event) (all blame.Causes) {
	then := v.Timeline().At(e.Position + 1)
	switch e.Kind {
	case periods.StepDown, periods.Stop:
		return blame.StepDown(v, e.Node, e.Position)
	case periods.Crash:
		return blame.Crash(v, e.Node, e.Position)
	case periods.Failure:
		if request := v.Find(e.Operation); request.Known() {
			return blame.Join(blame.Request(v, request), blame.Error(v, request))
		}
	case periods.Deadlock:
		return blame.Follower(then, e.Text)
	case periods.Violation:
		violations := v.Timeline().BrokenAt(e.Position)
		if e.Position == v.Events()-1 {
			violations = append(violations, periods.Overdue(v)...)
		}
		for _, broken := range violations {
			all = blame.Join(all, blame.Violation(then.Later(broken.At), broken))
		}
	}
	return all
}

func (all *exampleTracker) addWrite(v replay.View, e latency.FinishedAttempt) {
	x := harmExample{kind: Slow, TimeSpan: spanOf(e.Attempt), call: e.First.ID(), attempt: e.Attempt.ID(), isRetried: e.Status == replay.CallRetried}
	x.isCutOff = e.Status == replay.CallNever || e.Status == replay.CallUnseen
	if x.isCutOff {
		x.To = e.First.Born() + e.Took // it has waited for longer than until its last move
		all.addUnanswered(e)
	}

	c := exampleClass{kind: Slow, isCutOff: x.isCutOff}
	if e.Error != "" {
		x.kind = Failed
		c = exampleClass{Failed, e.Attempt.Node(), catalog.ParseFailure(e.Error), x.isRetried, false}
	}

	if len(all.firsts) < Handful && !slices.Contains(all.firsts, x.call) {
		all.firsts = append(slices.Clip(all.firsts), x.call)
	}
	if slices.Contains(all.firsts, x.call) || all.wants(c, x.TimeSpan) {
		all.pick(c, x)
		all.explain(v, x)
	}

	if endsRetries := e.First != e.Attempt.Machine && !x.isRetried; endsRetries {
		applied := facts.CallOf(facts.AtEnd(v, e.Attempt), e.First).Applied
		if c := (exampleClass{kind: Twice}); len(applied) > 1 && all.wants(c, x.TimeSpan) {
			all.pick(c, harmExample{kind: Twice, TimeSpan: x.TimeSpan, causes: blame.Error(v, applied[0])})
		}
	}
}

func (all *exampleTracker) addUnanswered(e latency.FinishedAttempt) {
	s := periods.CallSample{ID: e.Attempt.ID(), Position: e.Event, At: e.First.Born() + e.Took, Took: e.Took}
	last := len(all.unanswered) - 1
	switch isNew := last < 0 || s.At-all.unanswered[last].At > periods.Step; {
	case isNew && len(all.unanswered) < examplesMax:
		all.unanswered = append(all.unanswered, s)
	case !isNew && s.Took > all.unanswered[last].Took:
		all.unanswered[last] = s
	}
}

// explain adds the example of a write. Its cause can show later than its error, as the end of a shutdown does. So it waits for the
// next part if this one ends too soon.
func (all *exampleTracker) explain(v replay.View, x harmExample) {
	if attempt := v.Machine(x.attempt); attempt.Known() {
		x.causes = blame.Answer(v, attempt)
	}

	if v.Now()-x.To < periods.StallMin {
		all.fresh = append(all.fresh, x)
	} else {
		all.add(x)
	}
}

func (all *exampleTracker) explainAgain(v replay.View) {
	fresh := all.fresh
	all.fresh = nil
	for _, x := range fresh {
		all.explain(v, x)
	}
}

// addLags looks at the followers.
func (all *exampleTracker) addLags(v replay.View) {
	now := latency.TimeSpan{From: v.Now(), To: v.Now()}
	for _, node := range v.Nodes() {
		all.add(harmExample{kind: Lag, TimeSpan: now, node: strings.Clone(node), causes: blame.Follower(v, node)})
	}
}

func (all *exampleTracker) addRead(v replay.View, read replay.MachineView) {
	span := spanOf(read)
	failed := exampleClass{kind: FailedReads, node: read.Node()}
	stale := exampleClass{kind: StaleReads, node: read.Node()}
	switch {
	case v.Status(read.Machine) == replay.CallFailed && all.wants(failed, span):
		all.pick(failed, harmExample{kind: FailedReads, TimeSpan: span, causes: blame.Error(v, read)})
	case all.wants(stale, span) && facts.IsStale(v, read):
		all.pick(stale, harmExample{kind: StaleReads, TimeSpan: span, causes: blame.StaleRead(v, read)})
	}
}

func spanOf(call replay.MachineView) latency.TimeSpan {
	return latency.TimeSpan{From: call.Born(), To: call.Since()}
}

// wants reports whether a call may say more than the last example of its class: it ends much later, or it is much slower.
func (all *exampleTracker) wants(c exampleClass, call latency.TimeSpan) bool {
	last, ok := all.picked[c]
	return !ok || call.To-last.at >= periods.StallMin || call.To-call.From > last.took*3/2
}

// pick makes an example the newest of its class.
func (all *exampleTracker) pick(c exampleClass, x harmExample) {
	c.node = strings.Clone(c.node)
	all.picked[c] = newestExample{x.To, x.To - x.From}
	all.add(x)
}

func (all *exampleTracker) add(x harmExample) {
	if len(x.causes) == 0 || all.isFull {
		return
	}
	all.all = append(all.all, x)
	if len(all.all) >= examplesMax {
		var hasRoom bool
		all.all, hasRoom = thinExamples(all.all)
		all.isFull = !hasRoom
	}
}

// withRoots adds the causes of some causes, and so on.
func (all *exampleTracker) withRoots(causes blame.Causes) blame.Causes {
	for {
		more := []blame.Causes{causes}
		for _, position := range causes {
			more = append(more, all.events[position])
		}

		joined := blame.Join(more...)
		if len(joined) == len(causes) {
			return causes
		}
		causes = joined
	}
}

// A follower that is down for hours gives an example twice a second, and so does a slow disk. They must leave room for a later
// incident, which may only have one.

// exampleKey is what examples share that say the same about different times.
type exampleKey struct {
	exampleClass
	causes  string
	isStall bool // it has waited long enough to explain one
}

func (x *harmExample) likeness() exampleKey {
	return exampleKey{
		exampleClass: exampleClass{kind: x.kind, node: x.node, isRetried: x.isRetried, isCutOff: x.isCutOff},
		causes:       fmt.Sprint(x.causes),
		isStall:      x.To-x.From >= stallWait,
	}
}

// thinExamples returns a copy of some examples that lacks every second one of the most common sorts. ok is false if no sort is common.
func thinExamples(all []harmExample) (kept []harmExample, ok bool) {
	const common = 256
	sorts := make([]exampleKey, len(all))
	counts := map[exampleKey]int{}
	most := 0
	for i := range all {
		sorts[i] = all[i].likeness()
		counts[sorts[i]]++
		most = max(most, counts[sorts[i]])
	}
	if most < common {
		return all, false
	}

	seen := map[exampleKey]int{}
	for i, sort := range sorts {
		if 2*counts[sort] <= most || seen[sort]%2 == 0 {
			kept = append(kept, all[i])
		}
		seen[sort]++
	}
	return kept, true
}

// waitingWrite is a write that can be the example of an item.
type waitingWrite struct {
	latency.TimeSpan // until its final response, or until it was last seen
	ViewTarget
	isOK bool
}

// findWaiters returns the slowest write and the slowest failed one of each part, and the oldest ones without a response.
// They are in the order of their ends.
func (r *RunInput) findWaiters() (all []waitingWrite) {
	add := func(s periods.CallSample, isOK bool) {
		if s.Exists() {
			all = append(all, waitingWrite{latency.TimeSpan{From: s.Began(), To: s.At}, r.placeOf(catalog.Exec, s), isOK})
		}
	}
	for i := range r.Episodes.Parts {
		p := &r.Episodes.Parts[i]
		add(p.SlowestFailed, false)
		if p.Slowest != p.SlowestFailed {
			add(p.Slowest, true)
		}
	}
	for _, s := range r.Calls.examples.unanswered {
		add(s, false)
	}
	if r.Calls.oldest.ID != 0 {
		all = append(all, waitingWrite{From: r.Calls.oldestBorn, To: r.Calls.end, ViewTarget: ViewTarget{r.Calls.events, r.Calls.oldest}})
	}

	slices.SortStableFunc(all, func(a, b waitingWrite) int { return cmp.Compare(a.To, b.To) })
	return all
}

// longestIn returns the write with some harm that waited longest within a span, whenever and however it ended. ok is false if
// there is none.
func (r *RunInput) longestIn(span latency.TimeSpan, hasHarm func(waitingWrite) bool) (longest waitingWrite, ok bool) {
	for _, w := range r.waiters {
		if w.To < span.From || w.From > span.To || !hasHarm(w) {
			continue
		}
		if !ok || cmp.Or(cmp.Compare(w.Overlap(span), longest.Overlap(span)), cmp.Compare(w.To-w.From, longest.To-longest.From)) > 0 {
			longest = w
			ok = true
		}
	}
	return longest, ok
}

// Example returns the one of its Writes that waited longest. The item must have some.
func (x *Item) Example() NamedWrite {
	return slices.MaxFunc(x.Writes, func(a, b NamedWrite) int { return cmp.Compare(a.To-a.From, b.To-b.From) })
}
