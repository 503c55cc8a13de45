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
