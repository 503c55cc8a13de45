package narrate

import (
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// stepEvents has the events of one step, grouped by machine.
type stepEvents struct {
	reader audience

	t         *replay.Timeline
	at        sm.Time
	from      int
	to        int
	before    replay.View
	after     replay.View
	changes   []*machineChange // ordered by their first event
	events    []sm.Event
	clauses   []rankedClause
	stepped   []string // nodes whose clause already says which newer term they follow
	important bool     // the next clause is important, see rankedClause

	focus      WriteFocus
	cacheNotes []cacheNote // they are not among the events
}

// machineChange is what happened to one machine.
type machineChange struct {
	m        replay.MachineView // after the instant
	kind     *sm.Kind           // nil if package catalog does not know it
	node     string
	from, to string // of a message, of its handling, or of a replication

	born, done, failed bool // in this instant

	moves []stateMove
	attrs []sm.Event
	// states holds the machine's state at each attribute in attrs. It is "" before the first move.
	states []string
	// faultsDescribed has false if a clause covers the faults on the operation, and true if one
	// covers those on its answer.
	faultsDescribed []bool
	abandoned       bool // it was open when its node stopped
	described       bool // a clause covers it
}

// stateMove is a new state of a machine, including its first.
type stateMove struct {
	state  string
	due    sm.Time
	reason string
}

func newStepEvents(t *replay.Timeline, from, to int) *stepEvents {
	s := &stepEvents{t: t, from: from, to: to, before: t.At(from), after: t.At(to), events: make([]sm.Event, 0, 8)}
	s.at = s.after.Now()
	known := make(map[sm.ID]*machineChange, 8)
	for i := from; i < to; i++ {
		e := t.Event(i)
		switch e.Type {
		case sm.Violation, sm.Log, sm.Note:
			if note, ok := catalog.ParseCacheNote(&e); ok {
				s.cacheNotes = append(s.cacheNotes, cacheNote{note, i})
			} else {
				s.events = append(s.events, e)
			}
			continue
		case sm.Born, sm.Moved, sm.Failed, sm.Attributed, sm.Abandoned:
		default:
			continue
		}
		c := known[e.Machine]
		if c == nil {
			m := s.after.Machine(e.Machine)
			if !m.Known() {
				continue
			}
			c = &machineChange{m: m, kind: m.Kind().Model(), node: m.Node()}
			c.from, c.to = endsOf(m)
			known[e.Machine] = c
			s.changes = append(s.changes, c)
		}
		c.add(&e)
	}
	return s
}

func (c *machineChange) add(e *sm.Event) {
	switch e.Type {
	case sm.Born, sm.Moved:
		c.born = c.born || e.Type == sm.Born
		c.enter(stateMove{c.m.Kind().StateName(e.State), e.Due, ""})
	case sm.Failed:
		c.enter(stateMove{c.m.Kind().StateName(e.State), 0, e.Text})
	case sm.Attributed:
		c.attrs = append(c.attrs, *e)
		state := ""
		if len(c.moves) > 0 {
			state = c.moves[len(c.moves)-1].state
		}
		c.states = append(c.states, state)
	case sm.Abandoned:
		c.abandoned = true
	}
}

func (c *machineChange) enter(m stateMove) {
	c.moves = append(c.moves, m)
	c.done, c.failed = c.done || m.state == catalog.Done, c.failed || m.state == catalog.Failed
}

// moveTo returns the last move to a state.
func (c *machineChange) moveTo(state string) (m stateMove, ok bool) {
	for _, m := range slices.Backward(c.moves) {
		if m.state == state {
			return m, true
		}
	}
	return stateMove{}, false
}

func (c *machineChange) entered(state string) bool {
	_, ok := c.moveTo(state)
	return ok
}

// attr returns the last value that an attribute got in this instant.
func (c *machineChange) attr(key string) (e sm.Event, ok bool) {
	for _, e := range slices.Backward(c.attrs) {
		if e.Key == key {
			return e, true
		}
	}
	return sm.Event{}, false
}

// hasSet reports whether an attribute was set in this instant.
func (c *machineChange) hasSet(key string) bool {
	_, ok := c.attr(key)
	return ok
}

// digits returns a numeric attribute for a sentence.
func (c *machineChange) digits(key string) string { return itoa(c.num(key)) }

// num returns a numeric attribute, or 0.
func (c *machineChange) num(key string) uint64 { return c.m.Number(key) }

func (c *machineChange) text(key string) string { return c.m.Text(key) }

// find calls yield for the changes of a kind that no clause covers yet. An empty node or state
// matches all. Changes without a new state match only for nodes.
func (s *stepEvents) find(kind *sm.Kind, node, state string, yield func(*machineChange)) {
	for _, c := range s.changes {
		if len(c.moves) == 0 && kind != catalog.Node {
			continue
		}
		if c.kind == kind && !c.described && (node == "" || c.node == node) && (state == "" || c.entered(state)) {
			yield(c)
		}
	}
}

// describeEach is find for a clause that covers each change. It marks the change before it calls describe.
func (s *stepEvents) describeEach(kind *sm.Kind, node, state string, describe func(*machineChange)) {
	s.find(kind, node, state, func(c *machineChange) {
		c.described = true
		describe(c)
	})
}

// groupBy groups the changes that have the same words, in the order in which those first occur.
func groupBy(all []*machineChange, words func(*machineChange) string) (groups [][]*machineChange) {
	places := map[string]int{}
	for _, c := range all {
		text := words(c)
		if _, isKnown := places[text]; !isKnown {
			places[text] = len(groups)
			groups = append(groups, nil)
		}
		groups[places[text]] = append(groups[places[text]], c)
	}
	return groups
}

// first returns the first change that find finds, or nil.
func (s *stepEvents) first(kind *sm.Kind, node, state string) (found *machineChange) {
	s.find(kind, node, state, func(c *machineChange) {
		if found == nil {
			found = c
		}
	})
	return found
}

// markDescribed marks the changes that find finds as described.
func (s *stepEvents) markDescribed(kind *sm.Kind, node, state string) {
	s.find(kind, node, state, func(c *machineChange) { c.described = true })
}

// markEntries is mark for log entries. It returns their indexes.
func (s *stepEvents) markEntries(node, state string) (indexes []uint64) {
	s.describeEach(catalog.Entry, node, state, func(c *machineChange) {
		if _, index, ok := c.m.Position(); ok {
			indexes = append(indexes, index)
		}
	})
	return indexes
}

// changeOf returns the change of a machine, or nil.
func (s *stepEvents) changeOf(m replay.MachineView) *machineChange {
	for _, c := range s.changes {
		if c.m.Machine == m.Machine {
			return c
		}
	}
	return nil
}

// cause returns the machine that has caused that of a change in a role, or the zero view.
func (s *stepEvents) cause(c *machineChange, role string) replay.MachineView {
	return facts.CauseAs(s.after, c.m, role)
}

// markStoring returns the disk write with which a follower stores the entries of a request, or the zero view. It marks its change,
// if that is in this step.
func (s *stepEvents) markStoring(request *machineChange) replay.MachineView {
	write := facts.EffectAs(s.after, request.m, catalog.StoresBy)
	if c := s.changeOf(write); c != nil {
		c.described = true
	}
	return write
}

// leads reports whether a node is a leader after the instant.
func (s *stepEvents) leads(node string) bool { return s.after.Node(node).Role == catalog.Leader }

// logged reports whether the node's log has a line with the prefix in this instant.
func (s *stepEvents) logged(node, begins string) bool {
	return slices.ContainsFunc(s.events, func(e sm.Event) bool { return e.Type == sm.Log && e.Node == node && strings.HasPrefix(e.Text, begins) })
}

// countedVoters returns those of the leader and its peers that have a vote.
func countedVoters(v replay.View, leader string, peers []string) (who []string) {
	voters := v.Voters(leader)
	for _, name := range append([]string{leader}, peers...) {
		if slices.Contains(voters, name) {
			who = append(who, name)
		}
	}
	return who
}

// simulatedDisks reports whether a crash leaves nothing of an unfinished disk operation.
func simulatedDisks(v replay.View) bool {
	return v.Records().SimulatedNetwork && !v.Records().WritesOutliveCrash
}

// markRequest returns the sender's side of a request that a node handles. It marks its change, unless it is done or failed.
func (s *stepEvents) markRequest(handling *machineChange) replay.MachineView {
	request := s.cause(handling, catalog.ArrivesAs)
	if c := s.changeOf(request); c != nil && !c.done && !c.failed {
		c.described = true
	}
	return request
}

// ofLife returns the changes of the machines that belong to a life of a node.
func (s *stepEvents) ofLife(life *machineChange) []*machineChange {
	return slices.DeleteFunc(slices.Clone(s.changes), func(c *machineChange) bool { return c.node != life.node || c.m.Life() != life.m.Life() })
}
