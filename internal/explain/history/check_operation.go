package history

import (
	"math"
	"strconv"
	"strings"
)

// checkedCall is a call in a check, which may leave out some answers.
type checkedCall struct {
	*Call
	deadline int // event number of the answer, if the check uses it; else open

	writes int // how many writes the log has up to this operation

	group int // group of equal writes, from 1; 0 if the operation has an answer
	nth   int // how many writes of the group started before
}

// newOperation returns a call as its client knew it at event now. If ignored, it leaves out the
// answer.
func newOperation(c *Call, now int, ignored bool) checkedCall {
	o := checkedCall{Call: c, deadline: c.to}
	if c.Effect == MayTake || c.to > now || ignored {
		o.deadline = open
	}
	return o
}

// answered reports whether the check uses the answer, which is ok.
func (o *checkedCall) answered() bool { return o.deadline != open }

// next returns the value after the operation, if it was v before. It reports false if that
// contradicts the answer.
func (o *checkedCall) next(v keyValue) (keyValue, bool) {
	after, ok := o.apply(v)
	if after.unknown && o.answered() {
		return o.reveals(), true
	}
	return after, !o.answered() || ok && o.saw.matches(after)
}

// reveals returns the value after a call that was told ok, as far as its answer shows it.
func (c *Call) reveals() keyValue {
	if c.op == opCAS {
		return c.leaves
	}
	if v, ok := c.saw.value(); ok {
		return v
	}
	return keyValue{unknown: true}
}

// apply returns the value after the call, if it was v before. It reports false if the state
// machine refuses the call and keeps v.
func (c *Call) apply(v keyValue) (keyValue, bool) {
	if v.unknown && c.op != opSet && c.op != opDel {
		return v, true
	}
	switch c.op {
	case opSet:
		return c.leaves, true
	case opDel:
		return keyValue{}, true
	case opAppend:
		return v.plus(c.text), true
	case opCAS:
		if !c.accepts(v) {
			return v, false
		}
		return c.leaves, true
	case opIncr:
		return c.increment(v)
	}
	return v, true
}

func (c *Call) increment(v keyValue) (keyValue, bool) {
	n := int64(0)
	if v.exists {
		var err error
		if n, err = strconv.ParseInt(v.numeral(), 10, 64); err != nil {
			return v, false
		}
	}
	if c.by > 0 && n > math.MaxInt64-c.by || c.by < 0 && n < math.MinInt64-c.by {
		return v, false
	}
	return valueOf(strconv.FormatInt(n+c.by, 10)), true
}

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
