package facts

import (
	"time"

	"raftscope/internal/base/bounds"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// NodeTimeouts are a node's HeartbeatTimeout, ElectionTimeout and LeaderLeaseTimeout.
type NodeTimeouts struct{ Heartbeat, Election, Lease sm.Time }

// TimeoutsOf returns the timeouts of a node, after the commands reload and timeouts. They are zero if the run does not record them.
func TimeoutsOf(v replay.View, node string) NodeTimeouts {
	c, ok := v.Settings(node)
	life := v.Newest(catalog.Node, node)
	if !ok || !life.Known() {
		return NodeTimeouts{}
	}
	// Raft only reads the lease when it starts, and it must not exceed the HeartbeatTimeout.
	first, _ := v.Timeline().At(life.BornEvent()).Settings(node)
	lease := min(sm.Time(c.LeaderLeaseTimeout), scaled(first.HeartbeatTimeout, life.AtBirth()))
	return NodeTimeouts{scaled(c.HeartbeatTimeout, life), scaled(c.ElectionTimeout, life), lease}
}

// ShortenedLease returns the LeaderLeaseTimeout with which a node would start now. ok is false if that is the cluster's own.
func ShortenedLease(v replay.View, node string) (lease sm.Time, ok bool) {
	factor := 1.0 // a node that is down has no life that shows it
	for _, f := range v.Injected().On(faultlist.Timeouts, faultlist.Target{Node: node}) {
		factor = f.Command.(grammar.Timeouts).Factor
	}
	c, _ := v.Settings(node)
	lease = scaledBy(c.HeartbeatTimeout, factor)
	return lease, lease < sm.Time(c.LeaderLeaseTimeout)
}

func scaled(timeout time.Duration, life replay.MachineView) sm.Time {
	return scaledBy(timeout, float64(catalog.ParseFactor(life.Text(catalog.AttrTimeouts))))
}

func scaledBy(timeout time.Duration, factor float64) sm.Time {
	return max(sm.Time(float64(timeout)*factor), sm.Time(bounds.TimeoutMin))
}

// HeartbeatInterval returns the shortest time between two heartbeats of a leader, or 0 if that is not known.
func HeartbeatInterval(v replay.View, leader string) sm.Time {
	r := v.Newest(catalog.Replication, leader)
	if leader == "" || !r.Known() {
		return 0
	}
	if now := TimeoutsOf(v, leader).Heartbeat; now != TimeoutsOf(ViewBefore(v, r), leader).Heartbeat {
		return now / 10 // the attribute is from before a reload
	}
	return sm.Time(r.Number(catalog.AttrHeartbeatEvery))
}
