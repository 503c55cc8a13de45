package facts

import (
	"strconv"
	"strings"
	"unicode"

	"raftscope/replay"
)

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
