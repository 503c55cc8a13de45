package app

import (
	"bytes"
	"context"
	"runtime/pprof"
	"time"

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

// Limits for the code that calls raft. A search must wait long enough for them.
const (
	// Grace is how long that code may fail, wait or run on without a reason.
	Grace = 30 * time.Second
	// Noticed is after how long a hang or a leak has been reported.
	Noticed = Grace * 5 / 3
	// LeaksMin is how many calls must leave a goroutine behind. Fewer may be workers, such as one for each key.
	LeaksMin = 20
)

// Suspect is the attribute unchecked of a failed call that breaks serves-again if it keeps failing like that.
const Suspect = "it may fail for a while, although there is no fault and a single server answers"

// ActorKey is the pprof label that says for whom a goroutine of App.Serve works: a call's number, or one of the following.
const (
	ActorKey    = "actor"
	ActorNode   = "node"
	actorSingle = "single" // a single server, which lives for one request
)

var singleLabels = pprof.WithLabels(context.Background(), pprof.Labels(ActorKey, actorSingle))

// OnSingleServer marks the calling goroutine, and all that it starts from now on.
func OnSingleServer() { pprof.SetGoroutineLabels(singleLabels) }
