package replay

import "raftscope/sm/catalog"

// BypassesMain reports whether m is the write of a term that a heartbeat has brought. Raft handles heartbeats on
// the transport's goroutine (processHeartbeat), so its main goroutine does not wait for this write.
func (v View) BypassesMain(m *Machine) bool {
	if m == nil || m.model() != catalog.Meta {
		return false
	}
	for _, cause := range v.Of(m).Causes() {
		if request := v.Of(cause.Machine); request.Known() && request.model() == catalog.AppendFollower {
			return request.Number(catalog.AttrFast) != 0
		}
	}
	// A candidate that gets a heartbeat of its own term writes that term again. This heartbeat has no machine, so the
	// write may be linked to whatever the main goroutine was doing.
	before := v.t.At(m.BornEvent())
	earlier := before.Newest(catalog.Meta, m.Node()) // NewRaft also writes the old term, before anything else
	return earlier.Known() && earlier.Life() == m.Life() &&
		m.Label() == catalog.Label{Form: catalog.LabelTerm, Term: before.Node(m.Node()).Term}.String()
}
