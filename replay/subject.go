package replay

import (
	"strings"

	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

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
