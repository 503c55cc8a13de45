package history

import (
	"cmp"
	"slices"
)

// longKey is a key of a long run, whose older calls are forgotten. Neither verdict rests on a guess about those:
//
//   - It is linearizable if the order of the log explains all answers. That order is checked piece by piece. Each piece begins with
//     the value that the one before has left.
//   - It is not linearizable if no order explains the answers that are still in memory, whatever the value was before them.
//
// Otherwise it is not decided.
type longKey struct {
	name  string
	label string // the name as in labels
	count int    // of its calls, without stale reads
	first int    // event at which the first one started

	calls []*Call     // that are in memory, and may have an effect
	found *KeyVerdict // a result that later calls cannot change

	// What is left of the forgotten calls:
	forgot          bool
	value           keyValue    // after them in the order of the log; unknown if that order does not explain all answers
	lastAnswer      int         // the event of their last answer
	lastWrite       loggedWrite // the one with the highest index
	unanswered      []*Call     // the writes without an ok, which may take effect at any later time
	lacksUnanswered bool        // those were too many
}

// loggedWrite is when a write started, and where it is in the log.
type loggedWrite struct {
	from  int
	index uint64
}

const tooLong = "the order of the log does not explain its responses, and the run is too long to try all other orders"

func byStart(lists ...[]*Call) []*Call {
	return slices.SortedFunc(slices.Values(slices.Concat(lists...)), func(a, b *Call) int { return cmp.Compare(a.from, b.from) })
}

// forget checks the calls so far, and then drops those that ended before an event. pending are its writes that may still change.
func (k *longKey) forget(c *orderChecker, s *runSetting, pending []*Call, before int) {
	calls := byStart(k.calls, pending)
	if order, ok := k.logOrder(c, calls); ok {
		if k.forgetInOrder(order, pending, before) {
			return
		}
	} else if got := k.search(c, s, calls); got.Result == NotLinearizable || got.Result == NotChecked {
		k.found, k.calls, k.unanswered = &got, nil, nil
		return
	}
	k.value = keyValue{unknown: true}
	k.drop(func(c *Call) bool { return c.isOver(before) })
}

// isOver reports whether a call was answered before an event. If it has no ok, it only needs to have started.
func (c *Call) isOver(before int) bool {
	return c.to < before || c.Effect == MayTake && c.from < before
}

// logOrder returns the order of the log, if it explains the answers of the calls and of all forgotten ones.
func (k *longKey) logOrder(c *orderChecker, calls []*Call) (order []*checkedCall, ok bool) {
	if k.value.unknown || problemOf(calls) != "" {
		return nil, false
	}
	c.initial = k.value
	order, ok = c.logOrder((&keyCheck{orderChecker: c, calls: calls}).operations(open-1, nil))
	return order, ok && c.explains(order)
}

// forgetInOrder drops the beginning of an order that explains all answers. It reports false, and drops nothing, if too many old
// calls would stay: they follow a write whose answer is still to be checked.
func (k *longKey) forgetInOrder(order []*checkedCall, pending []*Call, before int) bool {
	isPending := make(map[*Call]bool, len(pending))
	for _, c := range pending {
		isPending[c] = true
	}
	after, stays, old := k.value, map[*Call]bool{}, 0
	for _, o := range order {
		if len(stays) == 0 && o.isOver(before) && !isPending[o.Call] {
			after, _ = o.next(after)
		} else if stays[o.Call] = true; o.isOver(before) && !isPending[o.Call] {
			old++
		}
	}
	if old > callsMax/4 {
		return false
	}
	k.value = after
	k.drop(func(c *Call) bool { return c.isOver(before) && !stays[c] })
	return true
}

func (k *longKey) drop(old func(*Call) bool) {
	var kept []*Call
	for _, c := range k.calls {
		switch {
		case !old(c):
			kept = append(kept, c)
			continue
		case c.Effect == Took:
			k.lastAnswer = max(k.lastAnswer, c.to)
		case !k.lacksUnanswered:
			anytime := *c
			anytime.index = 0 // the log's order is no hint any more
			k.unanswered = append(k.unanswered, &anytime)
		}
		if k.forgot = true; c.index > k.lastWrite.index {
			k.lastWrite = loggedWrite{c.from, c.index}
		}
	}
	k.calls = kept
}

// verdict returns the result for all calls so far.
func (k *longKey) verdict(c *orderChecker, s *runSetting) KeyVerdict {
	if k.found != nil {
		return *k.found
	}
	calls := byStart(k.calls)
	if k.forgot {
		if _, ok := k.logOrder(c, calls); ok {
			return KeyVerdict{}
		}
	}
	return k.search(c, s, calls)
}

// search checks the calls without relying on the order of the log.
func (k *longKey) search(c *orderChecker, s *runSetting, calls []*Call) KeyVerdict {
	c.initial = keyValue{unknown: k.forgot}
	if k.forgot {
		calls = k.afterForgotten(calls)
	}
	got := c.checkKey(k.name, calls)
	proven := got.Result == NotLinearizable && !k.lacksUnanswered
	if k.forgot && !proven && got.Result != NotChecked {
		got = KeyVerdict{Result: NotDecided, Reason: tooLong}
	}
	if last := k.lastWrite; last.index > 0 { // a restore may have undone it
		calls = append(calls, &Call{op: opSet, Effect: MayTake, from: last.from, index: last.index})
	}
	s.findCause(&got, calls)
	return got
}

// afterForgotten returns what holds whatever the forgotten calls did. A call that overlaps one of them may have taken effect before
// it, so its answer does not count.
func (k *longKey) afterForgotten(calls []*Call) []*Call {
	calls = byStart(k.unanswered, calls)
	for i, c := range calls {
		if c.Effect == Took && c.from < k.lastAnswer {
			overlapping := *c
			overlapping.Effect = MayTake
			calls[i] = &overlapping
		}
	}
	return calls
}
