package clip

// This file lists what may stay of errors and log lines. Only add what cannot contain a key or a value. So a hole needs enough words
// around it that no error of an app fits by chance.

// valueKind says what the value of an argument in raft's log is.
type valueKind uint8

const (
	unknownValue valueKind = iota
	plainValue
	errorValue
	sizeValue // of a snapshot
)

var logKeys = func() map[string]valueKind {
	all := map[string]valueKind{
		"backoff time": plainValue, "error": errorValue, "command": errorValue,
		"bytes": sizeValue, "size": sizeValue, "size-in-bytes": sizeValue, "read-bytes": sizeValue,
	}
	for key := range SetOf(`address candidate current-term fallback follower from id index last-candidate-index last-candidate-term
		last-index last-leader-addr last-leader-id last-term leader leader-address leader-id local-address name needed next node ours path
		peer percent-complete previous-index refused remote remote-address request-term server-addr server-id servers tally target term
		time to version votesNeeded`) {
		all[key] = plainValue
	}
	return all
}()

// causes are errors of the system and of stores. They also stay at the end of an unknown error.
var causes = ListOf(`
	input/output error | no space left on device | read-only file system | disk quota exceeded | too many open files | permission denied
	no such file or directory | cannot allocate memory | log not found | EOF | unexpected EOF | i/o timeout | broken pipe
	connection refused | connection reset by peer | connection timed out | no route to host | network is unreachable | no such host
	use of closed network connection | context canceled | context deadline exceeded`)

// phrases are the parts of errors, reasons and log lines, between their colons.
var phrases = ListOf(ownPhrases + networkPhrases + raftErrors + raftLines)

const ownPhrases = `
	ok | an error | panic | fatal error | node is down | connection lost | the node went down | raft has shut down without an answer
	connection refused: nobody listens at {name} | connection refused: {name} is down | connection closed
	connection reset: {name} has restarted | connection reset: {name} went down
	rpc timeout | rpc timeout after {time} | read snapshot for {name} | superseded | store failed | the disk is closed
	the append before it failed | the truncate before it failed | the compact before it failed | it was not written to the end
	the vote is on disk, but the election timed out meanwhile
	read entry {n} | apply entry {n} | apply entry {n}/{n} | start from entry {n} | store the current term | restore a user's snapshot
	raft would panic here | raft does not start | the app fails | Shutdown during the restore of a user's snapshot
	it is no voter any more, so raft has shut it down (ShutdownOnRemove)

	its recording ends here | sampling left out what follows | what follows is damaged, or in another file
	the process ended without a shutdown, and its last moments are not recorded
	raftscope forgets the older entries of a long log to save memory, and continues at once
	the recorder dropped what follows, because its disk was slow or failed
	the recorder was closed while raft was running | the recorder was switched off | it panicked

	previous entry missing | previous term differs | a later line has its ID, so it continues under that name
	it starts again, and the trace does not show that it stopped | its trace ends here, and the others continue

	it may fail for a while, although there is no fault and a single server answers
	the answer depends on more than the state, see App.Answer | another goroutine has written for the call
	the answer depends on more than the state | the handler answers from its own memory, and a single server starts anew for each request
	the request takes several entries | the handler fails on a single server | a backup or a recovery has replaced the data
	too many entries were applied during the call | too many answers waited for their checks | the run is too long
`

const networkPhrases = `
	dial tcp | dial tcp {name} | read tcp {name} | write tcp {name} | connect | read | write
	msgpack decode error [pos {n}] | msgpack encode error
`

// raftErrors and raftLines are those of hashicorp/raft v1.7.3 that have no data in them. A test compares the lines with its source.
const raftErrors = `
	node is the leader | node is not the leader | node is not a voter | leadership lost while committing log | raft is already shutdown
	snapshot restored while committing log | timed out enqueuing operation | nothing new to snapshot | replication failed
	leadership transfer in progress | leadership transfer timeout | cannot transfer leadership to itself | cannot find peer
	cannot find replication state for {name} | failed to make TimeoutNow RPC to {name} | configuration changed since {n} (latest is {n})
	cannot take snapshot now, wait until the configuration entry at {n} has been applied (have applied {n})
	cannot restore snapshot now, wait until the configuration entry at {n} has been applied (have applied {n})
	need at least one voter in configuration: {rest} | found duplicate address in configuration: {name}
	found duplicate ID in configuration: {name}
	append pipeline closed | transport shutdown | pipeline replication not supported | unexpected command | short read | CRC mismatch
	failed to start snapshot | failed to create snapshot | failed to persist snapshot | failed to write snapshot | failed to close snapshot
	failed to open snapshot {snapshot} | failed to restore snapshot {snapshot} | failed to load any existing snapshots
	no snapshots found | no snapshot available | log compaction failed | unable to store logs within log store, err
	failed to load current term | failed to save current term | failed to find last log | failed to get first log index
	failed to get last log at index {n} | failed to get log at index {n}
	AddVoter | AddNonvoter | DemoteVoter | RemoveServer | Promote
`

