package narrate

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file says in which states of package catalog an operation waits. A node passes through all others without a pause.

// stateWait is how an operation waits in a state.
type stateWait uint8

// The ways to wait.
const (
	waitsNever  stateWait = iota // the node is working on it, or another operation waits in its place
	waitsAlways                  // for the network, a disk, an FSM or a timer
	waitsIfBusy                  // for raft's main goroutine, which takes it at once if it is idle
)

// waitIn returns how an operation of a kind waits in a state.
func waitIn(kind *sm.Kind, state string) stateWait {
	switch state {
	case catalog.Writing, catalog.Deleting, catalog.Applying, catalog.Backoff:
		return waitsAlways
	case catalog.Sent, catalog.Answered:
		if catalog.IsMessage(kind) { // a transfer leaves the waiting to its message
			return waitsAlways
		}
	case catalog.Received, catalog.Queued:
		if !catalog.IsCall(kind) { // a call leaves it to the call before it
			return waitsIfBusy
		}
	}
	return waitsNever
}
