package catalog

import "raftscope/sm"

// The states of AppendFollower.
const (
	AppendFollowerReceived sm.State = iota
	AppendFollowerProcessing
	AppendFollowerTruncating
	AppendFollowerAppending
	AppendFollowerDone
	AppendFollowerRejected
	AppendFollowerFailed
)

// AppendFollower is an AppendEntries request, seen from its receiver.
var AppendFollower = sm.MustBuild(sm.KindSpec{
	Name: "append-follower",
	Doc: "The handling of one AppendEntries request by the node that received it (appendEntries): check the previous entry, remove conflicting ones, store new ones, update the commit index, answer. " +
		"The attribute new-entries counts the new ones.",
	States: []sm.StateSpec{
		AppendFollowerReceived: {
			Name: "received", Flags: sm.Initial, Next: []string{"processing", "FAILED"},
			Doc: "The request has arrived, and waits until the node is free. Raft handles one request at a time (on its main goroutine), and that includes waiting for the disk.",
		},
		AppendFollowerProcessing: {
			Name: "processing", Next: []string{"truncating", "appending", "DONE", "REJECTED", "FAILED"},
			Doc: "The node checks the leader's term, and whether its own log has the entry before the new ones (appendEntries).",
		},
		AppendFollowerTruncating: {
			Name: "truncating", Next: []string{"appending", "REJECTED", "FAILED"},
			Doc: "An entry of this node has the same index as a new one, but another term. The node deletes its log from there on (DeleteRange). The truncate shows the progress.",
		},
		AppendFollowerAppending: {
			Name: "appending", Next: []string{"DONE", "REJECTED", "FAILED"},
			Doc: "The node is storing the new entries, all with one write to its disk (StoreLogs).",
		},
		AppendFollowerDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "The node answered yes: its log equals the leader's up to the last entry sent, and all of that is on its disk.",
		},
		AppendFollowerRejected: {
			Name: "REJECTED", Flags: sm.Final | sm.Failure,
			Doc: "The node refused. The attribute reason says why: the request is of an older term, the previous entry is missing or of another term, or the disk failed. Raft itself rarely gives a reason.",
		},
		AppendFollowerFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure, Unreached: noShutdown,
			Doc: "The request was answered with an error or not at all, because the node was stopped or its connection was cut.",
		},
	},
})

// The states of Vote.
const (
	VoteReceived sm.State = iota
	VoteProcessing
	VoteDone
	VoteRejected
	VoteFailed
)

// Vote is a RequestVote or RequestPreVote request, seen from its receiver.
var Vote = sm.MustBuild(sm.KindSpec{
	Name: "vote",
	Doc:  "The handling of one RequestVote or RequestPreVote request by the node that received it (requestVote, requestPreVote). It decides whether the sender may become leader.",
	States: []sm.StateSpec{
		VoteReceived: {
			Name: "received", Flags: sm.Initial, Next: []string{"processing", "FAILED"},
			Doc: "The request has arrived, and waits until the node is free. Raft handles one request at a time (on its main goroutine).",
		},
		VoteProcessing: {
			Name: "processing", Next: []string{"DONE", "REJECTED", "FAILED"},
			Doc: "The node compares the candidate's term and log with its own (requestVote, requestPreVote). It writes a vote to disk before it answers (setCurrentTerm, persistVote). A pre-vote writes nothing.",
		},
		VoteDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "The node said yes. After a real vote, it votes for nobody else in this term. A pre-vote promises nothing.",
		},
		VoteRejected: {
			Name: "REJECTED", Flags: sm.Final | sm.Failure,
			Doc: "The vote was denied: the node knows a leader, has voted already, has a newer log or a newer term, or could not write its vote. Or the candidate is no voter in its configuration.",
		},
		VoteFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure, Unreached: noShutdown,
			Doc: "The request was answered with an error or not at all, because the node was stopped or its connection was cut.",
		},
	},
})

// noShutdown is why no scenario lets a request fail at its receiver.
const noShutdown = "only a real transport that shuts down, or a request of another protocol version, fails like this"
