package outcome

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm/catalog"
)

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
