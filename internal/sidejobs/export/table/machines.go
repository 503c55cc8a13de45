package table

import (
	"raftscope/internal/sidejobs/export"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func (s *rowWriter) addMachine(m *machineRow) error {
	s.cell("machine", Int, unsigned(m.ID))
	s.text("name", m.Name())
	s.text("kind", m.Kind.Name())
	s.text("node", m.Node)
	s.cell("life", Int, nullUnless(m.Life != 0, number(int64(m.Life))))
	s.cell("peer", Text, m.peer)
	s.text("subject", m.Subject)
	s.text("label", m.Label)
	s.cell("term", Int, m.term)
	s.cell("first_index", Int, m.first)
	s.cell("last_index", Int, m.last)
	s.cell("bytes", Int, m.number(catalog.AttrBytes))
	s.cell("parent", Int, nullUnless(m.Parent != 0, unsigned(m.Parent)))
	s.cell("root", Int, unsigned(m.Root))
	s.cell("start_utc", Time, s.run.date(m.Born))
	s.cell("start_ns", Int, number(m.Born))
	s.cell("end_ns", Int, nullUnless(m.Motion != replay.Running, number(m.End)))
	s.cell("duration_ns", Int, duration(m))
	s.text("end_state", m.Kind.StateName(m.State))
	s.text("outcome", m.Outcome().String())
	s.text("reason", m.Reason)
	s.text("told", m.Attribute(catalog.AttrTold).Text)
	return s.endRow()
}

// duration is NULL for a machine that is still running, so that it does not distort averages.
func duration(m *machineRow) Value {
	return nullUnless(m.Motion != replay.Running, unsigned(uint64(m.End)-uint64(m.Born)))
}

// machineRow is a machine, with the values that a query would otherwise have to parse out of its subject.
type machineRow struct {
	*export.Machine
	peer, term, first, last Value
}

func parse(from *export.Machine) *machineRow {
	m := &machineRow{Machine: from}
	if m.Kind.Name() != catalog.Node.Name() { // its term changes
		m.term = m.number(catalog.AttrTerm)
	}
	if p, ok := catalog.ParsePosition(m.Subject); ok {
		m.term, m.last = unsigned(p.Term), unsigned(p.Index)
		isEntry := m.Kind.Name() == catalog.Entry.Name() || m.Kind.Name() == catalog.FSMApply.Name()
		m.first = nullUnless(isEntry, m.last) // a snapshot covers all earlier entries too
	} else if r, ok := catalog.ParseRange(m.Subject); ok {
		m.first, m.last = unsigned(r.First), unsigned(r.Last)
	} else if r, ok := catalog.ParseRoute(m.Subject); ok {
		if m.peer = text(r.To); r.To == m.Node {
			m.peer = text(r.From)
		}
		if prev, n := m.number(catalog.AttrPrevIndex), m.number(catalog.AttrEntries); prev.Valid && prev.Num >= 0 && n.Num > 0 {
			m.first, m.last = unsigned(uint64(prev.Num)+1), unsigned(uint64(prev.Num)+uint64(n.Num))
		}
	}
	switch m.Kind.Name() {
	case catalog.Election.Name():
		m.term = termIn(m.Subject)
	case catalog.Replication.Name():
		m.term = termIn(m.Label)
	}
	return m
}

// termIn parses "term 7".
func termIn(s string) Value {
	label := catalog.ParseLabel(s)
	return nullUnless(label.Form == catalog.LabelTerm, unsigned(label.Term))
}

func (m *machineRow) number(key string) Value {
	v := m.Attribute(key)
	return nullUnless(!v.IsText, number(v.Num))
}
