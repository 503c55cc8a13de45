package history

import (
	"cmp"
	"slices"

	"github.com/anishathalye/porcupine"
)

// Limits of the check. They do not depend on time, so the result is the same on every computer.
const (
	budget    = 20_000_000 // steps for one history
	perCall   = 4          // steps for trying the order of the log, for each call
	perState  = 16         // steps of a search for a new state; one that is refused costs 1
	memoryMax = 128 << 20  // bytes for the states of one search

	bytesPerStep = 64 // of a text that is appended
)

type orderChecker struct {
	left    int      // steps for the rest of the history
	initial keyValue // of the key before the calls that are checked
}

// search lets porcupine look for an order that explains all answers for one key. It uses at most
// a quarter of the steps that are left, because more searches may follow.
func (c *orderChecker) search(all []checkedCall) CheckResult {
	all = c.withoutUnseen(all)
	groups := groupEqual(all)
	states := min(c.left/4/perState, memoryMax/(300+len(all)/8+groups))
	if states < len(all) {
		return NotDecided
	}
	steps, limit := 0, states*perState
	ok := porcupine.CheckEvents(porcupine.Model{
		Init: func() any { return searchState{keyValue: c.initial} },
		Step: func(from, input, _ any) (bool, any) {
			// porcupine only has a timeout. To stop it at the limit, every operation
			// succeeds with a new state, so that the search soon reaches its end.
			if steps++; steps > limit {
				return true, steps
			}
			s, o := from.(searchState), &all[input.(int)]
			if !s.allows(o) {
				return false, nil
			}
			if o.op == opAppend {
				steps += len(o.text) / bytesPerStep
			}
			v, ok := o.next(s.keyValue)
			if !ok {
				return false, nil
			}
			steps += perState
			return true, s.after(o, v)
		},
		Hash: func(at any) uint64 {
			s, _ := at.(searchState)
			return s.sum
		},
	}, events(all))
	c.left -= steps
	switch {
	case steps > limit:
		return NotDecided
	case ok:
		return Linearizable
	}
	return NotLinearizable
}

// events returns the starts and answers in order. Operations without an answer end last. That is
// where the search puts a write that never took effect.
func events(all []checkedCall) []porcupine.Event {
	var out []porcupine.Event
	for i := range all {
		out = append(out, porcupine.Event{Kind: porcupine.CallEvent, Value: i, Id: i}, porcupine.Event{Kind: porcupine.ReturnEvent, Id: i})
	}
	at := func(e porcupine.Event) int {
		if e.Kind == porcupine.CallEvent {
			return all[e.Id].from
		}
		return all[e.Id].deadline
	}
	slices.SortStableFunc(out, func(a, b porcupine.Event) int { return cmp.Compare(at(a), at(b)) })
	return out
}

// Writes without an answer that do the same are interchangeable. So the search only tries orders
// in which they take effect in the order of their starts.

// valueChange is what a call does. Equal writes have the same.
type valueChange struct {
	op      callAction
	text    string   // argument of set, cas or append
	leaves  keyValue // value after a set or cas
	expects keyValue // value that a cas needs
	by      int64    // number that an incr adds

	expectsLike shownText // stands for expects, if only its beginning and its size are known
}

// accepts reports whether a cas may succeed if the key has a value.
func (c *valueChange) accepts(v keyValue) bool {
	if c.expectsLike.size > 0 {
		like := observedValue{known: true, shownText: c.expectsLike}
		return like.matches(v)
	}
	return v == c.expects
}

// groupEqual groups the equal writes without an answer. It returns the number of groups.
func groupEqual(all []checkedCall) int {
	groups := map[valueChange]int{}
	var sizes []int
	for i := range all {
		o := &all[i]
		if o.answered() {
			continue
		}
		c := o.valueChange
		if groups[c] == 0 {
			sizes = append(sizes, 0)
			groups[c] = len(sizes)
		}
		o.group = groups[c]
		o.nth = sizes[o.group-1]
		sizes[o.group-1]++
	}
	return len(sizes)
}

// searchState is a state of the search: the value of the key, and how many writes of each group have
// taken effect. A group has one byte. If it overflows, the search tries more orders than it
// needs.
type searchState struct {
	keyValue
	done string
}

// allows reports whether o is the next write of its group.
func (s searchState) allows(o *checkedCall) bool {
	if o.group == 0 {
		return true
	}
	done := 0
	if o.group <= len(s.done) {
		done = int(s.done[o.group-1])
	}
	return done == o.nth%256
}

// after returns the state after o, which left v.
func (s searchState) after(o *checkedCall, v keyValue) searchState {
	if o.group == 0 {
		return searchState{v, s.done}
	}
	done := make([]byte, max(o.group, len(s.done)))
	copy(done, s.done)
	done[o.group-1]++
	return searchState{v, string(done)}
}
