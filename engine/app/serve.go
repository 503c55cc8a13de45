package app

import (
	"bytes"

	"github.com/hashicorp/raft"
)

// Node is what App.Serve gets. Package sim describes its fields.
type Node struct {
	Name, Dir string
	FSM       raft.FSM
	Raft      *raft.Raft
	NotifyCh  <-chan bool
	Forward   func(to raft.ServerID, request []byte) (answer any, err error)
}

// Handler answers a client.
type Handler = func(request []byte) (answer any, err error)

// IsStale reports whether a request may read an old state. Users can type requests that make App.Stale panic.
func (a *App) IsStale(request []byte) (stale bool) {
	if a.Stale != nil {
		_ = Guard("App.Stale", func() { stale = a.Stale(bytes.Clone(request)) }, nil)
	}
	return stale
}

// StateOf returns all fields of a state machine, including those that belong to its node.
func (a *App) StateOf(fsm raft.FSM) (State, error) {
	return (&stateReader{app: a, walker: walkerOf(a)}).StateOf(fsm)
}
