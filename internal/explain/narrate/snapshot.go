package narrate

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Shipments says how far each large snapshot has got that is on its way, without periods. A node limits that to the one for it.
func Shipments(v replay.View, node string) (all []string) {
	for _, follower := range v.Nodes() {
		if node != "" && follower != node {
			continue
		}
		if s, ok := facts.ShipmentTo(v, v.NewestLeader(), follower); ok {
			all = append(all, shipmentWords(s))
		}
	}
	return all
}

func shipmentWords(s facts.SnapshotShipment) string {
	doing := s.To + " is receiving " + s.From + "'s snapshot"
	switch s.Step.Kind().Model() {
	case catalog.Replication:
		doing = s.From + " is reading its snapshot for " + s.To
	case catalog.Snapshot:
		doing = s.To + " is writing " + s.From + "'s snapshot to disk"
	case catalog.Restore:
		doing = s.To + " is restoring " + s.From + "'s snapshot"
	}
	return doing + ": " + s.Payload.String()
}

// SnapshotSteps returns the syncs and the rename that make a snapshot durable, with a sentence that stands above them. If there
// are no steps, the sentence says why. They have no events, but their order is fixed (file_snapshot.go, Create and Close).
func SnapshotSteps(v replay.View, snapshot replay.MachineView) (heading string, steps []string) {
	switch facts.SnapshotFilesOf(v, snapshot) {
	case facts.FilesUnknown:
		return "The events do not say which snapshot store this node uses.", nil
	case facts.FilesUnfinished:
		return "This snapshot was not completed.", nil
	case facts.FilesPending:
		heading = "Not durable yet. The file store's steps"
	case facts.FilesComplete:
		heading = "Raft's file store has saved it in these steps"
	}
	if !v.Timeline().WallClock() {
		heading += " (simulated syncs)"
	}

	return heading + ":", []string{
		"1. write and sync meta.json, in a new directory ID.tmp",
		"2. write and sync state.bin",
		"3. write and sync meta.json again, with size and checksum",
		"4. rename ID.tmp to ID, where a restart finds it",
		"5. sync the parent directory, except on Windows",
	}
}

// snapshotCost sums up SnapshotSteps in a sentence, or returns "".
func snapshotCost(v replay.View, snapshot replay.MachineView) string {
	switch facts.SnapshotFilesOf(v, snapshot) {
	case facts.FilesPending, facts.FilesComplete:
		return "A snapshot takes 4 syncs and a rename."
	}
	return ""
}
