package facts

import (
	"raftscope/replay/rules"
	"raftscope/sm"
)

// HeldStall is a leader that commits nothing because the user holds its disk. It counts as a violation, since raft never replaces
// such a leader. Every other hold, and every freeze, suspends the liveness rules or exempts its node.
type HeldStall struct {
	Leader string
	Disk   sm.ID  // the held operation
	Seq    uint64 // the last event before it was found
}

// HeldStallOf returns the stall that a violation reports, if it is one.
func HeldStallOf(b rules.Violation) (_ HeldStall, ok bool) {
	namesDisk := b.Rule == rules.WriteCommits && len(b.Machines) == 2 // after the write that waits
	if !namesDisk || len(b.Nodes) == 0 {
		return HeldStall{}, false
	}
	return HeldStall{Leader: b.Nodes[0], Disk: b.Machines[1], Seq: b.Seq}, true
}

// IsHeldStall reports whether HeldStallOf finds one.
func IsHeldStall(b rules.Violation) bool {
	_, ok := HeldStallOf(b)
	return ok
}
