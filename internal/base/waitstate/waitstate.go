// Package waitstate says in which states of package catalog an operation waits. A node passes through all others without a pause.
package waitstate

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Wait is how an operation waits in a state.
type Wait uint8

// The ways to wait.
const (
	None   Wait = iota // the node is working on it, or another operation waits in its place
	Always             // for the network, a disk, an FSM or a timer
	IfBusy             // for raft's main goroutine, which takes it at once if it is idle
)

// In returns how an operation of a kind waits in a state.
func In(kind *sm.Kind, state string) Wait {
	switch state {
	case catalog.Writing, catalog.Deleting, catalog.Applying, catalog.Backoff:
		return Always
	case catalog.Sent, catalog.Answered:
		if catalog.IsMessage(kind) { // a transfer leaves the waiting to its message
			return Always
		}
	case catalog.Received, catalog.Queued:
		if !catalog.IsCall(kind) { // a call leaves it to the call before it
			return IfBusy
		}
	}
	return None
}
