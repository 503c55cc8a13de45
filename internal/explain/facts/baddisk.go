package facts

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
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

	indexes := strings.Split(unreadable, ", ")
	commands := v.Commands()
	first, _ := slices.BinarySearch(commands, uint32(AtEnd(v, life).Events()))
	for _, at := range commands[first:] {
		switch c, ok := recorded.At(v.Timeline(), int(at)).Done().(grammar.Disk); {
		case !ok || c.Node != node, c.Only == grammar.DiskNoSync:
		case c.Fault() == grammar.DiskFull:
			full = c.State == grammar.DiskFull
		case c.Only == grammar.DiskUnreadable:
			indexes = slices.DeleteFunc(indexes, func(index string) bool { return index == strconv.FormatUint(c.Index, 10) })
		case c.Fault() == grammar.DiskHeal:
			full = false
			indexes = nil
		}
	}
	return full, strings.Join(indexes, ", ")
}

// FailsOnlyGrowth reports whether a node's disk is full, but still stores terms and votes, and removes entries.
func FailsOnlyGrowth(v replay.View, node string) bool {
	if isFull, _ := BadDisk(v, node); !isFull {
		return false
	}

	for _, at := range slices.Backward(v.Commands()) {
		c, ok := recorded.At(v.Timeline(), int(at)).Done().(grammar.Disk)
		if ok && c.Node == node && c.State == grammar.DiskFull {
			return c.OnlyGrowth
		}
	}
	return false
}
