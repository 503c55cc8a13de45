package calls

// ServerID is raft's ID of a server.
type ServerID string

// Position names a log entry.
type Position struct{ Term, Index uint64 }

// Entry is a log entry without its data.
type Entry struct {
	Position
	Type     EntryType
	Size     int      // of its data, in bytes
	Label    string   // how the application describes a command; empty unless it asked for that, or runs in a test
	Proposal Op       // the Propose that it comes from, or zero
	Members  []Member // of a configuration entry
	Hash     uint32   // of its index and its data in a test; otherwise zero
}

// EntryType has the values of raft.LogType.
type EntryType uint8

// The types of entries. Raft before version 3 of its protocol has two more. They count as ConfigurationEntry.
const (
	CommandEntry       EntryType = 0
	NoopEntry          EntryType = 1
	BarrierEntry       EntryType = 4
	ConfigurationEntry EntryType = 5
)

// Configuration is the members of a cluster, with the index of the entry that set them.
type Configuration struct {
	Index   uint64
	Members []Member
}

// Member is a server in a configuration.
type Member struct {
	ID       ServerID
	Address  string
	Suffrage uint8 // a raft.ServerSuffrage: 0 is a voter
}

// Role has the values of raft.RaftState.
type Role uint8

// The roles.
const (
	Follower Role = iota
	Candidate
	Leader
	Shutdown
)

// Cause says why raft deletes entries or writes a snapshot.
type Cause uint8

// The causes.
const (
	Unknown   Cause = iota
	Conflict        // a leader has other entries (raft.go, appendEntries)
	Installed       // a leader has sent a snapshot (raft.go, installSnapshot)
	Taken           // the server has taken a snapshot, or restored a backup (snapshot.go, compactLogs)
	Threshold       // there are enough new entries for a snapshot (snapshot.go, shouldSnapshot)
	Asked           // the application has called Raft.Snapshot
	Backup          // the application has called Raft.Restore
)

// RPC is the type of a request.
type RPC uint8

// The types of requests.
const (
	AppendEntries RPC = iota
	RequestVote
	RequestPreVote
	InstallSnapshot
	TimeoutNow
)

// Request is what both the sender and the receiver know about a request. So it is equal in both recordings.
type Request struct {
	RPC  RPC
	Term uint64
	// Position is the previous entry of an AppendEntries, the last entry of a candidate, or the last entry in a snapshot.
	Position Position
	Entries  int    // AppendEntries: how many
	Commit   uint64 // AppendEntries: the leader's commit index
	Size     int64  // InstallSnapshot: in bytes
	Transfer bool   // RequestVote: a leader asked for this election
}

// IsHeartbeat reports whether r is an AppendEntries from raft's heartbeat goroutine (net_transport.go, handleCommand).
func (r Request) IsHeartbeat() bool { return r == Request{Term: r.Term} && r.Term != 0 }

// Response is raft's response to a request.
type Response struct {
	Term      uint64
	Success   bool   // or granted; always true for a TimeoutNow
	LastIndex uint64 // AppendEntries: the end of the receiver's log
	NoBackoff bool   // AppendEntries: the leader may retry at once
}

// Level has the values of hclog.Level: 1 is trace, and 5 is error.
type Level uint8

// Arg is an argument of a line, as text.
type Arg struct {
	Key, Value string
	Server     bool // the value is the ID or the address of a server
}

// How says how a test has failed.
type How uint8

// The ways to fail.
const (
	Reported How = iota // by a call like t.Errorf
	Panicked
	TimedOut
	Noticed // afterward
	// Unwinding is a panic that the test may still recover. It only counts if Panicked follows in that life, with the same line.
	Unwinding
)
