// Package join makes one history from the recordings of several servers, see package recorder/calls. It puts their clocks on one
// axis, and finds the two ends of each message. It reads the files as streams, so they can be larger than memory.
package join

import (
	"context"
	"iter"
	"time"

	"raftscope/recorder/calls"
)

// Run is the joined recordings. Open returns it.
type Run interface {
	// Start returns the date and time of time 0.
	Start() time.Time
	// Servers returns all servers that the recordings mention, sorted by name.
	Servers() []Server
	// Node returns the name in the run for a server's ID or address. It is a valid name, see package nodename.
	Node(calls.ServerID) string
	// Steps returns all steps. After an error, there are no more.
	Steps(context.Context) iter.Seq2[Step, error]
}
