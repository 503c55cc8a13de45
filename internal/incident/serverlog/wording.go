package serverlog

// wording is a message as raft's source has it.
//
// Since raft 1.1.2, a message is constant and its values follow as key=value. Before, the values were part
// of a sentence. There, {key} stands for the value that later versions log under that key.
type wording struct {
	kind    Kind
	reason  Reason
	preVote bool
	texts   []string
}

func says(kind Kind, reason Reason, texts ...string) wording {
	return wording{kind: kind, reason: reason, texts: texts}
}

func preVoteSays(kind Kind, reason Reason, texts ...string) wording {
	return wording{kind: kind, reason: reason, preVote: true, texts: texts}
}

// bare are the beginnings of messages that are logged without a level.
var bare = []string{"panic: ", "node recovered successfully"}

// wordings are the messages that have a Kind. The first that matches counts.
var wordings = []wording{
	says(Started, "", "initial configuration", "Initial configuration (index={index}): {servers}"),
	says(Recovered, "",
		"deleted peers.json file after successful recovery", // Consul and Nomad
		"raft recovery deleted peers.json",                  // Vault
		"node recovered successfully using {path}"),         // rqlite
	says(Panicked, "", "panic: failed to save current term: {error}", "panic: log not found{rest}"),
	says(BecameFollower, "", "entering follower state",
		`Node at {self} [{state}] entering Follower state (Leader: "{leader}")`, "Node at {self} [{state}] entering Follower state"),
	says(BecameCandidate, "", "entering candidate state",
		"Node at {self} [{state}] entering Candidate state in term {term}", "Node at {self} [{state}] entering Candidate state"),
	says(BecameLeader, "", "entering leader state", "Node at {self} [{state}] entering Leader state"),
	says(SteppedDown, NoQuorum, "failed to contact quorum of nodes, stepping down", "Failed to contact quorum of nodes, stepping down"),
	says(SteppedDown, NewerTerm, "new leader elected, stepping down", "New leader elected, stepping down"),
	says(SteppedDown, Removed, "removed ourself, transitioning to follower", "Removed ourself, transitioning to follower"),
	says(SteppedDown, Shutdown, "removed ourself, shutting down", "Removed ourself, shutting down"),
	says(Transferring, "", "starting leadership transfer"),

	says(HeartbeatTimeout, "", "heartbeat timeout reached, starting election",
		`Heartbeat timeout from "{leader}" reached, starting election`, "Heartbeat timeout reached, starting election"),
	says(CannotCampaign, NoPeers, "no known peers, aborting election", "EnableSingleNode disabled, and no known peers. Aborting election."),
	says(CannotCampaign, NotVoter, "not part of stable configuration, aborting election",
		"heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election"),
	says(ElectionTimeout, "", "Election timeout reached, restarting election"),
	says(VotedForSelf, "", "voting for self"),
	preVoteSays(VotedForSelf, "", "pre-voting for self"),
	says(AskedForVote, "", "asking for vote"),
	preVoteSays(AskedForVote, "", "asking for pre-vote"),
	says(VotesNeeded, "", "calculated votes needed", "votes", "Votes needed: {needed}"),
	says(GotVote, "", "vote granted", "Vote granted from {from} in term {term}. Tally: {tally}",
		"Vote granted from {from}. Tally: {tally}", "Vote granted. Tally: {tally}"),
	preVoteSays(GotVote, "", "pre-vote granted"),
	preVoteSays(SawNewerTerm, "", "pre-vote denied: found newer term, falling back to follower"),
	preVoteSays(DeniedVote, "", "pre-vote denied"),
	says(Won, "", "election won", "Election won. Tally: {tally}"),
	preVoteSays(Won, "", "pre-vote successful, starting election"),
	preVoteSays(Lost, "", "pre-vote campaign failed, waiting for election timeout"),
	says(SawNewerTerm, "", "newer term discovered, fallback to follower", "Newer term discovered, fallback to follower"),
	says(AskedInNewerTerm, "", "lost leadership because received a requestVote with a newer term",
		"lost leadership because received a requestvote with newer term"),
	preVoteSays(AskedInNewerTerm, "", "received a requestPreVote with a newer term, grant the pre-vote"),
	says(DuplicateVote, "", "duplicate requestVote for same term", "duplicate requestVote from",
		"Duplicate RequestVote for same term: {term}", "Duplicate RequestVote from candidate: {candidate}"),
	says(RefusedVote, HasLeader, "rejecting vote request since we have a leader",
		"Rejecting vote request from {from} since we have a leader: {leader}", "Rejecting vote from {from} since we have a leader: {leader}"),
	says(RefusedVote, NotMember, "rejecting vote request since node is not in configuration"),
	says(RefusedVote, NotVoter, "rejecting vote request since node is not a voter"),
	says(RefusedVote, OlderTerm, "rejecting vote request since our last term is greater",
		"Rejecting vote request from {from} since our last term is greater ({terms})",
		"Rejecting vote from {from} since our last term is greater ({terms})", "Rejecting vote since our last term is greater"),
	says(RefusedVote, ShorterLog, "rejecting vote request since our last index is greater",
		"Rejecting vote request from {from} since our last index is greater ({last-index}, {last-candidate-index})",
		"Rejecting vote from {from} since our last index is greater ({last-index}, {last-candidate-index})", "Rejecting vote since our last index is greater"),
	preVoteSays(RefusedVote, HasLeader, "rejecting pre-vote request since we have a leader"),
	preVoteSays(RefusedVote, NotMember, "rejecting pre-vote request since node is not in configuration"),
	preVoteSays(RefusedVote, NotVoter, "rejecting pre-vote request since node is not a voter"),
	preVoteSays(RefusedVote, OlderTerm, "rejecting pre-vote request since our last term is greater"),
	preVoteSays(RefusedVote, ShorterLog, "rejecting pre-vote request since our last index is greater"),

	says(AddedPeer, "", "added peer, starting replication", "Added peer {peer}, starting replication"),
	says(RemovedPeer, "", "removed peer, stopping replication", "Removed peer {peer}, stopping replication after {last-index}"),
	says(Reconfigured, "", "updating configuration", "Updating configuration with {command} ({server-id}, {server-addr}) to {servers}"),
	says(Pipelining, "", "pipelining replication", "pipelining replication to peer {peer}"),
	says(PipelineEnded, "", "aborting pipeline replication", "aborting pipeline replication to peer {peer}"),
	says(NoContact, "", "failed to contact", "Failed to contact {server-id} in {time}"),
	says(RequestFailed, Heartbeat, "failed to heartbeat to", "Failed to heartbeat to {peer}: {error}"),
	says(RequestFailed, Append, "failed to appendEntries to", "failed to pipeline appendEntries", "failed to start pipeline replication to",
		"Failed to AppendEntries to {peer}: {error}", "Failed to pipeline AppendEntries to {peer}: {error}",
		"Failed to start pipeline replication to {peer}: {error}"),
	says(RequestFailed, Vote, "failed to make requestVote RPC", "Failed to make RequestVote RPC to {target}: {error}"),
	says(RequestFailed, Snapshot, "failed to send snapshot to", "Failed to send snapshot to {peer}: {error}"),
	says(PeerNewerTerm, "", "peer has newer term, stopping replication", "peer {peer} has newer term, stopping replication"),
	says(AppendRejected, "", "appendEntries rejected, sending older logs", "AppendEntries to {peer} rejected, sending older logs (next: {next})"),
	says(LogMismatch, "", "failed to get previous log", "previous log term mis-match",
		"Failed to get previous log: {previous-index} {error} (last: {last-index})", "Previous log term mis-match: ours: {ours} remote: {remote}"),
	says(Truncated, "", "clearing log suffix", "Clearing log suffix from {from} to {to}"),

	says(SnapshotStarted, "", "starting snapshot up to", "Starting snapshot up to {index}"),
	says(SnapshotTaken, "", "snapshot complete up to", "Snapshot to {index} complete"),
	says(Compacted, "", "compacting logs", "Compacting logs from {from} to {to}"),
	says(SendingSnapshot, "", "installing snapshot on"),
	says(InstalledSnapshot, "", "Installed remote snapshot"),
	says(Restored, "", "restored from snapshot", "Restored from snapshot {id}"),
	says(UserRestored, "", "restored user snapshot", "Restored user snapshot (index {index})"),
	says(SnapshotFailed, "", "failed to take snapshot", "failed to restore snapshot", "failed to copy snapshot", "failed to receive whole snapshot",
		"Failed to take snapshot: {error}", "Failed to restore snapshot{id}: {error}", "Failed to copy snapshot: {error}",
		"Failed to receive whole snapshot: {received}"),
	// "failed to get log" is missing here: a leader logs it whenever a follower needs a snapshot.
	says(DiskFailed, "", "failed to commit logs", "failed to append to logs", "failed to clear log suffix", "failed to persist vote",
		"failed to get last vote term", "failed to get last vote candidate", "failed to get last log index", "failed to get log entry",
		"failed to compact logs", "failed to reset logs", "failed to remove old logs", "failed to list snapshots", "failed to open snapshot",
		"failed to create snapshot to install", "failed to finalize snapshot", "CRC checksum failed",
		"Failed to commit logs: {error}", "Failed to append to logs: {error}", "Failed to clear log suffix: {error}",
		"Failed to persist vote{space}: {error}", "Failed to get last {what}: {error}", "Failed to get log entry {index}: {error}",
		"Failed to compact logs: {error}", "Failed to list snapshots: {error}", "Failed to open snapshot {id}: {error}",
		"Failed to create snapshot to install: {error}", "Failed to finalize snapshot: {error}", "CRC checksum failed ({sums})"),
}

// onlyRaftSays reports whether the messages of a kind are raft's under any logger. Other programs
// can well say "failed to open snapshot".
func onlyRaftSays(k Kind) bool {
	switch k {
	case Started, Recovered, Panicked, BecameFollower, BecameCandidate, BecameLeader, SteppedDown, HeartbeatTimeout, ElectionTimeout,
		CannotCampaign, RefusedVote, AddedPeer, Pipelining, PipelineEnded, RequestFailed, PeerNewerTerm, AppendRejected:
		return true
	}
	return false
}
