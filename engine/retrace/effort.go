package retrace

import (
	"fmt"

	"raftscope/recorder/calls"
	"raftscope/replay/frames"
)

// A call of a few bytes can make a probe look at a whole log. Raft does that rarely, but a file can repeat such a call without end.
// So the effort is counted, in entries that are looked at.
const (
	// effortMin is allowed in any run. Each step, and each entry that is stored, allows effortPerItem more. Raft needs about 3.
	effortMin     = 1 << 22
	effortPerItem = 128
)

const (
	// storedMax is the most entries in one StoreLogs: a leader takes one write, and then a full batch (raft.go, leaderLoop).
	storedMax = 1 + entriesMax
	// trackedMax is the most entries that a life keeps. Package join ends a stretch long before, unless the file lies about its log.
	trackedMax = 1 << 20
)

// effort returns about how many entries the probe looks at for a call.
func (l *life) effort(call calls.Call) int {
	switch c := call.(type) {
	case calls.Store:
		return len(c.Entries)
	case calls.Apply:
		return len(c.Indexes)
	case calls.Send:
		return min(c.Request.Entries, entriesMax)
	case calls.Receive:
		if c.Request.RPC == calls.InstallSnapshot {
			return l.probe.Tracked()
		}
		return min(c.Request.Entries, entriesMax)
	case calls.Commit:
		return int(min(c.Index-min(c.Index, l.probe.Committed()), uint64(l.probe.Tracked())))
	case calls.Delete, calls.Snapshot, calls.Restore:
		return l.probe.Tracked()
	case calls.Become:
		return len(l.clients.inFlight)
	}
	return 0
}

// stores returns how many entries a call stores.
func stores(call calls.Call) int {
	c, _ := call.(calls.Store)
	return len(c.Entries)
}

// spend counts the effort for a call, before it is made. It fails if the run needs more than raft can cause.
func (l *life) spend(call calls.Call) (effort int, err error) {
	effort, n, node := l.effort(call), stores(call), l.stretch.Node
	l.run.effort += int64(effort - effortPerItem*(1+n))
	switch {
	case n > storedMax:
		err = fmt.Errorf("%w: %s stores %d entries at once, expected at most %d", frames.ErrTooLarge, node, n, storedMax)
	case l.probe.Tracked() > trackedMax:
		err = fmt.Errorf("%w: %s has stored far more entries than its batches say", frames.ErrTooLarge, node)
	case l.run.effort > effortMin:
		err = fmt.Errorf("%w: %s handles the same entries far more often than raft does", frames.ErrTooLarge, node)
	}
	return effort, err
}
