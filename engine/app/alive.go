package app

import (
	"context"
	"runtime/pprof"
	"time"
)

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
