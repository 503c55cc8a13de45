package serverlog

// messageWording is a message as raft's source has it.
//
// Since raft 1.1.2, a message is constant and its values follow as key=value. Before, the values were part
// of a sentence. There, {key} stands for the value that later versions log under that key.
type messageWording struct {
	kind    Kind
	reason  Reason
	preVote bool
	texts   []string
	meaning string // of a message without a Kind of its own
}

func says(kind Kind, reason Reason, texts ...string) messageWording {
	return messageWording{kind: kind, reason: reason, texts: texts}
}

func preVoteSays(kind Kind, reason Reason, texts ...string) messageWording {
	return messageWording{kind: kind, reason: reason, preVote: true, texts: texts}
}

// means is the wording of warnings and errors that no rule needs. They are quoted with their meaning.
func means(meaning string, texts ...string) messageWording {
	return messageWording{kind: Other, texts: texts, meaning: meaning}
}

// bare are the beginnings of messages that are logged without a level.
var bare = []string{"node recovered successfully"}

// wordings are the messages that raftscope knows. The first that matches counts.
var wordings = []messageWording{
	says(Started, "", "initial configuration", "Initial configuration (index={index}): {servers}"),
	says(Recovered, "",
		"deleted peers.json file after successful recovery", // Consul and Nomad
		"raft recovery deleted peers.json",                  // Vault
		"node recovered successfully using {path}"),         // rqlite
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
	says(SnapshotArriving, "", "snapshot network transfer progress"),
	says(Restoring, "", "starting restore from snapshot", "snapshot restore progress", "copied to local snapshot", "Copied {bytes} bytes to local snapshot"),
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

	means("A leader sent an entry that is not in this server's log, as after a compaction. The server rejected the request.", "failed to get log entry"),
	means("If a follower needs that entry, a leader sends a snapshot instead. If the server needs it itself, raft panics.", "failed to get log"),
	means("The follower could not use a configuration in the leader's entries, so it rejected them.", "failed to append entry"),
	means("Raft was asked to apply entries that it had already applied, and ignored them.", "skipping application of old log"),
	means("Raft was shutting down when the application asked for its statistics.", "could not get configuration for stats"),
	means("Without pre-votes, a server that was cut off can unseat the leader when it returns.", "pre-vote is disabled because it is not supported by the Transport"),
	means("That server runs an older raft. Elections still work.", "target does not support pre-vote RPC, treating as granted"),
	means("The transport passed on a request that raft does not know. The servers may run different versions.", "got unexpected command", "expected heartbeat, got"),
	means("The follower did not confirm the snapshot. Its log may say why.", "installSnapshot rejected to", "failed to install snapshot"),

	means("The application does not know that server, so raft calls the address in its configuration.", "unable to get address for server, using fallback address"),
	means("While that lasts, other servers cannot connect to it.", "failed to accept connection"),
	means("A connection to its raft port ended. It may have broken, or the caller may not speak raft's protocol.", "failed to decode incoming command"),
	means("It could not send an answer. The caller may have given up, or the connection may have broken.", "failed to flush response"),

	means("A snapshot is being written, or a crash has left it unfinished. Raft ignores it, but it takes up space.", "found temporary snapshot"),
	means("Raft ignores that snapshot. If it is the only one and the log was compacted, the server cannot restart.",
		"failed to read metadata", "snapshot version not supported"),
	means("Raft takes the snapshot as failed, and does not compact its log.", "failed to make snapshot directly", "failed to write metadata",
		"failed to create state file", "failed to move snapshot into place", "failed to open snapshot parent directory", "failed syncing parent directory"),
	means("The server cannot read its snapshots, so it can neither restore nor send one.", "failed to get snapshots", "failed to scan snapshot directory",
		"failed to get meta data to open snapshot", "failed to open state file", "failed to read state file", "state file seek failed"),
	means("The old files stay, and can fill the disk.", "failed to reap snapshot", "failed to delete temporary snapshot directory"),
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
