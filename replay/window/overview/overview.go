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
	MarkError                      // a client got an error, or another operation failed
	MarkStepDown                   // a leader stepped down, which fails the writes that it has in flight
	MarkFailure                    // a node crashed, or a rule was broken
	marksEnd
)

// markOf returns the mark of a notable event, or 0, and the node that it is about. A broken invariant is about none.
func markOf(t *replay.Timeline, i int) (mark Mark, node string) {
	e := t.Event(i)
	if e.Type == sm.Violation || len(t.BrokenAt(i)) > 0 {
		return MarkFailure, ""
	}
	if e.Type == sm.Log {
		return MarkFailure, e.Node
	}
	m := t.Machine(e.Machine)
	if m == nil || e.Type == sm.Attributed {
		return 0, ""
	}

	kind := m.Kind()
	hasFailed := kind.Is(e.State, sm.Failure)
	switch {
	case kind.Ordinary() == catalog.Truncate && !hasFailed:
		return MarkTruncation, m.Node()
	case kind.Model() == catalog.AppendFollower:
		return 0, "" // rejections are part of how raft works
	case stepsDown(kind, e):
		return MarkStepDown, m.Node()
	case hasFailed && isLife(kind):
		return MarkFailure, m.Node()
	case hasFailed: // a step-down fails all that its leader has begun, and that must not hide it
		return MarkError, m.Node()
	}
	return 0, ""
}

// isLife reports whether the machines of a kind are the lives of nodes.
func isLife(kind *replay.Kind) bool {
	return kind.Model() == catalog.Node || kind.Model() == catalog.LoggedServer
}

// stepsDown reports whether an event ends a leadership, but not the node's life.
func stepsDown(kind *replay.Kind, e sm.Event) bool {
	wasLeader := kind.Model() == catalog.Node && e.Type == sm.Moved && kind.StateName(e.From) == catalog.Leader
	return wasLeader && !kind.Is(e.State, sm.Final)
}
