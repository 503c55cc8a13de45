package table

import (
	"raftscope/internal/export"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func machineFields(f *facts) []field[*machine] {
	return []field[*machine]{
		{"run", Text, func(*machine) Value { return f.key }},
		{"machine", Int, func(m *machine) Value { return unsigned(m.ID) }},
		{"name", Text, func(m *machine) Value { return text(m.Name()) }},
		{"kind", Text, func(m *machine) Value { return text(m.Kind.Name()) }},
		{"node", Text, func(m *machine) Value { return text(m.Node) }},
		{"life", Int, func(m *machine) Value { return when(m.Life != 0, number(int64(m.Life))) }},
		{"peer", Text, func(m *machine) Value { return m.peer }},
		{"subject", Text, func(m *machine) Value { return text(m.Subject) }},
		{"label", Text, func(m *machine) Value { return text(m.Label) }},
		{"term", Int, func(m *machine) Value { return m.term }},
		{"first_index", Int, func(m *machine) Value { return m.first }},
		{"last_index", Int, func(m *machine) Value { return m.last }},
		{"bytes", Int, func(m *machine) Value { return m.number(catalog.AttrBytes) }},
		{"parent", Int, func(m *machine) Value { return when(m.Parent != 0, unsigned(m.Parent)) }},
		{"root", Int, func(m *machine) Value { return unsigned(m.Root) }},
		{"start_utc", Time, func(m *machine) Value { return f.date(m.Born) }},
		{"start_ns", Int, func(m *machine) Value { return number(m.Born) }},
		{"end_ns", Int, func(m *machine) Value { return when(m.Motion != replay.Running, number(m.End)) }},
		{"duration_ns", Int, duration},
		{"end_state", Text, func(m *machine) Value { return text(m.Kind.StateName(m.State)) }},
		{"outcome", Text, func(m *machine) Value { return text(m.Outcome().String()) }},
		{"reason", Text, func(m *machine) Value { return text(m.Reason) }},
		{"told", Text, func(m *machine) Value { return text(m.Attribute(catalog.AttrTold).Text) }},
	}
}

// duration is NULL for a machine that is still running, so that it does not distort averages.
func duration(m *machine) Value {
	return when(m.Motion != replay.Running, unsigned(uint64(m.End)-uint64(m.Born)))
}

// machine is a machine, with the values that a query would otherwise have to parse out of its subject.
type machine struct {
	*export.Machine
	peer, term, first, last Value
}

func parse(from *export.Machine) *machine {
	m := &machine{Machine: from}
	if m.Kind.Name() != catalog.Node.Name() { // its term changes
		m.term = m.number(catalog.AttrTerm)
	}
	if p, ok := catalog.ParsePosition(m.Subject); ok {
		m.term, m.last = unsigned(p.Term), unsigned(p.Index)
		m.first = when(m.Kind.Name() == catalog.Entry.Name(), m.last) // a snapshot covers all earlier entries too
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
	return when(label.Form == catalog.LabelTerm, unsigned(label.Term))
}

func (m *machine) number(key string) Value {
	v := m.Attribute(key)
	return when(!v.IsText, number(v.Num))
}
