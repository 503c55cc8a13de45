package replay

import (
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// countOpen counts the machines of these kinds that have not finished. Abandoned ones do not count:
// they get no answer anymore.
func (v View) countOpen(kinds []*sm.Kind) (n int) {
	for _, kind := range kinds {
		if k := v.t.Kind(kind.Name()); k != nil {
			n += k.openings.count(v.n)
		}
	}
	return n
}

// Find returns the machine that r names.
func (v View) Find(r cond.Ref) MachineView {
	switch r.Form {
	case cond.ByID:
		return ofKind(v.Machine(sm.ID(r.ID)), r.Kind)
	case cond.Newest:
		switch r.Kind {
		case catalog.Exec.Name():
			return v.Of(stepAt(&v.t.lastExecs, v.n))
		case catalog.Read.Name():
			return v.Of(stepAt(&v.t.lastReads, v.n))
		}
		return v.newest(r.Kind, "")
	case cond.Nth:
		if catalog.IsCall(v.t.Kind(r.Kind).Model()) {
			return ofKind(v.client(r.N), r.Kind)
		}
		return v.nthOn(r.Kind, "", r.N)
	case cond.NewestOn:
		return v.newest(r.Kind, r.Node)
	case cond.NthOn:
		return v.nthOn(r.Kind, r.Node, r.N)
	case cond.EntryAt:
		return v.Entry(r.Node, r.Term, r.Index)
	}
	return MachineView{}
}

func ofKind(m MachineView, kind string) MachineView {
	if !m.Known() || m.kindName() != kind {
		return MachineView{}
	}
	return m
}

func (v View) holdsLeader(c cond.Leader) bool {
	if c.Node == "" {
		return v.agreedLeader().nodeLife != nil
	}
	return v.life(c.Node).leads()
}

func (v View) holdsIndex(c cond.Index) bool {
	if c.Node != cond.AllNodes {
		l := v.life(c.Node)
		return l.nodeLife != nil && cond.Compare(l.comparedNumber(c.What), c.Op, c.N)
	}
	any := false
	for l := range v.eachMember {
		if !l.up() {
			continue
		}
		any = true
		if !cond.Compare(l.comparedNumber(c.What), c.Op, c.N) {
			return false
		}
	}
	return any
}

// compared returns the value that a condition about an attribute compares.
func (m MachineView) compared(key string) (a Value, ok bool) {
	if a, ok = m.Attr(key); !ok && key == cond.Label {
		return Value{IsText: true, Text: m.Label()}, true
	}
	return a, ok
}

// attrCompares reports whether the machine has the attribute and the comparison holds.
func (m MachineView) attrCompares(key string, op cond.Op, with cond.Value) bool {
	a, ok := m.compared(key)
	switch {
	case !ok:
		return false
	case a.IsText:
		return (op == cond.Equal && a.Text == with.Text) || (op == cond.NotEqual && a.Text != with.Text)
	case !with.IsNum:
		return op == cond.NotEqual
	}
	return cond.Compare(a.Num, op, with.Num)
}

// clientAnswer returns what the client of m was told.
func (v View) clientAnswer(m MachineView) cond.Answer {
	o := v.outcome(m)
	switch {
	case !o.Answered:
		return cond.ToldNothing
	case o.Told == catalog.ToldOK, o.Told == "" && !m.group.kind.Is(m.State(), sm.Failure):
		return cond.ToldOK
	}
	return cond.ToldError
}

// sameFate compares a fate with its spelling in a condition, which has no spaces.
func sameFate(fate, asked string) bool {
	return fate == asked || fate == FateNeverStored && asked == "never-stored"
}

// holdsOrder compares the positions of events, not their times: events of the same time are still
// in order of cause and effect.
func (v View) holdsOrder(c cond.Order) bool {
	before := -1
	for i := range c.Steps {
		event, _, ok := v.entered(&c.Steps[i])
		if !ok || event <= before {
			return false
		}
		before = event
	}
	return true
}

// entered returns the event at which the step's machine last entered the step's state.
func (v View) entered(s *cond.OrderStep) (event int, at sm.Time, ok bool) {
	m := v.Find(s.Machine)
	if !m.Known() {
		return 0, 0, false
	}
	state, ok := m.group.kind.State(s.State)
	if !ok {
		return 0, 0, false
	}
	return m.Entered(state)
}
