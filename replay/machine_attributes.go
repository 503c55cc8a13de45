package replay

import (
	"slices"
	"strconv"
	"sync"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Value is the value of an attribute: a number or a text.
type Value struct {
	Text   string
	Num    int64
	IsText bool
}

// String returns the text, or the number in decimal.
func (v Value) String() string {
	if v.IsText {
		return v.Text
	}
	return strconv.FormatInt(v.Num, 10)
}

// Attr is an attribute as it was at some event.
type Attr struct {
	Key string
	Value
	At    sm.Time // when it got this value
	Event int     // position in the timeline
}

// Attr returns the value of the attribute key.
func (m MachineView) Attr(key string) (v Value, ok bool) {
	event, ok := m.newest(m.events(), eventTopic{sm.Attributed, key})
	if !ok {
		return Value{}, false
	}
	return m.value(m.row(event)), true
}

// Text returns the value of a text attribute, or "".
func (m MachineView) Text(key string) string {
	v, _ := m.Attr(key)
	return v.Text
}

// Number returns the value of an attribute that is a number, or zero. A negative number counts as
// zero.
func (m MachineView) Number(key string) uint64 {
	v, ok := m.Attr(key)
	if !ok || v.IsText || v.Num < 0 {
		return 0
	}
	return uint64(v.Num)
}

func (m MachineView) value(w *eventRow) Value {
	return Value{Text: m.t().strings.get(w.text), Num: w.aux, IsText: w.bits&rowIsText != 0}
}

// Attrs returns all attributes in the order they first appeared.
func (m MachineView) Attrs() []Attr {
	var out []Attr
	places := make(map[string]int) // in out, by key
	for _, event := range m.events() {
		w := m.row(event)
		if w.typ != sm.Attributed {
			continue
		}
		a := Attr{Key: m.t().strings.get(w.key), Value: m.value(w), At: w.at, Event: int(event)}
		if i, known := places[a.Key]; known {
			out[i] = a
			continue
		}
		places[a.Key] = len(out)
		out = append(out, a)
	}
	return out
}

// Link is a relation between two machines.
type Link struct {
	Machine *Machine // the other one
	Role    string
	At      sm.Time
	Event   int // position in the timeline

	Inferred bool // it is worked out from the lines of a trace, and none of them states it
}

// Causes returns the links to what caused this machine, oldest first.
func (m MachineView) Causes() []Link { return m.links(false) }

// Effects returns the links to what this machine caused, oldest first.
func (m MachineView) Effects() []Link { return m.links(true) }

func (m MachineView) links(effects bool) []Link {
	var out []Link
	m.linksBack(effects, func(l Link) bool {
		out = append(out, l)
		return true
	})
	slices.Reverse(out)
	return out
}

// EffectsBack yields the links of Effects, newest first. It allocates nothing, and the caller can
// stop early.
func (m MachineView) EffectsBack(yield func(Link) bool) { m.linksBack(true, yield) }

func (m MachineView) linksBack(effects bool, yield func(Link) bool) {
	events := m.events()
	for _, event := range slices.Backward(events) {
		w := m.row(event)
		if w.typ != sm.Linked || (w.machine != m.id) != effects {
			continue
		}
		other := sm.ID(w.aux)
		if effects {
			other = sm.ID(w.machine)
		}
		role, inferred := catalog.PlainRole(m.t().strings.get(w.key))
		if inferred && role == catalog.Proposes {
			role = catalog.InferProposes // programs compare with this released name
		}
		if !yield(Link{Machine: m.t().machine(other), Role: role, Inferred: inferred, At: w.at, Event: int(event)}) {
			return
		}
	}
}

// effect returns the newest effect of an ordinary kind, or the zero view if there is none. It ignores links
// of the role except, unless that is empty.
func (m MachineView) effect(kind *sm.Kind, except string) MachineView {
	for l := range m.EffectsBack {
		if l.Machine.ordinary() == kind && (except == "" || l.Role != except) {
			return MachineView{l.Machine, m.n}
		}
	}
	return MachineView{}
}

// cause returns the newest cause in a role, or the zero view.
func (m MachineView) cause(role string) (found MachineView) {
	m.linksBack(false, func(l Link) bool {
		if l.Role == role {
			found = MachineView{l.Machine, m.n}
		}
		return !found.Known()
	})
	return found
}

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
