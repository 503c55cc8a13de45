package replay

import "raftscope/sm/catalog"

// BypassesMain reports whether m is the write of a term that a heartbeat has brought. Raft handles heartbeats on
// the transport's goroutine (processHeartbeat), so its main goroutine does not wait for this write.
func (v View) BypassesMain(m *Machine) bool {
	if m == nil || m.Kind().Model() != catalog.Meta {
		return false
	}
	for _, cause := range v.Of(m).Causes() {
		if request := v.Of(cause.Machine); request.Known() && request.Number(catalog.AttrFast) != 0 {
			return true
		}
	}
	return false
}
