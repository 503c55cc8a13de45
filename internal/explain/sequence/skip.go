package sequence

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// skipMax is the largest number of events that Skip reads.
const skipMax = 4096

// Skip returns the number of events after n more things have happened between the nodes, or before the last n
// if n is negative. If little happens, it stops early.
func Skip(t *replay.Timeline, event, n int) int {
	event = max(0, min(event, t.Events()))
	most := skipMax
	if t.Records().BatchedWrites { // each entry of a batch has its own events
		most *= 8
	}
	for range most {
		switch {
		case n < 0 && event > t.FirstEvent():
			event--
			if matters(t, event) {
				n++
			}
		case n > 0 && event < t.Events():
			if matters(t, event) {
				n--
			}
			event++
		default:
			return event
		}
	}
	return event
}

// matters reports whether an event begins or ends something that a Sequence has.
func matters(t *replay.Timeline, i int) bool {
	e := t.Event(i)
	if !facts.IsMove(e.Type) {
		return false
	}
	m := t.Machine(e.Machine)
	if m == nil {
		return false
	}
	switch kind := m.Kind().Ordinary(); kind {
	case catalog.Node:
		return true
	case catalog.Exec, catalog.Read:
		if t.Records().BatchedWrites { // a whole batch shares one note
			return false
		}
		return e.Type == sm.Born || m.Kind().Is(e.State, sm.Final)
	default:
		return catalog.IsMessage(kind) || atWork(m.Kind(), e.State)
	}
}
