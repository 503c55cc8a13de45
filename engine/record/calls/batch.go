package calls

import "time"

// Batch is the records of one life over a short time, in the order in which they happened.
type Batch struct {
	Head
	Until   time.Duration // the end of that time: the server still ran
	Stop    Stop
	Records []Record
	Pauses  []Pause // in order; only if Server.NoticesPauses
}

// Pause is a time in which the server's process did not run. It begins at the last sign of life, so it can be a little too long.
type Pause struct{ From, To time.Duration }

// Stop says why the recorder stops after a batch, although raft continues.
type Stop uint8

// Why a recorder stops. Without a reason, the last batch of a life ends with a shutdown, a crash, or a copy of the file.
const (
	NoStop     Stop = iota
	StopOff         // it was switched off
	StopClosed      // it was closed
)

// Head says where a batch comes from, and what happened before it.
type Head struct {
	Server Server
	Life   Life
	Number uint64 // counts the batches of the life, from 1; if one is missing, its records are lost
	After  After

	At   time.Duration // when the batch begins, like Record.At
	Wall time.Time     // the server's wall clock at that moment; it can be wrong, and it can step

	Operations uint64 // how many the earlier batches of the life have
	Dropped    uint64 // how many operations the recorder has dropped so far, because its disk was slow or failed

	State State // when the batch begins
}

// Life is a random number for one call of raft.NewRaft. It is never zero.
type Life uint64

// After says what comes before a batch.
type After uint8

// What comes before a batch.
const (
	AfterBatch  After = iota // the batch with the number before, without a pause
	AfterStart               // nothing: raft is about to start
	AfterOff                 // a time in which the recorder was switched off
	AfterSample              // a time that sampling left out
)

// Server describes the server that a life belongs to.
type Server struct {
	ID      ServerID
	Address string
	Name    string // what the application calls it; may be empty
	Raft    string // the version of hashicorp/raft, like "v1.7.3"; empty if unknown

	HeartbeatTimeout, CommitTimeout time.Duration
	NoPreVote                       bool
	NoRestore                       bool // raft.Config.NoSnapshotRestoreOnStart
	InTest                          bool // "raftscope go test" has recorded it
	NoticesPauses                   bool // its recorder fills in Batch.Pauses; those up to 2.0.0 do not
}

// State is what a server knows at a moment. A Store or a Delete that is in progress counts as done.
type State struct {
	Role   Role
	Term   uint64
	Leader ServerID // empty if it knows none

	First    uint64   // index of the oldest entry in the log; zero if the log is empty
	Last     Entry    // the newest entry in the log; zero if the log is empty, or if it is unknown after a truncation
	End      uint64   // its index, which is always known
	Snapshot Position // the last entry in the newest snapshot; zero if there is none
	Commit   uint64
	Applied  uint64 // the last entry that the state machine has got

	Configuration Configuration // the newest
	Before        Configuration // the one before, as long as the newest is not committed; otherwise zero
}
