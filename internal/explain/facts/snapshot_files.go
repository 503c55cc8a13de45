package facts

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// SnapshotFiles says how far raft's FileSnapshotStore has come with a snapshot.
type SnapshotFiles int

// The answers.
const (
	FilesUnknown SnapshotFiles = iota // it is no snapshot, or another store may have it
	FilesPending
	FilesComplete
	FilesUnfinished // it has failed, or its node went down
)

// SnapshotFilesOf returns how far the files of a snapshot are. No event says which store an app or a real server uses.
func SnapshotFilesOf(v replay.View, m replay.MachineView) SnapshotFiles {
	options, isSimulated := v.Timeline().Options()
	switch {
	case !IsKind(m, catalog.Snapshot) || !isSimulated || options.App != "":
		return FilesUnknown
	case tookEffect(m):
		return FilesComplete
	case m.Open():
		return FilesPending
	}
	return FilesUnfinished
}
