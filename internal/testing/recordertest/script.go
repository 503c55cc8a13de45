package recordertest

import (
	"slices"
	"time"

	"raftscope/sm"
)

// Script collects events, numbers them and their machines, and has a virtual
// clock.
type Script struct {
	Events []sm.Event
	now    sm.Time
	wall   int64
	born   map[sm.ID]*machine
	kinds  map[string][]string
	last   sm.ID
	taken  int // events returned by Take
}

type machine struct {
	kind  string
	node  string
	life  uint32
	state sm.State
}

// New returns an empty script at time zero.
func New() *Script {
	s := &Script{born: make(map[sm.ID]*machine), kinds: make(map[string][]string)}
	for _, k := range Kinds() {
		for _, st := range k.States {
			s.kinds[k.Name] = append(s.kinds[k.Name], st.Name)
		}
	}
	return s
}

// Kind returns the name of a machine's kind.
func (s *Script) Kind(id sm.ID) string { return s.born[id].kind }

// Wait advances virtual time.
func (s *Script) Wait(d time.Duration) { s.now += sm.Time(d) }

// Now returns the virtual time.
func (s *Script) Now() sm.Time { return s.now }

// Add adds e with the next number and the current time.
func (s *Script) Add(e sm.Event) {
	n := s.taken + len(s.Events)
	s.wall += 300 + int64(n%7)*211
	e.Seq, e.At, e.Wall = uint64(n+1), s.now, s.wall
	if len(s.Events) == cap(s.Events) { // append alone would copy long runs many times
		s.Events = slices.Grow(s.Events, len(s.Events)+1000)
	}
	s.Events = append(s.Events, e)
}

// Take returns the events since the last call and removes them, for runs that do
// not fit into memory. They are valid until the next event.
func (s *Script) Take() []sm.Event {
	events := s.Events
	s.taken += len(events)
	s.Events = s.Events[:0]
	return events
}

// Machines returns how many machines were born.
func (s *Script) Machines() int { return int(s.last) }

// Born adds the birth of a machine. An empty state means the first one of the
// kind. It panics on an unknown state.
func (s *Script) Born(kind, node string, life uint32, state, subject, label string) sm.ID {
	s.last++
	m := &machine{kind: kind, node: node, life: life}
	if state != "" {
		m.state = s.state(kind, state)
	}
	s.born[s.last] = m
	s.Add(sm.Event{Type: sm.Born, Machine: s.last, Kind: kind, Node: node, Life: life,
		State: m.state, Key: subject, Text: label})
	return s.last
}

func (s *Script) state(kind, name string) sm.State {
	for i, n := range s.kinds[kind] {
		if n == name {
			return sm.State(i)
		}
	}
	panic("recordertest: no state " + name + " of kind " + kind)
}

// Move adds a move to each of the states, all at the current time.
func (s *Script) Move(id sm.ID, states ...string) {
	for _, name := range states {
		s.move(id, name, sm.Event{Type: sm.Moved})
	}
}

// MoveDue adds a move to a state that lasts for d.
func (s *Script) MoveDue(id sm.ID, state string, d time.Duration) {
	s.move(id, state, sm.Event{Type: sm.Moved, Due: s.now + sm.Time(d)})
}

// Fail adds a failure.
func (s *Script) Fail(id sm.ID, state string, code int64, reason string) {
	s.move(id, state, sm.Event{Type: sm.Failed, Num: code, Text: reason})
}

func (s *Script) move(id sm.ID, state string, e sm.Event) {
	m := s.born[id]
	to := s.state(m.kind, state)
	e.Machine, e.Node, e.Life, e.From, e.State = id, m.node, m.life, m.state, to
	m.state = to
	s.Add(e)
}

// Link adds a link from cause to effect.
func (s *Script) Link(cause, effect sm.ID, role string) {
	m := s.born[effect]
	s.Add(sm.Event{Type: sm.Linked, Machine: effect, Other: cause, Node: m.node, Life: m.life, Key: role})
}

// Attr sets a numeric attribute.
func (s *Script) Attr(id sm.ID, key string, v int64) {
	m := s.born[id]
	s.Add(sm.Event{Type: sm.Attributed, Machine: id, Node: m.node, Life: m.life, Key: key, Num: v})
}

// AttrText sets a text attribute.
func (s *Script) AttrText(id sm.ID, key, v string) {
	m := s.born[id]
	s.Add(sm.Event{Type: sm.Attributed, Machine: id, Node: m.node, Life: m.life, Key: key, Text: v, IsText: true})
}

// End adds a sm.Closed or sm.Abandoned event.
func (s *Script) End(id sm.ID, t sm.EventType) {
	m := s.born[id]
	s.Add(sm.Event{Type: t, Machine: id, Node: m.node, Life: m.life, State: m.state})
}
