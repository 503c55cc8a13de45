package outcome

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm/catalog"
)

// waiter is a write that can be the example of an item.
type waiter struct {
	latency.Span // until its final response, or until it was last seen
	Place
	isOK bool
}

// findWaiters returns the slowest write and the slowest failed one of each part, and the oldest ones without a response.
// They are in the order of their ends.
func (r *Run) findWaiters() (all []waiter) {
	add := func(s periods.Sample, isOK bool) {
		if s.Exists() {
			all = append(all, waiter{latency.Span{From: s.Began(), To: s.At}, r.placeOf(catalog.Exec, s), isOK})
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
		all = append(all, waiter{From: r.Calls.oldestBorn, To: r.Calls.end, Place: Place{r.Calls.events, r.Calls.oldest}})
	}

	slices.SortStableFunc(all, func(a, b waiter) int { return cmp.Compare(a.To, b.To) })
	return all
}

// longestIn returns the write with some harm that waited longest within a span, whenever and however it ended. ok is false if
// there is none.
func (r *Run) longestIn(span latency.Span, hasHarm func(waiter) bool) (longest waiter, ok bool) {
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
func (x *Item) Example() Write {
	return slices.MaxFunc(x.Writes, func(a, b Write) int { return cmp.Compare(a.To-a.From, b.To-b.From) })
}
