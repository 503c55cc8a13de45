package replay

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Filter selects machines and events by a condition. The zero value selects everything.
type Filter struct {
	Cond cond.Cond // nil: everything
}

// ParseFilter reads a condition like
//
//	node:n2 kind:append (state:DONE or type:fail) slow>5ms some text
//
// All words without a colon are text to search for, in the order typed. See cond.ParseFilter.
// Nodes and kinds must be known to the timeline, unless it knows none. The error is a *words.Error
// with the column of the wrong word.
func (t *Timeline) ParseFilter(text string) (Filter, error) {
	c, err := cond.ParseFilter(1, text, t.Scope())
	if err != nil {
		return Filter{}, err
	}
	return Filter{c}, nil
}

// Scope returns the names that conditions about this timeline may use.
func (t *Timeline) Scope() cond.Scope {
	s := cond.Scope{Nodes: t.nodeNames()}
	for _, k := range items(&t.kindList) {
		kind := cond.Kind{Name: k.spec.Name}
		for _, state := range k.spec.States {
			kind.States = append(kind.States, state.Name)
		}
		s.Kinds = append(s.Kinds, kind)
	}
	return s
}

// nodeNames returns the nodes of all events in order, and then those that have not started. It is
// nil if there are none.
func (t *Timeline) nodeNames() (names []string) {
	for _, p := range items(&t.places) {
		names = withNodes(names, p.node)
	}
	if c := t.cluster.Load(); c != nil {
		names = withNodes(names, c.nodes...)
	}
	return names
}

// String returns text that ParseFilter reads as the same filter.
func (f Filter) String() string {
	if f.Cond == nil {
		return ""
	}
	return fmt.Sprint(f.Cond)
}

// Empty reports whether the filter selects everything.
func (f Filter) Empty() bool { return f.Cond == nil }

// Machine reports whether the filter selects a machine as it was then. Conditions about an event
// ask about the machine instead:
//   - node, kind and state: those of the machine
//   - move and type: whether one of its events fits
//   - slow: how long it took to come to rest, or has been moving so far
//   - text: its name, subject, label, state, reason and attributes
func (f Filter) Machine(m MachineView) bool {
	if !m.Known() {
		return false
	}
	return f.Cond == nil || m.view().holds(f.Cond, m)
}

// Event reports whether the filter selects the event at position i of t. Conditions about the run
// mean the moment right after the event.
func (f Filter) Event(t *Timeline, i int) bool {
	return f.Cond == nil || t.At(i+1).Holds(f.Cond)
}

// lineRoom is the longest line that can be searched without an allocation.
const lineRoom = 1024

// eventAt returns the event at a position and its machine, nil if it has none.
func (t *Timeline) eventAt(at uint32) (*eventRow, *Machine) {
	w := t.rows.at(at)
	if w.machine == 0 {
		return w, nil
	}
	return w, t.machineOrStub(sm.ID(w.machine))
}

// eventFits reports whether the event at a position meets c.
func (t *Timeline) eventFits(at uint32, c cond.Cond) bool {
	w, m := t.eventAt(at)
	if w == &noRow {
		return false
	}
	switch c := c.(type) {
	case cond.NodeIs:
		return items(&t.places)[w.place].node == c.Node
	case cond.KindIs:
		return m != nil && m.kindName() == c.Kind
	case cond.StateIs:
		return entersNamed(w, m, c.State)
	case cond.MoveIs:
		return m != nil && m.group.kind.isMove(w, c)
	case cond.TypeIs:
		return w.typ == c.Type
	case cond.Slow:
		d, ok := timeInState(w, m, at)
		return ok && d > sm.Time(c.Than)
	case cond.HasAttr:
		return m != nil && !m.onlyNamed() && MachineView{m, at + 1}.attrCompares(c.Key, c.Op, c.Value)
	case cond.Says:
		if w.typ == sm.Born && m != nil && m.writesKeyOf(c) {
			return true
		}
		var room [lineRoom]byte
		line := t.appendDescription(room[:0], int(at), false)
		if w.typ == sm.Command && containsFold(line, c.String()) {
			return false // else "run until text:TEXT" would find its own line
		}
		return containsFold(line, c.Text)
	}
	return false
}

