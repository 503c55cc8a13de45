package source

import (
	"context"
	"errors"

	"raftscope/replay"
	"raftscope/sm"
)

// Errors of a Target wrap these, unless the run cannot be repeated. All of them are one line for the user.
var (
	// ErrNoFrame: raftscope recorded the event outside of any call from raft, like a message that arrives.
	ErrNoFrame = errors.New("no line of raft")
	// ErrDown: the node does not run at that moment.
	ErrDown = errors.New("is down")
)

// Target looks into a run, and never changes it. Any goroutine may call it. A call can take
// some hundred milliseconds, but is fast if it repeats a question, or asks about a slightly later moment.
type Target interface {
	// Stack returns the stack on which an event was recorded. The event is a position in the view.
	Stack(ctx context.Context, in replay.View, event int) (Stack, error)
	// Node returns a node at the end of the view's last instant, when all of its goroutines are parked.
	Node(ctx context.Context, at replay.View, name string) (Node, error)
}

// Node is the inside of a running node.
type Node struct {
	Name       string
	Goroutines []Goroutine // in the order of their jobs, then of their peers
	Variables  []Variable  // the most useful first; none on the wall clock, where raft never stops

	LastContact sm.Time // the exact value of that variable; zero is never
}

// Variable is a field of raft.Raft, or of something that it points to.
type Variable struct {
	Name  string // raft's own, like currentTerm or replState[n2].nextIndex
	Value string // clean text on one line
}