const raftLines = `
	aborting pipeline replication | accepted connection | added peer, starting replication | appendEntries rejected, sending older logs
	asking for pre-vote | asking for vote | calculated votes needed | clearing log suffix | compacting logs | copied to local snapshot
	could not get configuration for stats | CRC checksum failed | creating new snapshot | duplicate requestVote for same term
	duplicate requestVote from | Election timeout reached, restarting election | election won | entering candidate state
	entering follower state | entering leader state | expected heartbeat, got | failed syncing parent directory
	failed to accept connection | failed to append entry | failed to append to logs | failed to appendEntries to
	failed to clear log suffix | failed to commit logs | failed to compact logs | failed to contact
	failed to contact quorum of nodes, stepping down | failed to copy snapshot | failed to create snapshot to install
	failed to create state file | failed to decode incoming command | failed to delete temporary snapshot directory
	failed to finalize snapshot | failed to flush response | failed to get last log index | failed to get last vote candidate
	failed to get last vote term | failed to get log | failed to get log entry | failed to get meta data to open snapshot
	failed to get previous log | failed to get snapshots | failed to heartbeat to | failed to install snapshot
	failed to list snapshots | failed to make requestVote RPC | failed to make snapshot directly | failed to move snapshot into place
	failed to open snapshot | failed to open snapshot parent directory | failed to open state file | failed to persist vote
	failed to pipeline appendEntries | failed to read metadata | failed to read state file | failed to reap snapshot
	failed to receive whole snapshot | failed to remove old logs | failed to reset logs | failed to restore snapshot
	failed to scan snapshot directory | failed to send snapshot to | failed to start pipeline replication to | failed to take snapshot
	failed to write metadata | found newer term, falling back to follower | found temporary snapshot | got unexpected command
	heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election
	heartbeat timeout reached, starting election | ignoring installSnapshot request with older term than current term
	initial configuration | Installed remote snapshot | installing snapshot on | installSnapshot rejected to
	lost leadership because received a requestVote with a newer term | lost leadership during transfer (expected)
	new leader elected, stepping down | newer term discovered, fallback to follower | no known peers, aborting election
	no logs to truncate | not part of stable configuration, aborting election | opening snapshot
	peer has newer term, stopping replication | pipelining replication | pre-vote campaign failed, waiting for election timeout
	pre-vote denied | pre-vote granted | pre-vote is disabled because it is not supported by the Transport | pre-vote received
	pre-vote successful, starting election | pre-voting for self | previous log term mis-match | reaping snapshot
	received a requestPreVote with a newer term, grant the pre-vote | rejecting pre-vote request since node is not a voter
	rejecting pre-vote request since node is not in configuration | rejecting pre-vote request since our last index is greater
	rejecting pre-vote request since our last term is greater | rejecting pre-vote request since we have a leader
	rejecting vote request since node is not a voter | rejecting vote request since node is not in configuration
	rejecting vote request since our last index is greater | rejecting vote request since our last term is greater
	rejecting vote request since we have a leader | removed ourself, shutting down | removed ourself, transitioning to follower
	removed peer, stopping replication | removing all old logs from log store | restored from snapshot | restored user snapshot
	skipping application of old log | snapshot complete up to | snapshot network transfer progress | snapshot restore progress
	snapshot version not supported | starting leadership transfer | starting restore from snapshot | starting snapshot up to
	state file seek failed | stream layer is closed | target does not support pre-vote RPC, treating as granted
	unable to get address for server, using fallback address | updating configuration | updating peer | vote granted | voting for self
`
