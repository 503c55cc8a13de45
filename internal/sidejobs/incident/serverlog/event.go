package serverlog

import "time"

// Event is a line of raft's log or about a failure of its process, or several that say the same. Each Kind lists the fields that it sets.
// A field is zero if the line does not have it, as in older versions of raft.
type Event struct {
	At    time.Time `json:"at"`
	Until time.Time `json:"until"` // of the last repeat; At if there is none
	Count int       `json:"count"` // lines, at least 1

	// The finders read these all the time, so they share their cache lines with the times and the kind.
	order  int  // among all events, also those that were thinned out
	kept   bool // a finder needs it as it is
	bounds bool // a series begins or ends here, so no count may reach past it
	told   bool // a finding covers it
	traits lineTrait
	marks  lineMark
	reach  uint32 // how many seconds after At its repeats and those of all earlier events end
	gist   string // of Err; see rootErrorOf

	Server string `json:"server"`
	Kind   Kind   `json:"kind"`
	Role   Role   `json:"role,omitempty"` // of Server after this line, as far as its lines tell

	Peer    string        `json:"peer,omitempty"`    // the name of the other server
	Address string        `json:"address,omitempty"` // of Peer, as this line has it
	Leader  string        `json:"leader,omitempty"`  // the name of the leader that Server knows
	PreVote bool          `json:"pre_vote,omitempty"`
	Reason  Reason        `json:"reason,omitempty"`
	Term    uint64        `json:"term,omitempty"`
	Index   uint64        `json:"index,omitempty"`
	Last    uint64        `json:"last,omitempty"` // a second index
	Tally   int           `json:"tally,omitempty"`
	Silence time.Duration `json:"silence_ns,omitempty"`
	Err     string        `json:"error,omitempty"`
	Members []Member      `json:"members,omitempty"`
	Percent float64       `json:"percent,omitempty"`
	Crash   *Crash        `json:"crash,omitempty"`

	Line Line `json:"line"` // one of its lines: the first in the file

	// Thinned is set if it counts similar lines of a long log, between which others were written. Its numbers are those of the first.
	Thinned bool `json:"thinned,omitempty"`

	moves *addressChange // see showsMove
	words string         // see wordsOf
}

// Crash is what the lines tell about the end of a process, besides its error.
type Crash struct {
	Program  string `json:"program,omitempty"`
	Function string `json:"function,omitempty"` // the innermost call on the stack, outside Go's runtime
	Caller   string `json:"caller,omitempty"`   // raft's innermost call, if Function is not raft's

	host    string // that the message names
	untimed bool   // the line has the time of the one before it
	unnamed bool   // the line has the server of the one before it, and the file has several
}

// Line is a line of a file.
type Line struct {
	File   string `json:"file"`
	Number int    `json:"number"` // from 1
	Level  string `json:"level"`  // TRACE, DEBUG, INFO, WARN or ERROR; empty if the line has none
	Text   string `json:"text"`   // raft's message and its values, without time, host and logger
}

// Member is a server in a configuration.
type Member struct {
	Name     string `json:"name"`
	ID       string `json:"id"`
	Address  string `json:"address"`
	Nonvoter bool   `json:"non_voter,omitempty"`
}

// Role is raft's state of a server. It is empty if it is unknown.
type Role string

// The roles.
const (
	Follower  Role = "follower"
	Candidate Role = "candidate"
	Leader    Role = "leader"
	Stopped   Role = "stopped"
)

// Kind says what a line means.
type Kind string

// Lines about the life and the role of a server.
const (
	Started         Kind = "started"          // "initial configuration": Members, and the Index of their entry
	Recovered       Kind = "recovered"        // the application recovers from peers.json
	BecameFollower  Kind = "became-follower"  // Leader
	BecameCandidate Kind = "became-candidate" // Term is the one it wants. With pre-votes, it is not in that term yet.
	BecameLeader    Kind = "became-leader"    // Term, from the lines before
	SteppedDown     Kind = "stepped-down"     // a leader gives up. Reason: NoQuorum, NewerTerm, Removed, Shutdown
	Transferring    Kind = "transferring"     // a leader starts to transfer its leadership: Peer, if one was named
)

// Lines that others than raft write. All have Err, if they say why.
const (
	Panicked       Kind = "panicked"        // Crash
	Died           Kind = "died"            // Crash. Reason: OutOfMemory, Fatal, Exited
	StartFailed    Kind = "start-failed"    // Crash. Reason: Exited, if a supervisor says it
	AppError       Kind = "app-error"       // the application complains about raft, or about its host. Crash, if the host does.
	NeighborFailed Kind = "neighbor-failed" // any of these, but of another program on the host: Crash
)

// Lines in which the application tells of its own life. message_lifecycle.go has their wordings.
const (
	Launched     Kind = "launched"      // the process starts. Reason: AwaitsUnseal
	Advertised   Kind = "advertised"    // it gives its address or its ID. Reason: HasEntries
	ShuttingDown Kind = "shutting-down" // it was asked to stop, and raft still runs
	ShutDown     Kind = "shut-down"     // raft stops in order
	Sealing      Kind = "sealing"       // Vault begins to seal, also in a shutdown
	Sealed       Kind = "sealed"        // raft has stopped for that
	Unsealed     Kind = "unsealed"
	LoadedBackup Kind = "loaded-backup" // it has replaced its data with a command, not with raft's Restore
)

