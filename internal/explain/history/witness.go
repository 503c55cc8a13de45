package history

import (
	"cmp"
	"slices"
)

// explainedByLog reports whether the order of the raft log explains all answers. Then they are
// linearizable, even if raft is broken, because explains checks every operation. If it reports
// false, another order may still explain them.
func (c *checker) explainedByLog(all []operation) bool {
	if c.left < 0 {
		return false
	}
	order, ok := c.logOrder(all)
	return ok && c.explains(order)
}

// explains reports whether the operations can take effect in this order, each between its start
// and its answer, so that all answers are right.
func (c *checker) explains(order []*operation) bool {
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
func (c *checker) logOrder(all []operation) (order []*operation, ok bool) {
	var writes, reads []*operation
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
	slices.SortStableFunc(writes, func(a, b *operation) int { return cmp.Compare(a.index, b.index) })
	held := append(make([]value, 0, len(writes)+1), c.initial) // held[n] is the value after n writes
	for i, w := range writes {
		w.writes = i + 1
		after, _ := w.apply(held[i])
		held = append(held, after)
	}
	slices.SortFunc(reads, func(a, b *operation) int { return cmp.Compare(a.from, b.from) })
	order = slices.Concat(writes, reads)
	answered := slices.SortedFunc(slices.Values(order), func(a, b *operation) int { return cmp.Compare(a.deadline, b.deadline) })
	first := 0 // how many writes must come before the next read: those that earlier answers include
	for _, r := range reads {
		for ; len(answered) > 0 && answered[0].deadline < r.from; answered = answered[1:] {
			first = max(first, answered[0].writes)
		}
		r.writes = first
		for !r.saw.matches(held[r.writes]) {
			r.writes++
			c.left--
			if r.writes == len(held) || writes[r.writes-1].from > r.to || c.left < 0 {
				return nil, false
			}
		}
	}
	// The stable sort keeps each write before the reads of its value.
	slices.SortStableFunc(order, func(a, b *operation) int { return cmp.Compare(a.writes, b.writes) })
	return order, true
}
