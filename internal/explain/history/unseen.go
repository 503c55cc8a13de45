package history

import "strings"

// withoutUnseen leaves out writes without an answer if no client can have seen their value. Each
// of them would double the number of states to search. They explain nothing, because the next
// write replaces their value before anybody sees it.
func (c *orderChecker) withoutUnseen(all []checkedCall) []checkedCall {
	var readers []*checkedCall // operations whose outcome shows the value before them
	builds := false            // whether an append or incr builds on the value before
	for i := range all {
		o := &all[i]
		builds = builds || o.op == opAppend || o.op == opIncr
		if o.op == opCAS || o.answered() && (o.op == opGet || o.op == opAppend) {
			readers = append(readers, o)
		}
	}
	lastSeen := map[valueChange]int{}
	var out []checkedCall
	for _, o := range all {
		same := valueChange{op: o.op, text: o.text}
		if _, ok := lastSeen[same]; !ok && !o.answered() {
			lastSeen[same] = lastReader(readers, &o, builds)
			c.left -= len(readers) / 4
		}
		if o.answered() || lastSeen[same] > o.from {
			out = append(out, o)
		}
	}
	return out
}

// lastReader returns the last event at which a reader may have seen what a write wrote.
func lastReader(readers []*checkedCall, write *checkedCall, builds bool) (last int) {
	// An incr can turn a number into any other one.
	if builds && strings.Trim(write.text, "+-0123456789") == "" {
		return open
	}
	for _, r := range readers {
		if r.deadline > last && r.found(write, builds) {
			last = r.deadline
		}
	}
	return last
}

// found reports whether a reader may have found what the other operation wrote, perhaps with
// something appended.
func (o *checkedCall) found(write *checkedCall, appended bool) bool {
	switch {
	case appended && o.op == opCAS:
		isLong := max(o.expects.size, o.expectsLike.size) > headMax
		return isLong || strings.Contains(o.expects.head, write.text)
	case appended:
		return !o.saw.known || o.saw.mayContain(write.text)
	case o.op == opCAS:
		return o.accepts(write.leaves)
	}
	return o.saw.matches(write.leaves)
}
