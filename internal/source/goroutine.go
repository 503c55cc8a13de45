package source

import (
	"time"

	"raftscope/sm"
)

// Goroutine is a parked goroutine with a frame in raft or in the app.
type Goroutine struct {
	Job   Job
	Peer  string // the node that it talks to, or ""
	Count int    // how many goroutines are alike in all other fields; at least 1
	Stack Stack  // never empty
	Wait  Wait
}

// Name returns the job and the peer, like "replicate n2".
func (g Goroutine) Name() string {
	if g.Peer == "" {
		return g.Job.String()
	}
	return g.Job.String() + " " + g.Peer
}

// Job says what a goroutine is for.
type Job int

// The jobs, in the order in which they are listed.
const (
	JobMain      Job = iota // Raft.run
	JobFSM                  // applies entries
	JobSnapshots            // takes snapshots
	JobReplicate            // sends entries to one follower
	JobPipeline             // reads that follower's answers
	JobHeartbeat            // sends it heartbeats
	JobVote                 // asks one peer for its vote
	JobTransfer             // hands the leadership over
	JobTransport            // handles a heartbeat, which bypasses the main goroutine
	JobCaller               // the application, in a call of raft's API
	JobMetrics              // measures the log of a leader
	JobOther
	JobApp // the user's code, outside of any call from raft
)

func (j Job) String() string {
	return [...]string{"main", "fsm", "snapshots", "replicate", "pipeline", "heartbeat", "vote", "transfer", "transport", "caller", "metrics", "other", "app"}[j]
}

// Wait is what keeps a goroutine parked.
type Wait struct {
	On       Resource
	Call     string        // the method of a store, transport or FSM that raft has called, or ""
	Channels []string      // raft's names of the channels that would wake it, except shutdownCh
	Timer    time.Duration // until its first timer fires; zero without one
	Machine  sm.ID         // the operation that it waits for, or zero
	Words    string        // all of this in short, like "disk: delete 4", "n1's answer" or "idle, timer in 412 ms"
}

// Resource is a kind of thing that a goroutine can wait for.
type Resource int

// The resources.
const (
	Work      Resource = iota // nothing: it is idle
	Disk                      // a call of a store
	Answer                    // a peer's response
	Network                   // the microseconds until its request has left
	FSM                       // a call of the state machine
	Timer                     // only time, as in a backoff
	Receiver                  // it sends on a channel that is full, or that nobody reads
	Future                    // the result from another goroutine of raft
	Exit                      // the end of other goroutines
	Lock                      // a mutex
	Unpause                   // the end of a fault that has stopped it
	Processor                 // nothing: it runs. That is only seen on the wall clock
)
