package tree

import (
	"sort"

	"raftscope/replay"
	"raftscope/sm"
)

// mergedMachines is a list of machines of several kinds, the newest first. It is never built: a place in it
// follows from how many machines are newer. So a run of a million machines costs the same as a short
// one.
type mergedMachines [][]*replay.Machine // each in order of birth

func (l mergedMachines) size() (n int) {
	for _, kind := range l {
		n += len(kind)
	}
	return n
}

// newer returns how many machines were born after a machine with that ID.
func (l mergedMachines) newer(id sm.ID) (n int) {
	for _, kind := range l {
		n += len(kind) - upTo(kind, id)
	}
	return n
}

// find returns the place of a machine, or -1.
func (l mergedMachines) find(m *replay.Machine) int {
	for _, kind := range l {
		if i := upTo(kind, m.ID()) - 1; i >= 0 && kind[i] == m {
			return l.newer(m.ID())
		}
	}
	return -1
}

// slice appends up to n machines, from place k on.
func (l mergedMachines) slice(dst []*replay.Machine, k, n int) []*replay.Machine {
	top := sm.ID(0)
	for _, kind := range l {
		if len(kind) > 0 {
			top = max(top, kind[len(kind)-1].ID())
		}
	}
	// All machines up to this ID are at place k or later.
	from := sm.ID(sort.Search(int(top)+1, func(id int) bool { return l.newer(sm.ID(id)) <= k }))
	for ; n > 0; n-- {
		var next *replay.Machine
		for _, kind := range l {
			i := upTo(kind, from) - 1
			if i >= 0 && (next == nil || kind[i].ID() > next.ID()) {
				next = kind[i]
			}
		}
		if next == nil {
			break
		}
		dst = append(dst, next)
		from = next.ID() - 1
	}
	return dst
}

// upTo returns how many machines of a kind have at most this ID.
func upTo(kind []*replay.Machine, id sm.ID) int {
	return sort.Search(len(kind), func(i int) bool { return kind[i].ID() > id })
}
