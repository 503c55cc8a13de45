package latency

import (
	"slices"

	"raftscope/sm"
)

// ranking finds durations by size among the first writes of a run. It groups them by their first
// three digits. A group has the numbers of its writes, ascending, so how many of the first n writes
// it has is a binary search.
type ranking [][]uint32

// group returns the group of a duration. Longer durations have higher groups.
func group(d sm.Time) int {
	zeros := 0
	for ; d >= 1000; d /= 10 {
		zeros++
	}
	return 1000*zeros + int(max(d, 0))
}

// precision returns the unit of the last of the three digits.
func precision(group int) sm.Time {
	unit := sm.Time(1)
	for range group / 1000 {
		unit *= 10
	}
	return unit
}

// shortest returns the shortest duration of a group.
func shortest(group int) sm.Time { return sm.Time(group%1000) * precision(group) }

// add adds the write with that number. Numbers must ascend.
func (r *ranking) add(number uint32, took sm.Time) {
	g := group(took)
	if g >= len(*r) {
		*r = append(*r, make([][]uint32, g+1-len(*r))...)
	}
	(*r)[g] = append((*r)[g], number)
}

// first returns those of the first n writes that are in a group.
func (r ranking) first(n uint32, group int) []uint32 {
	all := r[group]
	if len(all) > 0 && all[len(all)-1] >= n {
		k, _ := slices.BinarySearch(all, n)
		all = all[:k]
	}
	return all
}
