package overview

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Cell is a column of the overview.
type Cell struct {
	Leader string // the leader with the highest term at the end of the column, or ""
	Term   uint64 // the term of Leader
	Mark   Mark   // the most important thing that happened
}

// Mark is a thing to mark on the overview. Higher ones are more important.
type Mark uint8

// The marks. The zero value means that there is nothing to mark.
const (
	MarkFault      Mark = 1 + iota // a user injected a fault
	MarkSlow                       // a write took much longer than usual; only in a long run
	MarkTruncation                 // a node truncated its log
	MarkError                      // a client got an error
	MarkStepDown                   // a leader stepped down, which fails the writes that it has in flight
	MarkFailure                    // a node crashed, or a rule was broken
	marksEnd
)

// markOf returns the mark of a notable event, or 0.
func markOf(t *replay.Timeline, i int) Mark {
	e := t.Event(i)
	if e.Type == sm.Violation || e.Type == sm.Log || len(t.BrokenAt(i)) > 0 {
		return MarkFailure
	}
	m := t.Machine(e.Machine)
	if m == nil || e.Type == sm.Attributed {
		return 0
	}
	switch kind := m.Kind(); {
	case kind.Ordinary() == catalog.Truncate:
		if !m.Kind().Is(e.State, sm.Failure) {
			return MarkTruncation
		}
	case kind.Model() == catalog.AppendFollower:
		return 0 // rejections are part of how raft works
	case stepsDown(kind, e):
		return MarkStepDown
	case catalog.IsCall(kind.Model()) && kind.Is(e.State, sm.Failure):
		return MarkError
	}
	if m.Kind().Is(e.State, sm.Failure) {
		return MarkFailure
	}
	return 0
}

// stepsDown reports whether an event ends a leadership, but not the node's life.
func stepsDown(kind *replay.Kind, e sm.Event) bool {
	wasLeader := kind.Model() == catalog.Node && e.Type == sm.Moved && kind.StateName(e.From) == catalog.Leader
	return wasLeader && !kind.Is(e.State, sm.Final)
}
