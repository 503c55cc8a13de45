package replay

import (
	"cmp"
	"slices"
	"sync"

	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// App returns the name of the user's application that the cluster runs. It is empty for the built-in store and for real servers.
func (t *Timeline) App() string {
	if c := t.cluster.Load(); c != nil {
		return c.App
	}
	return ""
}

// App is Timeline.App for the machine's run.
func (m *Machine) App() string { return m.t().App() }

// Upgraded reports whether the machine is a life in which a node runs App.New instead of App.Old.
func (m MachineView) Upgraded() bool {
	return m.Known() && m.Text(catalog.AttrRelease) == catalog.ReleaseNew
}

// AppViolation returns the first violation so far that the user's application has caused.
func (v View) AppViolation() (found rules.Violation, ok bool) {
	if v.t.App() == "" {
		return found, false
	}
	for _, b := range v.violationsSoFar() {
		if b.value.App {
			return b.value, true
		}
	}
	return found, false
}

// appHistory is what an app's state machine has held in one life.
type appHistory struct {
	hashed  appendList[valueStep[*Machine]] // entries and restores after which the state has a hash
	differs appendList[valueStep[uint64]]   // see View.DiffersSince
	changes appendList[valueStep[string]]   // see catalog.AttrChanges

	// Most runs never show a state, so readers parse the changes on demand. The writer never takes this lock.
	mu     sync.Mutex
	parsed int
	fields map[string][]valueStep[string] // by path
	gaps   []valueStep[bool]              // changes that are not all recorded; true if --payload has cut them
}

// appAttribute follows the state of an app.
func (t *Timeline) appAttribute(m *Machine, e *sm.Event, event uint32) {
	h := &m.life.app
	if e.Key == catalog.AttrChanges {
		set(&h.changes, event, e.Text)
	}
	if e.Key != catalog.AttrHash || m.key == nil || m.model() != catalog.Entry && m.model() != catalog.Restore {
		return
	}
	set(&h.hashed, event, m)
	if t.firstHashes == nil {
		t.firstHashes = map[catalog.Position]string{}
	}
	at := m.key.Position
	switch first, since := t.firstHashes[at], stepAt(&h.differs, event); {
	case first == "" && since == 0:
		t.firstHashes[at] = e.Text
	case first == e.Text && since > 0:
		set(&h.differs, event, 0)
	case first != e.Text && since == 0:
		set(&h.differs, event, at.Index)
	}
}

// DiffersSince returns the entry since which the state of a running node's app is unlike that of the node that applied the
// same entries first. It is 0 if no difference is known.
func (v View) DiffersSince(node string) uint64 {
	if l := v.life(node); l.up() {
		return stepAt(&l.app.differs, v.n)
	}
	return 0
}

// AfterApply returns the moment so far at which a node, in its newest life, had the state after an entry. ok is false if no
// hash of its app's state is recorded for that entry.
func (v View) AfterApply(node string, index uint64) (then View, hash string, ok bool) {
	l := v.life(node)
	if l.nodeLife == nil {
		return v, "", false
	}
	all := stepsBefore(items(&l.app.hashed), v.n)
	i, ok := slices.BinarySearchFunc(all, index, func(s valueStep[*Machine], index uint64) int { return cmp.Compare(s.value.key.Index, index) })
	if !ok {
		return v, "", false
	}
	then = v.t.At(int(all[i].event) + 1)
	return then, then.Of(all[i].value).Text(catalog.AttrHash), true
}

// AppState is the state of a node's app, as far as the recorded changes tell.
type AppState struct {
	Fields  map[string]string // values by path
	Partial bool              // some changes are not recorded. Fields only has what was set after those
	Changed bool              // an entry or a restore has changed a field
	Clipped bool              // it is partial because the recording leaves out the payload
}

// AppState returns the state of a node's app in its newest life.
func (v View) AppState(node string) (s AppState) {
	l := v.life(node)
	if l.nodeLife == nil {
		return s
	}
	h, since := &l.app, uint32(0)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.parse(v.n)
	if gaps := stepsBefore(h.gaps, v.n); len(gaps) > 0 {
		since, s.Partial, s.Clipped = gaps[len(gaps)-1].event, true, gaps[len(gaps)-1].value
	}
	if all := stepsBefore(items(&h.changes), v.n); len(all) > 0 {
		s.Changed = v.t.machine(v.t.Event(int(all[len(all)-1].event)).Machine).model() != catalog.Node
	}
	s.Fields = map[string]string{}
	for path, values := range h.fields {
		if values = stepsBefore(values, v.n); len(values) == 0 {
			continue
		}
		if last := values[len(values)-1]; last.event >= since && last.value != "" {
			s.Fields[path] = last.value
		}
	}
	return s
}

// parse adds the changes of the first n events to the fields.
func (h *appHistory) parse(n uint32) {
	if h.fields == nil {
		h.fields = map[string][]valueStep[string]{}
	}
	for all := stepsBefore(items(&h.changes), n); h.parsed < len(all); h.parsed++ {
		s := all[h.parsed]
		changes, ok := catalog.ParseChanges(s.value)
		if _, clipped := catalog.ParseClipped(s.value); !ok || changes.More > 0 {
			h.gaps = append(h.gaps, valueStep[bool]{s.event, clipped})
		}
		for _, c := range changes.List {
			h.fields[c.Path] = append(h.fields[c.Path], valueStep[string]{s.event, c.New})
		}
	}
}

// Applies returns each time so far that an FSM has got an entry, on all nodes and in all lives, in the order of the births. Each is a copy
// of the entry, or a catalog.FSMApply. entry can be any of them. For other machines, the result is nil.
func (v View) Applies(entry *Machine) (all []MachineView) {
	if entry == nil || !entry.isRaftEntry() && !entry.isFSMApply() {
		return nil
	}

	for c := range v.eachCopy(entry) {
		if _, _, began := c.Entered(catalog.EntryApplying); began {
			all = append(all, c)
		}
	}
	all = append(all, v.fsmApplies(entry)...)
	slices.SortFunc(all, func(a, b MachineView) int { return cmp.Compare(a.born, b.born) })
	return all
}

// Answer returns what the FSM of a recorded test has returned for one of [View.Applies], as a short text like "3" or "nil". It is
// empty if that is not recorded.
func (m MachineView) Answer() string {
	if !m.Known() || !m.t().inTest.Load() || m.Text(catalog.AttrAnswerHash) == "" {
		return ""
	}
	return cmp.Or(m.Text(catalog.AttrAnswer), catalog.NilAnswer)
}

func (m *Machine) isFSMApply() bool { return m.model() == catalog.FSMApply && m.key != nil }

// fsmApplies returns those at the term and index of an entry, the oldest first.
func (v View) fsmApplies(entry *Machine) (all []MachineView) {
	for m := v.t.fsmApplies.find(entry.key.Position); m != nil; m = m.key.older {
		if m.born < v.n {
			all = append(all, MachineView{m, v.n})
		}
	}
	slices.Reverse(all)
	return all
}

// applyHop returns which copy an fsm-apply has read: the last one that its node has written, or else the oldest one of any node.
func (m MachineView) applyHop() copyHop {
	h := copyHop{to: m.Machine, role: linkApplied}
	for c := range (View{t: m.t(), n: m.born}).eachCopy(m.Machine) {
		h.from = c.Machine
		if c.life.node == m.life.node && !c.isLoaded() {
			break
		}
	}
	return h
}
