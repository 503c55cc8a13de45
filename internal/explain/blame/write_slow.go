package blame

import (
	"cmp"

	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
)

// IsSlow reports whether a write needs a reason for its time. usual is how long it takes if nothing interferes.
// The oracle of the matrix asks for a reason by the same rule.
func IsSlow(took, usual sm.Time) bool { return took-usual > usual/8 }

// smallDelays returns the faults that together have made a write slow, even if each has only cost a minor part of its time.
func smallDelays(v replay.View, write replay.MachineView, path []latency.PathStretch) Causes {
	b := faultCostsOf(v, write, path)
	if !IsSlow(b.total, b.total-b.lost) {
		return nil
	}
	return b.above(b.lost / minorPart)
}

// faultCosts is what faults have cost a write on its critical path.
type faultCosts struct {
	total sm.Time         // of the path
	lost  sm.Time         // in the waits and delays that faults explain. Several can explain the same time
	costs map[int]sm.Time // by fault

	sent, replicating sm.Time // when the leader could first send the entry, and how long it then waited for a majority
}

func faultCostsOf(v replay.View, write replay.MachineView, path []latency.PathStretch) faultCosts {
	b := faultCosts{costs: map[int]sm.Time{}}
	for _, s := range path {
		if s.Cause.Resource == latency.OnKey || s.Cause.Resource == latency.OnTurn { // those writes were slow for the same reason
			continue
		}

		b.total += s.Took
		if s.Stage > latency.LeaderDisk && s.Stage < latency.ToCommit {
			b.sent = cmp.Or(b.sent, s.From)
			b.replicating += s.Took
		}

		var most sm.Time
		for _, h := range hitsIn(v, write.Node(), s) {
			for _, position := range h.by {
				b.costs[position] += h.cost
				most = max(most, h.cost)
			}
		}
		if !s.Own || s.Faulted() { // bytes on a thin link are the write's own work
			b.lost += most
		}
	}
	return b
}

// above returns the faults that have cost more than some time.
func (b faultCosts) above(limit sm.Time) (all Causes) {
	for position, cost := range b.costs {
		if cost > limit {
			all = append(all, position)
		}
	}
	return Join(all)
}
