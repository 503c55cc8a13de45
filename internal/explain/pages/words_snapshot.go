package pages

import (
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
)

// SnapshotSection returns the syncs and the rename of a snapshot. It has its own files, so nothing needs to be repeated.
func SnapshotSection(v replay.View, snapshot replay.MachineView) Section {
	summary, steps := narrate.SnapshotSteps(v, snapshot)
	return Section{Title: "files", Summary: summary, Notes: steps, IsPending: snapshot.Open()}
}
