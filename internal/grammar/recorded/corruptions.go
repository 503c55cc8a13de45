package recorded

import (
	"slices"
	"sort"

	"raftscope/internal/base/raftvar"
	"raftscope/sm"
)

// Corruption is a change that "corrupt raft" has made.
type Corruption struct {
	raftvar.Change
	Node  string
	Life  uint32
	Event int // the position of its catalog.AttrCorrupted
	At    sm.Time
}

// Corruptions returns those in the first events of a run, oldest first. A window has all earlier ones too. Do not change the slice.
func Corruptions(t Timeline, events int) []Corruption {
	all := listed(&stateOf(t).corruptions)
	return slices.Clip(all[:sort.Search(len(all), func(i int) bool { return all[i].Event >= events })])
}

// AddCorruption adds to what Corruptions returns. Only package replay calls it, in the order of the events.
func AddCorruption(t Timeline, c Corruption) {
	list := &stateOf(t).corruptions
	list.Store(new(append(listed(list), c)))
}
