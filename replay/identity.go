package replay

import (
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// For raft, a term and an index name one entry. But a power cut can give a term a second leader:
//
//	write n1 add c 1   write 1 becomes entry 2/3
//	crash all power    all forget that entry, and term 2
//	write n2 add c 1   n2 has won term 2, and write 2 becomes entry 2/3
//
// These twins even have the same contents, so logs that have one or the other are equal. But write 1 is lost, and write 2 is not.
// So each copy belongs to the write that has proposed it. Without such a write, as for a no-op, the contents decide.

// noteProposal takes an attribute of a machine. An entry gets its proposal in the instant of its birth, before any view sees it.
func (m *Machine) noteProposal(e *sm.Event) {
	if e.Key == catalog.AttrExec && m.isRaftEntry() {
		m.key.proposal.CompareAndSwap(0, uint32(max(e.Num, 0)))
	}
}

// same reports whether two machines at the same index are copies of one entry. If one of them is nil, it reports false.
func (m *Machine) same(as *Machine) bool {
	if !m.sameContents(as) {
		return false
	}

	own := m.key.proposal.Load()
	other := as.key.proposal.Load()
	return own == other || own == 0 || other == 0
}

// sameContents reports whether two entries at the same index have the same term and contents. If one of
// them is nil, it reports false. In a joined run, labels only describe the contents, so the term decides.
// In a trace, it decides if both are known.
func (m *Machine) sameContents(as *Machine) bool {
	switch {
	case m == nil || as == nil:
		return false
	case m.model() == catalog.DqliteEntry:
		return m.life.node.sameCluster(as.life.node) && (m.key.Term == as.key.Term || min(m.key.Term, as.key.Term) == 0)
	}
	return m.key.Term == as.key.Term && (rules.SameContents(m.label, as.label) || m.t().Records().SummaryLabels)
}

// SameEntry reports whether two machines are copies of the same log entry: equal index, term and
// contents, and not from different writes. They may be on different nodes.
func SameEntry(a, b *Machine) bool {
	return a != nil && b != nil && a.key != nil && b.key != nil && a.key.Index == b.key.Index && a.same(b)
}

// copyOn returns a node's newest copy of an entry, or the zero view. Unlike View.Entry, it never returns a twin.
func (v View) copyOn(node string, entry *Machine) MachineView {
	if entry == nil || entry.key == nil {
		return MachineView{}
	}
	for c := range v.eachCopy(entry) {
		if c.Node() == node {
			return c
		}
	}
	return MachineView{}
}

// FirstCopy returns the oldest copy of an entry on any node, or the zero view.
func (v View) FirstCopy(entry *Machine) (first MachineView) {
	m := v.t.own(entry)
	if m == nil || !m.isRaftEntry() {
		return first
	}

	for c := range v.eachCopy(m) {
		first = c
	}
	return first
}

// CopyOn returns a node's newest copy of an entry, or the zero view. View.Entry can return another entry, if the term has had two leaders.
func (v View) CopyOn(node string, entry *Machine) MachineView { return v.copyOn(node, v.t.own(entry)) }

// hasTwin reports whether a node's entry only shares its term and index with this one, which may be nil.
func (v View) hasTwin(node string, entry *Machine) bool {
	if entry == nil || len(v.PowerCuts()) == 0 {
		return false
	}
	own := v.Entry(node, entry.key.Term, entry.key.Index)
	return own.Known() && !own.same(entry)
}
