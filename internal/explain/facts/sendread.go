package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// IsReading reports whether a machine is a replication that is reading the snapshot that it will send.
func IsReading(m replay.MachineView) bool {
	return m.Kind().Model() == catalog.Replication && m.Open() && m.Number(catalog.AttrReading) > 0
}

// StoppedAtRead returns a leader's replication to a peer, if its last try has not got past the read of a snapshot: that is still
// running, or it has failed. Otherwise, it returns the zero view.
func StoppedAtRead(v replay.View, leader, peer string) replay.MachineView {
	for _, m := range slices.Backward(v.Unfinished(catalog.Replication)) {
		if from, to, _ := m.Ends(); from != leader || to != peer {
			continue
		}
		attrs, requests := m.Attrs(), v.Requests(leader, peer)
		i := slices.IndexFunc(attrs, func(a replay.Attr) bool { return a.Key == catalog.AttrReading })
		if i >= 0 && (len(requests) == 0 || requests[len(requests)-1].BornEvent() < attrs[i].Event) {
			return m
		}
		break
	}
	return replay.MachineView{}
}
