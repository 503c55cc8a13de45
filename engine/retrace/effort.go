package retrace

import (
	"fmt"

	"raftscope/recorder/calls"
	"raftscope/replay/frames"
	"raftscope/replay/join"
)

// A call of a few bytes can make a probe look at a whole log. Raft does that rarely, but a file can repeat such a call without end.
// So the effort is counted, in entries that are looked at.
const (
	// effortMin is allowed in any run. Each step, and each entry that is stored, allows effortPerItem more. Raft needs about 3.
	effortMin     = 1 << 22
	effortPerItem = 128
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
		return min(c.Request.Entries, entriesMax)
	case calls.Delete:
		return l.probe.Tracked()
	case calls.Become, calls.Snapshot:
		return len(l.clients.inFlight)
	}
	return 0
}

// spend counts the effort for a step. It fails if the run needs more than raft can cause.
func (r *run) spend(step join.Step, effort int) error {
	items := 1
	if c, ok := step.Call.(calls.Store); ok {
		items += len(c.Entries)
	}
	if r.effort += int64(effort - effortPerItem*items); r.effort > effortMin {
		return fmt.Errorf("%w: %s handles the same entries far more often than raft does", frames.ErrTooLarge, step.Stretch.Node)
	}
	return nil
}
