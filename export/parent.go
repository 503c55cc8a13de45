package export

import "raftscope/sm/catalog"

// adopt gives a machine its parent when it gets its first cause, see [Machine.Parent].
func (x *Exporter) adopt(m *Machine, cause Ref, role string) {
	parent := cause
	if role == catalog.Brings {
		if original, ok := x.original(m, cause); ok && original.Root != cause.Root {
			parent = original
		}
	}
	if parent.ID < m.ID {
		x.register.find(m.ID).root = uint32(parent.Root)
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
	if request == nil || request.number(catalog.AttrEntries) != uint64(len(request.Causes)) {
		return Ref{}, false
	}
	i := position.Index - request.number(catalog.AttrPrevIndex) - 1
	if i >= uint64(len(request.Causes)) {
		return Ref{}, false
	}
	return request.Causes[i].Ref, true
}

// number returns the value of an attribute, or zero.
func (m *Machine) number(key string) uint64 {
	for _, a := range m.Attributes {
		if a.Key == key {
			return uint64(a.Num)
		}
	}
	return 0
}
