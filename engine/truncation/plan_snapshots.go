package truncation

import (
	"slices"

	"raftscope/replay"
)

// takeoverEntriesMax is more entries than a new leader stores before it reaches the nodes that were cut off.
const takeoverEntriesMax = 1000

// snapshotMayReplace reports whether the entries from an index on may leave a log without a truncation. A node only truncates
// if it and the new leader still have the entry before them. Otherwise it gets a snapshot.
func snapshotMayReplace(v replay.View, from uint64) bool {
	return slices.ContainsFunc(v.Roster(), func(node string) bool {
		log := v.LogSpan(node)
		settings, _ := v.Settings(node)
		isCompacted := log.Covered() > 0 && (log.First == 0 || log.First >= from)
		mayCompact := log.Last+takeoverEntriesMax >= from+settings.TrailingLogs
		return isCompacted || mayCompact
	})
}

// snapshotIsNear reports whether a node may take a snapshot before a takeover has ended.
func snapshotIsNear(v replay.View, node string) bool {
	n := v.Node(node)
	settings, _ := v.Settings(node)
	return n.Last+takeoverEntriesMax >= n.Snapshot+settings.SnapshotThreshold
}
