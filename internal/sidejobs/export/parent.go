package export

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// isOrphan reports whether a machine can still get a parent. The events of one instant are not in causal order: the link from an
// exec to its apply can come after the link from that apply to its entry. Then the entry moves to the new tree too.
func (x *Exporter) isOrphan(m *Machine, now sm.Time) bool {
	return len(m.Causes) == 0 && (len(m.Effects) == 0 || now == m.Born && m.ID > x.settled)
}

// settle updates the roots in a machine that is about to be written.
func (x *Exporter) settle(m *Machine) {
	m.Ref, x.settled = x.register.Ref(m.ID), max(x.settled, m.ID)
	for i, cause := range m.Causes {
		m.Causes[i].Ref, x.settled = x.register.Ref(cause.ID), max(x.settled, cause.ID)
	}
	for i, effect := range m.Effects {
		m.Effects[i].Ref = x.register.Ref(effect.ID)
	}
}

// adopt gives a machine its parent when it gets its first cause, see [Machine.Parent].
func (x *Exporter) adopt(m *Machine, cause Ref, role string) {
	parent := cause
	if role == catalog.Brings {
		if original, ok := x.original(m, cause); ok && original.Root != cause.Root {
			parent = original
		}
	}
	if parent.ID < m.ID {
		x.register.setRoot(m.ID, parent.Root)
		m.Parent, m.Root = parent.ID, parent.Root
	}
}

// original returns the leader's copy of an entry that a follower got while it handled a request. It goes by the position in the
// request, because the leader's entry may be written and forgotten. ok is false unless the request is linked to all its entries.
func (x *Exporter) original(entry *Machine, handling Ref) (original Ref, ok bool) {
	follower := x.held[handling.ID]
	position, ok := catalog.ParsePosition(entry.Subject)
	if follower == nil || !ok {
		return Ref{}, false
	}
	request := x.held[follower.Parent]
	if request == nil || request.Attribute(catalog.AttrEntries).Num != int64(len(request.Causes)) {
		return Ref{}, false
	}
	i := position.Index - uint64(request.Attribute(catalog.AttrPrevIndex).Num) - 1
	if i >= uint64(len(request.Causes)) {
		return Ref{}, false
	}
	return x.register.Ref(request.Causes[i].ID), true
}
