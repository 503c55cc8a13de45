package replica

import (
	"cmp"
	"hash/crc32"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// storeLedger is what a node's store must hold, across restarts.
type storeLedger struct {
	entries   []entrySummary          // by index; a snapshot can leave a gap
	compacted map[uint64]entrySummary // raft does not need them to be gone, so a store may free them later, or never
	values    map[string]string
	numbers   map[string]uint64
}

// entrySummary stands for an entry.
type entrySummary struct {
	index, term      uint64
	kind             raft.LogType
	data, extensions uint32 // checksums
	appendedAt       time.Time
	mark             []byte // the probe's Extensions, which the store does not get
}

func summarize(log *raft.Log) entrySummary {
	return entrySummary{log.Index, log.Term, log.Type, crc32.ChecksumIEEE(log.Data), crc32.ChecksumIEEE(log.Extensions), log.AppendedAt, nil}
}

// wrongField returns the first field of raft.Log that got has wrong, or "". Raft does not need AppendedAt.
func (s entrySummary) wrongField(got entrySummary) string {
	switch {
	case got.index != s.index:
		return "Index"
	case got.term != s.term:
		return "Term"
	case got.kind != s.kind:
		return "Type"
	case got.data != s.data:
		return "Data"
	case got.extensions != s.extensions:
		return "Extensions"
	}
	return ""
}

func (l *storeLedger) search(index uint64) (at int, found bool) {
	return slices.BinarySearchFunc(l.entries, index, func(s entrySummary, index uint64) int { return cmp.Compare(s.index, index) })
}

func (l *storeLedger) put(s entrySummary) {
	delete(l.compacted, s.index)
	if at, found := l.search(s.index); found {
		l.entries[at] = s
	} else {
		l.entries = slices.Insert(l.entries, at, s)
	}
}

// remove deletes a range, including both ends. If that includes the last entry, it may be a conflict, which must be gone.
func (l *storeLedger) remove(from, to uint64) {
	_, last := l.bounds()
	l.entries = slices.DeleteFunc(l.entries, func(s entrySummary) bool {
		removed := from <= s.index && s.index <= to
		if removed && to < last {
			l.compacted[s.index] = s
		}
		return removed
	})
}

// bounds returns the first and the last index, or zeros.
func (l *storeLedger) bounds() (first, last uint64) {
	if len(l.entries) == 0 {
		return 0, 0
	}
	return l.entries[0].index, l.entries[len(l.entries)-1].index
}

// gaps returns the last index of each gap, by its first one.
func (l *storeLedger) gaps() map[uint64]uint64 {
	gaps, next := map[uint64]uint64{}, uint64(1)
	for _, s := range l.entries {
		if s.index > next {
			gaps[next] = s.index - 1
		}
		next = s.index + 1
	}
	return gaps
}