// Lines in which the application tells who leads. They stand in for raft's INFO lines. message_lifecycle.go has their wordings.
const (
	NowLeads      Kind = "now-leads"
	NoLongerLeads Kind = "no-longer-leads"
	NowFollows    Kind = "now-follows"     // Leader
	KnowsNoLeader Kind = "knows-no-leader" // in any role
	HandsOver     Kind = "hands-over"      // it asks raft to transfer the leadership
	TakesOver     Kind = "takes-over"      // the leader asks it to campaign
)

// Lines about elections. PreVote is set on those about pre-votes.
const (
	HeartbeatTimeout Kind = "heartbeat-timeout" // a follower starts an election: Leader is the one it had
	CannotCampaign   Kind = "cannot-campaign"   // a follower times out and stays one. Reason: NoPeers, NotVoter
	ElectionTimeout  Kind = "election-timeout"  // a candidate starts over
	VotedForSelf     Kind = "voted-for-self"    // Term
	AskedForVote     Kind = "asked-for-vote"    // Peer, Term
	VotesNeeded      Kind = "votes-needed"      // Tally is the quorum; Term
	GotVote          Kind = "got-vote"          // Peer, which can be Server; Term, Tally
	DeniedVote       Kind = "denied-vote"       // Peer said no to a pre-vote, or the request failed: Term, Tally
	Won              Kind = "won"               // the election, or the pre-vote: Term, Tally
	Lost             Kind = "lost"              // the pre-vote: Term, Tally
	SawNewerTerm     Kind = "saw-newer-term"    // a candidate learns of a newer Term from an answer
	AskedInNewerTerm Kind = "asked-newer-term"  // a request for a vote has a newer term. Raft logs it in any role.
	DuplicateVote    Kind = "duplicate-vote"    // it has voted in Term already. Or Peer, which has its vote, asks again.
	// RefusedVote: Server refuses Peer. Reason: HasLeader (with Leader), NotMember, NotVoter, OlderTerm, ShorterLog.
	RefusedVote Kind = "refused-vote"
)

// Lines about replication.
const (
	AddedPeer      Kind = "added-peer"      // a leader starts to replicate to Peer
	RemovedPeer    Kind = "removed-peer"    // Peer, Index
	Reconfigured   Kind = "reconfigured"    // Peer, the new Members. Reason: AddVoter, AddNonvoter, Demote, Removed
	Pipelining     Kind = "pipelining"      // Peer has accepted entries
	PipelineEnded  Kind = "pipeline-ended"  // Peer
	NoContact      Kind = "no-contact"      // Peer has not answered a leader for Silence
	RequestFailed  Kind = "request-failed"  // Peer, Err. Reason: Heartbeat, Append, Vote (with Term), Snapshot
	PeerNewerTerm  Kind = "peer-newer-term" // Peer answers with a newer term. This can be logged long after a step-down.
	AppendRejected Kind = "append-rejected" // Peer's log does not match: Index is the next one to try
	LogMismatch    Kind = "log-mismatch"    // a follower lacks entry Index and has Last. Or the terms differ: Term is the leader's.
	Truncated      Kind = "truncated"       // a follower deletes Index to Last
)

// Lines about snapshots, and the rest.
const (
	SnapshotStarted   Kind = "snapshot-started"   // Index
	SnapshotTaken     Kind = "snapshot-taken"     // Index
	Compacted         Kind = "compacted"          // Index to Last
	SendingSnapshot   Kind = "sending-snapshot"   // Peer; Term and Index from the snapshot's ID
	SnapshotArriving  Kind = "snapshot-arriving"  // from the leader: Percent
	Restoring         Kind = "restoring"          // its state machine reads a snapshot: Percent
	InstalledSnapshot Kind = "installed-snapshot" // from the leader
	Restored          Kind = "restored"           // from its own snapshot, at the start: Term, Index
	UserRestored      Kind = "user-restored"      // from a snapshot that a user gave it: Index
	SnapshotFailed    Kind = "snapshot-failed"    // Err. The cause can be the network, the state machine or the disk.
	DiskFailed        Kind = "disk-failed"        // the log store, the stable store or the snapshot store: Err
	Other             Kind = "other"              // any other line of raft's logger: Err
)

// Reason tells lines of one Kind apart.
type Reason string

// The reasons. Each Kind lists those that it has.
const (
	NoQuorum    Reason = "no-quorum"  // the lease expired
	NewerTerm   Reason = "newer-term" // "new leader elected": a check of the leadership failed
	Removed     Reason = "removed"
	Shutdown    Reason = "shutdown" // it was removed, and shuts down
	NoPeers     Reason = "no-peers" // it has no configuration
	NotVoter    Reason = "not-voter"
	NotMember   Reason = "not-member"
	HasLeader   Reason = "has-leader"
	OlderTerm   Reason = "older-term"  // the candidate's last entry has an older term
	ShorterLog  Reason = "shorter-log" // the candidate's log ends at Index, the voter's at Last
	AddVoter    Reason = "add-voter"
	AddNonvoter Reason = "add-nonvoter"
	Demote      Reason = "demote"
	Heartbeat   Reason = "heartbeat"
	Append      Reason = "append"
	Vote        Reason = "vote" // raft logs failed requests for pre-votes with the same words
	Snapshot    Reason = "snapshot"
	OutOfMemory Reason = "out-of-memory"
	Fatal       Reason = "fatal"  // the process says why it ends
	Exited      Reason = "exited" // a supervisor only says that it has ended

	AwaitsUnseal Reason = "awaits-unseal" // raft only starts when the server is unsealed
	HasEntries   Reason = "has-entries"   // it has applied an entry of its log
)
