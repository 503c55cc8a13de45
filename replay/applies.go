package replay

import (
	"cmp"
	"slices"

	"raftscope/sm/catalog"
)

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
