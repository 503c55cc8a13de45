package facts

import (
	"time"

	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Timeouts are a node's HeartbeatTimeout, ElectionTimeout and LeaderLeaseTimeout.
type Timeouts struct{ Heartbeat, Election, Lease sm.Time }

// TimeoutsOf returns the timeouts of a node, as the command timeouts has scaled them. They are zero if the run does not record them.
func TimeoutsOf(v replay.View, node string) Timeouts {
	c, ok := recorded.Cluster(v.Timeline())
	life := v.Newest(catalog.Node, node)
	if !ok || !life.Known() {
		return Timeouts{}
	}
	// Raft only reads the lease when it starts, and it must not exceed the HeartbeatTimeout.
	lease := min(sm.Time(c.LeaderLeaseTimeout), scaled(c.HeartbeatTimeout, life.AtBirth()))
	return Timeouts{scaled(c.HeartbeatTimeout, life), scaled(c.ElectionTimeout, life), lease}
}

func scaled(timeout time.Duration, life replay.MachineView) sm.Time {
	const least = 5e6 // that raft accepts
	return max(sm.Time(float64(timeout)*float64(catalog.ParseFactor(life.Text(catalog.AttrTimeouts)))), least)
}
