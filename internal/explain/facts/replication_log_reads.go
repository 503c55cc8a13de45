package facts

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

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

// unreadableFor returns an entry that the next request to a peer needs, and the leader's disk cannot read.
func unreadableFor(v replay.View, leader, peer string) (index uint64, ok bool) {
	_, indexes := v.BadDisk(leader)
	for _, word := range strings.FieldsFunc(indexes, func(r rune) bool { return !unicode.IsDigit(r) }) {
		index, _ = strconv.ParseUint(word, 10, 64)
		if willRead(v, leader, peer, index) {
			return index, true
		}
	}
	return 0, false
}

// willRead reports whether a leader must read an entry of its log to bring a peer up to date. A request also needs the entry before its own.
func willRead(v replay.View, leader, peer string, index uint64) bool {
	next := v.Progress(leader, peer).Next
	log := v.LogSpan(leader)
	if _, sendsSnapshot := GapBefore(v, leader, next); sendsSnapshot && index > next {
		next = log.Snapshot + 1
	}

	needsItsTerm := index+1 == next && index != log.Snapshot
	return needsItsTerm || next <= index && index <= log.Last
}
