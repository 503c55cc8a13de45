package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// IsReading reports whether a machine is a replication that is reading the snapshot that it will send.
func IsReading(m replay.MachineView) bool {
	return IsKind(m, catalog.Replication) && m.Open() && m.Number(catalog.AttrReading) > 0
}

// StoppedAtRead returns a leader's replication to a peer, if its last try has not got past the read of a snapshot: that is still
// running, or it has failed. Otherwise, it returns the zero view.
func StoppedAtRead(v replay.View, leader, peer string) replay.MachineView {
	for _, m := range slices.Backward(v.Unfinished(catalog.Replication)) {
		if from, to, _ := m.Ends(); from != leader || to != peer {
			continue
		}
		read, requests := SetAt(m, catalog.AttrReading), v.Requests(leader, peer)
		if read > 0 && (len(requests) == 0 || requests[len(requests)-1].BornEvent() < read) {
			return m
		}
		break
	}
	return replay.MachineView{}
}

// ReadError returns the error with which the read of a result of StoppedAtRead has failed, or will fail. Otherwise, it is empty.
func ReadError(m replay.MachineView) string {
	if !m.Known() {
		return ""
	}
	if ofEarlierRead := IsReading(m) && SetAt(m, catalog.AttrFault) < SetAt(m, catalog.AttrReading); ofEarlierRead {
		return "" // a replication keeps its last fault
	}
	return m.Fault().Error
}
