package history

import (
	"math"
	"strconv"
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
