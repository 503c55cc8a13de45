package replay

import (
	"slices"
	"sync"

	"raftscope/sm"
)

// Most machines have a few events. A node or a replication gets more with each snapshot, for as long as it lives. Its last
// move can then be thousands of events back, and so the search for it needs an index.

// eventTopic is what some events of a machine are about. Only the newest one of a topic counts for the machine's state.
type eventTopic struct {
	typ sm.EventType // sm.Moved includes sm.Failed
	key string       // of an attribute
}

var (
	moves       = eventTopic{typ: sm.Moved}
	closing     = eventTopic{typ: sm.Closed}
	abandonment = eventTopic{typ: sm.Abandoned}
)

func (t *Timeline) topicOf(w *eventRow) eventTopic {
	switch {
	case w.leavesState():
		return moves
	case w.typ == sm.Attributed:
		return eventTopic{w.typ, t.strings.get(w.key)}
	}
	return eventTopic{typ: w.typ}
}

// scannedMax is how many events a machine can have before an index is worth its memory. Few machines have more.
const scannedMax = 32

// newest returns the position of the newest event of a topic. events must be the first ones of the machine.
func (m MachineView) newest(events []uint32, wanted eventTopic) (event uint32, ok bool) {
	t := m.t()
	if len(events) > scannedMax {
		return t.topics.newest(m.Machine, events, wanted)
	}

	for _, event := range slices.Backward(events) {
		if t.topicOf(t.rows.at(event)) == wanted {
			return event, true
		}
	}
	return 0, false
}

// topicIndex has the events of long machines by topic. It only reads those that a search has reached, and each of them once.
type topicIndex struct {
	mu       sync.Mutex
	machines map[*Machine]*machineTopics
}

type machineTopics struct {
	read      int                     // how many of the machine's events
	positions map[eventTopic][]uint32 // ascending
}

// newest is MachineView.newest for at least one event.
func (x *topicIndex) newest(m *Machine, events []uint32, wanted eventTopic) (event uint32, ok bool) {
	x.mu.Lock()
	defer x.mu.Unlock()

	known := x.of(m)
	known.extend(m.t(), events)

	all := known.positions[wanted]
	n := before(all, events[len(events)-1]+1)
	if n == 0 {
		return 0, false
	}
	return all[n-1], true
}

func (x *topicIndex) of(m *Machine) *machineTopics {
	if x.machines == nil {
		x.machines = map[*Machine]*machineTopics{}
	}

	known := x.machines[m]
	if known == nil {
		known = &machineTopics{positions: map[eventTopic][]uint32{}}
		x.machines[m] = known
	}
	return known
}

// extend adds those of a machine's first events that are new.
func (k *machineTopics) extend(t *Timeline, events []uint32) {
	for ; k.read < len(events); k.read++ {
		event := events[k.read]
		if about := t.topicOf(t.rows.at(event)); about.typ != sm.Linked { // nobody asks for links, and they are most events
			k.positions[about] = append(k.positions[about], event)
		}
	}
}
