package facts

import (
	"raftscope/internal/base/reasons"
	"raftscope/replay"
)

// CacheOf returns the write cache of a node's disk. The node may be down.
func CacheOf(v replay.View, node string) reasons.Cache {
	return v.Timeline().Internal().Cache(v.Events(), node)
}

// IsCached reports whether a power cut would take the entry that a node has stored at an index.
func IsCached(v replay.View, node string, index uint64) bool {
	c := CacheOf(v, node)
	return c.IsDirty && c.Holds(index, v.Node(node).Snapshot)
}

// PowerCuts returns those that have taken writes, the oldest first.
func PowerCuts(v replay.View) []reasons.PowerCut {
	return v.Timeline().Internal().PowerCuts(v.Events())
}
