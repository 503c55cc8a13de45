package calls

import "time"

// Record is a call with its time.
type Record struct {
	At   time.Duration // since the life began, on the server's monotonic clock
	Call Call
}

// Call is something that raft did. It is one of the structs in this file.
type Call interface{ put(*Encoder) }

// Op numbers the operations of a life, from 1. An operation begins with one record, and ends with a [Done] or an [Answer].
type Op uint64

// Store begins LogStore.StoreLogs.
type Store struct {
	Op      Op
	Entries []Entry // at least one
}

// Delete begins LogStore.DeleteRange.
type Delete struct {
	Op          Op
	First, Last uint64
	Cause       Cause // Conflict, Installed or Taken
}

// Set begins StableStore.Set or SetUint64.
type Set struct {
	Op        Op
	Key       string
	Number    uint64 // the value of SetUint64
	Value     string // the value of Set, if it is raft's vote: the candidate's address
	Size      int    // of the value of Set, in bytes; zero for SetUint64
	Heartbeat Op     // the heartbeat that raft handles on this goroutine, or zero
}

// Vote says that raft read its last vote from the stable store.
type Vote struct {
	Address string // of the candidate
}

// Apply begins FSM.Apply, ApplyBatch or StoreConfiguration. [Applied] ends it. There is only one at a time.
type Apply struct {
	// Entries are as the state machine gets them, but without proposals and members. There is at least one. If the term is zero, only
	// the index is known: StoreConfiguration gets no more, and releases up to 0.7.0 record no more.
	Entries []Entry
}

// Return is what the state machine has returned for a command of the [Apply] in progress. Only tests record it.
type Return struct {
	Index uint64
	Text  string // empty for nil
	Hash  uint32 // like that of an Entry; zero if the file is stripped
}

// Applied ends an [Apply].
type Applied struct{}

// Capture begins FSM.Snapshot. Raft applies nothing until it is done. A [Snapshot] follows, unless raft gives up.
type Capture struct {
	Op    Op
	Cause Cause // Threshold or Asked
}

// Snapshot begins SnapshotStore.Create. It is done when the snapshot is closed or canceled.
type Snapshot struct {
	Op            Op
	Position      Position
	Configuration Configuration
	Cause         Cause // Threshold, Asked, Installed or Backup
}

// Restore begins FSM.Restore.
type Restore struct {
	Op            Op
	Position      Position // zero if unknown
	Configuration Configuration
	Size          int64 // in bytes
}

// Propose begins a call of Raft.Apply, if the application reports it. It is done when the application has the result.
type Propose struct {
	Op    Op
	Size  int    // of the command, in bytes
	Label string // see Entry.Label
}

// Done ends a Store, Delete, Set, Capture, Snapshot, Restore or Propose.
type Done struct {
	Op   Op
	Size int64  // of a snapshot, in bytes
	Err  string // empty if it succeeded
}

// Send says that raft gave a request to its transport. An [Answer] ends it.
type Send struct {
	Op        Op
	To        ServerID
	Request   Request
	Pipelined bool
}

// Receive says that the transport has a request for raft. An [Answer] ends it.
type Receive struct {
	Op      Op
	From    ServerID // the sender's address, if its raft is too old to send an ID
	Request Request
	Fast    bool // it goes to the heartbeat handler, which takes it at once; there is no Take
}

// Take says that raft's main goroutine took a request. Everything that this goroutine does until the Answer is for that request.
type Take struct{ Op Op }

// Answer ends a Send or a Receive.
type Answer struct {
	Op       Op
	Response Response
	Err      string // if there is no response
}

// Commit says that raft's commit index has risen. Raft does not report that, so it is read before every other record.
type Commit struct{ Index uint64 }

// Become says that raft's role has changed.
type Become struct{ Role Role }

// Follow says that raft knows another leader, or none.
type Follow struct{ Leader ServerID }

// Find says that raft read a configuration entry while it started.
type Find struct{ Configuration Configuration }

// Line is a line of raft's log.
type Line struct {
	Level   Level
	Message string
	Args    []Arg
}

// Mark is a remark of the application or of the recorder, such as why the flight recorder wrote a file.
type Mark struct{ Text string }

// Panic says that a call has panicked. The process usually ends soon after it. A life has at most one.
type Panic struct {
	Method      string // like "FSM.Apply", or "raft" for raft's own code
	First, Last uint64 // the entries of that call, or zero
	Text        string // only in a test
}

// Reject says that the state machine has returned an error for an entry of the [Apply] in progress. Only tests record it.
type Reject struct {
	Index uint64
	Err   string
}

// Refuse is a call of Raft.Apply on another server, which has shut down and closed its recording. Only tests record it.
type Refuse struct {
	Server ServerID
	Size   int // of the command, in bytes
}

// EndTest says that the server's test has returned. In files of 0.7.0, it can also begin the cleanup of a failed test.
type EndTest struct{}

// Fail is the first failure of a test that may have used the server. It can follow the shutdown.
type Fail struct {
	How       How
	Test      string // with its subtests
	Line      string // like "bank_test.go:41", or empty
	Message   string
	Delay     time.Duration // how long after its record it happened; zero while the server runs
	SincePass time.Duration // how long before it the previous test passed, or zero
}

// Clock names the monotonic clock of a life. Only tests record it, at the start.
type Clock struct {
	Name  string        // equal for the lives of one process, or of one bubble of testing/synctest
	Start time.Duration // of the life, on that clock
}
