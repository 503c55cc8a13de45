package join

import (
	"fmt"

	"raftscope/engine/record/calls"
	"raftscope/replay/frames"
)

// A call of a few bytes can make a probe look at a whole log. Raft does that rarely, but a file can repeat such a call without end.
// So the effort is counted, in entries that are looked at.
const (
	// effortMin is allowed in any run. Each step, and each entry that is stored, allows effortPerItem more. Raft needs about 3.
	effortMin     = 1 << 22
	effortPerItem = 128
)

// trackedMax is the most entries that a life keeps. Package join ends a stretch long before, unless the file lies about its log.
const trackedMax = 1 << 20

// effort returns about how many entries the probe looks at for a call, apart from those that it counts itself.
func (l *retracedLife) effort(call calls.Call) int {
	switch c := call.(type) {
	case calls.Store:
		return len(c.Entries)
	case calls.Apply:
		return len(c.Entries)
	case calls.Send:
		return min(c.Request.Entries, retracedEntriesMax)
	case calls.Receive:
		return min(c.Request.Entries, retracedEntriesMax)
	case calls.Delete:
		return l.probe.Tracked()
	case calls.Become:
		return len(l.clients.inFlight)
	}
	return 0
}

// storedCount returns how many entries a call stores.
func storedCount(call calls.Call) int {
	c, _ := call.(calls.Store)
	return len(c.Entries)
}

// spend makes the call of a step, and returns its effort. It fails if the run needs more than raft can cause.
func (l *retracedLife) spend(step Step) (effort int, err error) {
	n, node := storedCount(step.Call), l.stretch.Node
	if n > calls.EntriesMax {
		return 0, fmt.Errorf("%w: %s stores %d entries at once, expected at most %d", frames.ErrTooLarge, node, n, calls.EntriesMax)
	}
	effort = l.effort(step.Call)
	l.take(step)
	effort += l.probe.Scanned()
	switch l.run.effort += int64(effort - effortPerItem*(1+n)); {
	case l.probe.Tracked() > trackedMax:
		err = fmt.Errorf("%w: %s has stored far more entries than its batches say", frames.ErrTooLarge, node)
	case l.run.effort > effortMin:
		err = fmt.Errorf("%w: %s handles the same entries far more often than raft does", frames.ErrTooLarge, node)
	}
	return effort, err
}
