package facts

import "raftscope/replay"

// IsCached reports whether a power cut would take the entry that a node has stored at an index.
func IsCached(v replay.View, node string, index uint64) bool {
	c := v.Cache(node)
	return c.IsDirty && c.Holds(index, v.Node(node).Snapshot)
}