// meetsCondition reports whether the machine meets c.
func (m MachineView) meetsCondition(c cond.Cond) bool {
	switch c := c.(type) {
	case cond.NodeIs:
		return m.Node() == c.Node
	case cond.KindIs:
		return m.kindName() == c.Kind
	case cond.StateIs:
		return strings.EqualFold(m.StateName(), c.State)
	case cond.MoveIs:
		return m.anyEvent(func(w *eventRow) bool { return m.group.kind.isMove(w, c) })
	case cond.TypeIs:
		return m.anyEvent(func(w *eventRow) bool { return w.typ == c.Type })
	case cond.Slow:
		_, took := m.Motion()
		return took > sm.Time(c.Than)
	case cond.HasAttr:
		return m.attrCompares(c.Key, c.Op, c.Value)
	case cond.Says:
		return m.writesKeyOf(c) || containsFold([]byte(m.searchText()), c.Text)
	}
	return false
}

// writesKeyOf reports whether c is key:KEY, and the machine is a client's write of exactly that key.
func (m *Machine) writesKeyOf(c cond.Says) bool {
	key, ok := SearchedKey(c.Text)
	return ok && m.Kind().Model() == catalog.Exec && WrittenKey(catalog.ParseRequest(m.label).Args) == key
}

// anyEvent reports whether one of the machine's events fits. The links to its effects do not count.
func (m MachineView) anyEvent(fits func(*eventRow) bool) bool {
	for _, event := range m.events() {
		if w := m.row(event); w.machine == m.id && fits(w) {
			return true
		}
	}
	return false
}

// searchText returns all texts about the machine, for a search.
func (m MachineView) searchText() string {
	parts := []string{m.Name(), m.subject, m.label, m.StateName()}
	if reason, _, ok := m.Failure(); ok {
		parts = append(parts, reason)
	}
	for _, a := range m.Attrs() {
		if !sm.IsReal(a.Key) {
			parts = append(parts, a.Key+"="+a.String())
		}
	}
	return strings.Join(parts, "\n")
}

// entersNamed reports whether the event moves the machine into the named state, or ends it there.
func entersNamed(w *eventRow, m *Machine, state string) bool {
	ends := w.typ == sm.Closed || w.typ == sm.Abandoned
	return m != nil && (ends || w.entersState()) && strings.EqualFold(m.group.kind.StateName(w.state), state)
}

// isMove reports whether the event is the move that c describes.
func (k *Kind) isMove(w *eventRow, c cond.MoveIs) bool {
	return w.leavesState() && (c.From == "" || strings.EqualFold(k.StateName(w.from), c.From)) &&
		(c.To == "" || strings.EqualFold(k.StateName(w.state), c.To))
}

// timeInState returns how long the machine was in the state that the event at a position leaves. It
// returns false if the event leaves none.
func timeInState(w *eventRow, m *Machine, at uint32) (d sm.Time, ok bool) {
	if m == nil || m.onlyNamed() || !w.leavesState() {
		return 0, false
	}
	return w.at - MachineView{m, at}.Since(), true
}

// The search text key:KEY finds the writes of exactly one key.

const keyPrefix = "key:"

// KeySearch returns the text that finds the writes of a key.
func KeySearch(key string) string { return keyPrefix + key }

// SearchedKey returns the key that a text asks for. ok is false for all other texts.
func SearchedKey(text string) (key string, ok bool) {
	key, ok = strings.CutPrefix(text, keyPrefix)
	return key, ok && key != ""
}

// WrittenKey returns the key among the Args of a catalog.Request. They begin with it, in quotes if it contains a space.
func WrittenKey(args string) string {
	if quoted, err := strconv.QuotedPrefix(args); err == nil && quoted[0] == '"' {
		key, _ := strconv.Unquote(quoted) // QuotedPrefix has checked it
		return key
	}
	key, _, _ := strings.Cut(args, " ")
	return key
}

// containsFold reports whether line contains sub, in upper or lower case. It allocates nothing.
func containsFold(line []byte, sub string) bool {
	for len(line) > 0 {
		if hasPrefixFold(line, sub) {
			return true
		}
		_, size := utf8.DecodeRune(line)
		line = line[size:]
	}
	return sub == ""
}

func hasPrefixFold(line []byte, prefix string) bool {
	for _, want := range prefix {
		got, size := utf8.DecodeRune(line)
		if size == 0 || got != want && unicode.ToLower(got) != unicode.ToLower(want) {
			return false
		}
		line = line[size:]
	}
	return true
}
