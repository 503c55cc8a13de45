package join

import (
	"time"

	"raftscope/engine/record/calls"
	"raftscope/sm"
)

// Step is one thing that happened on one server.
//
// Steps come in an order that could have happened: times never fall, the steps of a server keep their order, a Receive comes after
// its Send, and the receiver's Answer comes before the sender's. Texts from the files are cleaned with human.Clean.
type Step struct {
	At      sm.Time // since the run began, on the clock of the run
	Stretch *Stretch
	Phase   Phase

	Call   calls.Call // if Phase is Calls
	Sender Sender     // if Call is a Receive whose Send is known
}

// Phase says where a step is in its stretch.
type Phase uint8

// A stretch begins, has calls, and ends. The next stretch of a server begins after that.
const (
	Begins Phase = iota
	Calls
	Ends
	Pauses  // the server's process is paused
	Resumes // it runs again
	Waits   // Steps follows the files, and has no more for now; there is no Stretch
)

// Sender is the Send that a Receive belongs to. That step came earlier. Its stretch or its operation may have ended.
type Sender struct {
	Stretch *Stretch
	Op      calls.Op
}

// Stretch is a part of a server's life that is recorded without a gap.
type Stretch struct {
	Node string     // the server's name in the run
	Head calls.Head // of its first batch

	Lost   uint64 // how many operations of the life are missing between the stretch before and this one
	Ending Ending // known when it ends
}

// Ending says why a stretch ends.
type Ending uint8

// The endings.
const (
	Unknown  Ending = iota // the files end here; the server may have run on
	ShutDown               // it has a Become with the role Shutdown; only clients' calls follow that
	Died                   // the life ended without a shutdown: a later life is recorded, or its address refused its peers
	Off                    // the recorder was switched off
	Sampled                // sampling left out what follows
	Dropped                // the recorder's disk was slow, or failed
	Missing                // what follows was written, but is damaged or in a file that is not here
	Long                   // its log has grown by 250,000 entries; the next stretch begins at once
	Closed                 // the recorder was closed while raft ran
	Silent                 // the files end here, and it no longer answered; it may be paused, cut off or dead
)

// Server is what the files say about one server.
type Server struct {
	Node    string // its name in the run
	ID      calls.ServerID
	Address string
	Files   []string // none if it only appears in the recordings of others

	// Its wall clock, compared with that of the server ClockOf. If ClockOf is empty, no messages tie it to another server, and its
	// times are those of its own wall clock.
	ClockOf string
	Ahead   time.Duration // when they first exchanged messages; it may be off by the margins of both
	Drift   float64       // how much faster it runs, in parts per million
	// Margin is how far its times may be off from those of the leader, in either direction. It holds from its first message to its
	// last, except around a pause of its machine.
	Margin time.Duration

	NoticesPauses bool // all of its files would have the steps Pauses and Resumes

	// These are complete after the last step.
	Received uint64 // requests with entries, snapshots or votes
	Unlinked uint64 // those of them whose Send is in no file
	Lost     uint64 // operations that are missing between its stretches
}
