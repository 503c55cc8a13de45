package knownbugs

import "raftscope/internal/source"

// site says how to find a Culprit in a finding's scenario.
type site struct {
	node  string
	event string // a filter. The node's last such event up to the damage gives the moment
	jobs  []source.Job
	peer  string
	says  string // begins with the name of the function at fault
}

var sites = map[string]site{
	wrongCommit.Name: {
		node: "n3", event: "kind:entry state:committed", jobs: []source.Job{source.JobMain},
		says: "appendEntries commits up to the end of its own log, past the last entry of the request.",
	},
	emptyCommit.Name: {
		node: "n1", event: "kind:entry state:committed", jobs: []source.Job{source.JobMain},
		says: "appendEntries commits up to the end of its own log, although the request has no entries.",
	},
	staleEntries.Name: {
		node: "n5", event: `text:"Installed remote snapshot"`,
		says: "installSnapshot only compacts the log. That keeps conflicting entries below the snapshot.",
	},
	borrowedTerm.Name: {
		node: "n3", event: "kind:append type:born",
		says: "dispatchLogs gives the entry the current term, which a heartbeat has just raised.",
	},
	fallingTerm.Name: {
		node: "n3", event: "kind:meta type:born text:CurrentTerm",
		says: "setCurrentTerm stores any term, even while another goroutine stores a higher one.",
	},
	tornVote.Name: {
		node: "n1", event: "kind:meta type:born text:LastVoteTerm",
		says: "persistVote stores the term and the candidate in two writes. n1 crashes between them.",
	},
	phantomConfiguration.Name: {
		node: "n3", event: `text:"failed to commit logs"`,
		says: "appendConfigurationEntry adopts the configuration, although dispatchLogs could not store it.",
	},
	failedInstall.Name: {
		node: "n1", event: `type:log text:"failed to restore snapshot"`,
		says: "installSnapshot reports the error, and raft continues as if the data were unchanged.",
	},
	lostRestore.Name: {
		node: "n2", event: "kind:snapshot move:start>writing",
		says: "restoreUserSnapshot makes the backup durable before any other node has it.",
	},
	snapshotRace.Name: {
		node: "n1", event: `text:"snapshot complete up to"`,
		says: "takeSnapshot records its snapshot as the newest, although a newer one was installed meanwhile.",
	},
	lateSnapshot.Name: {
		node: "n1", event: `text:"Installed remote snapshot"`,
		says: "installSnapshot takes the index of the snapshot, although n1 has applied more than that.",
	},
	leaderOverwrites.Name: {
		node: "n1", event: "kind:append type:fail",
		says: "dispatchLogs assumes that a failed StoreLogs has stored nothing.",
	},
	leftoverEntries.Name: {
		node: "n3", event: "kind:truncate type:born",
		says: "appendEntries only deletes up to the last index that raft remembers. The store has more.",
	},
	emptiedLog.Name: {
		node: "n1", event: `text:"removing all old logs"`,
		says: "installSnapshot empties the log, even the entries after the snapshot.",
	},
	stuckFollower.Name: {
		node: "n3", event: `text:"failed to append to logs"`,
		says: "appendEntries returns, and still remembers the last entry from before the truncation.",
	},
	snapshotLoop.Name: {
		node: "n3", event: `text:"Installed remote snapshot"`,
		says: "installSnapshot only compacts the log. That keeps conflicting entries after the snapshot.",
	},
	stuckInstall.Name: {
		node: "n1", event: `text:"failed to get previous log"`,
		says: "appendEntries looks for the previous entry in the log, but only the snapshot has it.",
	},
	trailingZero.Name: {
		node: "n3", event: `text:"failed to get previous log: previous-index=4"`,
		says: "appendEntries looks for the previous entry in the log, but only the snapshot has it.",
	},
	stuckReplication.Name: {
		node: "n1", jobs: []source.Job{source.JobReplicate, source.JobHeartbeat}, peer: "n3",
		says: "pipelineDecode has returned at a refusal. Nobody reads the answers, so pipelineSend waits forever.",
	},
	stuckTransfer.Name: {
		node: "n1", jobs: []source.Job{source.JobTransfer},
		says: "leadershipTransfer sends on a full channel without watching stopCh, so the transfer never ends.",
	},
	hungDisk.Name: {
		node: "n3", jobs: []source.Job{source.JobMain, source.JobHeartbeat, source.JobCaller},
		says: "dispatchLogs waits for the disk without a timeout, while the heartbeats continue.",
	},
	lateAnswer.Name: {
		node: "n3", event: "kind:read state:verifying", jobs: []source.Job{source.JobHeartbeat, source.JobCaller},
		says: "heartbeat counts its answer for every waiting VerifyLeader, even one that began after the request.",
	},
	nonvoterRead.Name: {
		node: "n3", event: "kind:read state:verifying", jobs: []source.Job{source.JobHeartbeat, source.JobCaller}, peer: "n4",
		says: "verifyLeader has asked every follower to confirm, even n4, which has no vote.",
	},
	unknownCandidate.Name: {
		node: "n3", event: `text:"rejecting pre-vote request since node is not in"`,
		says: "requestPreVote refuses a candidate that n3's outdated configuration lacks.",
	},
	stuckRemoval.Name: {
		node: "n1", event: `text:"not triggering a leader election"`,
		says: "runFollower only campaigns with a vote in the latest configuration, even if that is not committed.",
	},
	rememberedLeader.Name: {
		node: "n2", event: `text:"rejecting pre-vote request since we have a leader"`,
		says: "requestPreVote trusts the leader that n2 remembers, although n2 is a candidate itself.",
	},
	longLease.Name: {
		node: "n1", event: "kind:append-rpc type:attr text:pipelined", jobs: []source.Job{source.JobPipeline},
		says: "pipelineDecode counts each result as contact with the follower, even a timeout.",
	},
}
