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
