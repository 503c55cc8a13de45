package history

import (
	"cmp"
	"slices"
)

// explainedByLog reports whether the order of the raft log explains all answers. Then they are
// linearizable, even if raft is broken, because explains checks every operation. If it reports
// false, another order may still explain them.
func (c *orderChecker) explainedByLog(all []checkedCall) bool {
	if c.left < 0 {
		return false
	}
	order, ok := c.logOrder(all)
	return ok && c.explains(order)
}

// explains reports whether the operations can take effect in this order, each between its start
// and its answer, so that all answers are right.
func (c *orderChecker) explains(order []*checkedCall) bool {
	held, now := c.initial, 0
	for _, o := range order {
		now = max(now, o.from)
		after, ok := o.next(held)
		if !ok || o.deadline < now {
			return false
		}
		held = after
	}
	return true
}

// logOrder returns the writes in the order of their log entries. Each read comes as early as its
// start allows, after a write that left the value it saw. It reports false if there is no such
// write, or if an answered write has no entry.
func (c *orderChecker) logOrder(all []checkedCall) (order []*checkedCall, ok bool) {
	var writes, reads []*checkedCall
	for i := range all {
		o := &all[i]
		switch {
		case o.op == opGet && o.answered():
			reads = append(reads, o)
		case o.op != opGet && o.index > 0:
			writes = append(writes, o)
		case o.answered():
			return nil, false
		}
	}
	slices.SortStableFunc(writes, func(a, b *checkedCall) int { return cmp.Compare(a.index, b.index) })
	held := append(make([]keyValue, 0, len(writes)+1), c.initial) // held[n] is the value after n writes
	for i, w := range writes {
		w.writes = i + 1
		after, _ := w.apply(held[i])
		held = append(held, after)
	}
	slices.SortFunc(reads, func(a, b *checkedCall) int { return cmp.Compare(a.from, b.from) })
	order = slices.Concat(writes, reads)
	answered := slices.SortedFunc(slices.Values(order), func(a, b *checkedCall) int { return cmp.Compare(a.deadline, b.deadline) })
	values := valueIndex{held: held}
	first := 0 // how many writes must come before the next read: those that earlier answers include
	for _, r := range reads {
		for ; len(answered) > 0 && answered[0].deadline < r.from; answered = answered[1:] {
			first = max(first, answered[0].writes)
		}
		r.writes = first
		for !r.saw.matches(held[r.writes]) {
			r.writes = values.next(r.writes, &r.saw)
			c.left--
			if r.writes == len(held) || writes[r.writes-1].from > r.to || c.left < 0 {
				return nil, false
			}
		}
	}
	// The stable sort keeps each write before the reads of its value.
	slices.SortStableFunc(order, func(a, b *checkedCall) int { return cmp.Compare(a.writes, b.writes) })
	return order, true
}

// valueIndex finds where a key has the value that a read saw. Most reads see one of the next few values. But in an overloaded
// cluster, each waits while thousands of writes pass, and to step through those would use up the budget.
type valueIndex struct {
	held      []keyValue
	stepped   int
	positions map[fingerprint][]int // in held; nil until stepping has cost more than to fill it
}

// fingerprint is equal for equal values.
type fingerprint struct {
	size int
	sum  uint64
}

// next returns a position after n, or len(held). No value in between matches the observation. The value at n must be known, and
// so all later ones are.
func (x *valueIndex) next(n int, saw *observedValue) int {
	wanted, isComparable := saw.fingerprint()
	if x.stepped++; x.stepped <= len(x.held) || !isComparable {
		return n + 1
	}

	if x.positions == nil {
		x.positions = map[fingerprint][]int{}
		for i, v := range x.held {
			f := fingerprint{v.size, v.sum}
			x.positions[f] = append(x.positions[f], i)
		}
	}
	candidates := x.positions[wanted]
	if i, _ := slices.BinarySearch(candidates, n+1); i < len(candidates) {
		return candidates[i]
	}
	return len(x.held)
}

// fingerprint returns the observed value's. ok is false if the answer only shows its beginning.
func (s *observedValue) fingerprint() (_ fingerprint, ok bool) {
	if v, isKnown := s.value(); isKnown {
		return fingerprint{v.size, v.sum}, true
	}
	return fingerprint{s.size, s.sum}, s.hashed
}
