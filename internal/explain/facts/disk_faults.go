package facts

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// BadDisk is replay.View.BadDisk, but it is also right for a node that is down. Only the commands show what happens to its disk.
// It leaves out entries that were made unreadable in that time, because no event says whether the node had them.
func BadDisk(v replay.View, node string) (full bool, unreadable string) {
	full, unreadable = v.BadDisk(node)
	life := v.Newest(catalog.Node, node)
	if !life.Known() || life.Open() {
		return full, unreadable
	}

	disk := v.Injected().Disk(node)
	isHealed := func(text string) bool {
		index, _ := strconv.ParseUint(text, 10, 64)
		return !slices.Contains(disk.Unreadable, index)
	}
	return disk.Full, strings.Join(slices.DeleteFunc(strings.Split(unreadable, ", "), isHealed), ", ")
}

// FailsOnlyGrowth reports whether a node's disk is full, but still stores terms and votes, and removes entries.
func FailsOnlyGrowth(v replay.View, node string) bool {
	isFull, _ := BadDisk(v, node)
	return isFull && v.Injected().Disk(node).OnlyGrowth
}
