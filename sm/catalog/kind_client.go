package catalog

import "raftscope/sm"

// The states of Exec.
const (
	ExecStart sm.State = iota
	ExecQueued
	ExecAwaitFSM
	ExecExecuted
	ExecProposed
	ExecDone
	ExecFailed
)

// Exec is a client's write on the leader.
var Exec = sm.MustBuild(sm.KindSpec{
	Name: "exec",
	Doc: "A client's write. The leader works out what the command changes (its write set), and asks raft to replicate that. " +
		"The exec ends when the client gets its answer. Whether its entry is committed may be decided later.",
	States: []sm.StateSpec{
		ExecStart: {
			Name: "start", Flags: sm.Initial, Next: []string{"queued", "await-fsm", "executed", "DONE", "FAILED"},
			UnreachedNext: map[string]string{"DONE": "Only the handler of an app answers without a write."},
			Doc:           "The node has the client's command. If the command reads nothing (set, del), the node runs it at once. How long that takes is simulated.",
		},
		ExecQueued: {
			Name: "queued", Next: []string{"await-fsm", "executed", "FAILED"},
			Doc: "A command that reads before it writes (incr, cas, append) waits for earlier commands, because it must see what they wrote.",
		},
		ExecAwaitFSM: {
			Name: "await-fsm", Next: []string{"executed", "FAILED"},
			Doc: "The command waits until the node has applied every earlier entry, so that it reads current data (Raft.Barrier, answered by runFSM).",
		},
		ExecExecuted: {
			Name: "executed", Next: []string{"proposed"},
			Doc: "The node has worked out what the command changes (its write set). That is not in any log yet. How long it took is simulated.",
		},
		ExecProposed: {
			Name: "proposed", Next: []string{"DONE", "FAILED"},
			Doc: "The node has asked raft to replicate the change, and the client waits for the answer (Raft.ApplyLog and its future).",
		},
		ExecDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "The client got ok, because the entry is committed and the leader has applied it (applySingle in runFSM).",
		},
		ExecFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "The client got an error, or its connection broke. If the node was not the leader (ErrNotLeader), nothing was stored. After other errors, the next leader may still commit the entry, if a node has it.",
		},
	},
})

// The states of Read.
const (
	ReadStart sm.State = iota
	ReadVerifying
	ReadAwaitFSM
	ReadDone
	ReadFailed
)

// Read is a client's read.
var Read = sm.MustBuild(sm.KindSpec{
	Name: "read",
	Doc: "A client's read. To make it linearizable, the node checks that it is still the leader (Raft.VerifyLeader) or appends a barrier to the log (Raft.Barrier). " +
		"A stale read does neither. The attribute path says which one it was.",
	States: []sm.StateSpec{
		ReadStart: {
			Name: "start", Flags: sm.Initial, Next: []string{"verifying", "DONE", "FAILED"},
			Doc: "The read has reached the node. A stale read immediately returns the node's own data, which may be old.",
		},
		ReadVerifying: {
			Name: "verifying", Next: []string{"DONE", "await-fsm", "FAILED"},
			Doc: "The node asks a majority whether it still leads: verifyLeader in leaderLoop sends heartbeats immediately and counts the answers. A single node is its own majority.",
		},
		ReadAwaitFSM: {
			Name: "await-fsm", Next: []string{"DONE", "FAILED"},
			Doc: "The read waits until all earlier entries are applied. It appends a barrier to the log (Raft.Barrier), and runFSM answers when it reaches that entry.",
		},
		ReadDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "The client got the value (attribute result).",
		},
		ReadFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "The client got an error: the node is not the leader, or lost its leadership during the read (ErrNotLeader, ErrLeadershipLost).",
		},
	},
})

// The states of Apply.
const (
	ApplyQueued sm.State = iota
	ApplyAppending
	ApplyReplicating
	ApplyCommitted
	ApplyDone
	ApplyFailed
)

// Apply is one call of Raft.ApplyLog or Raft.Barrier.
var Apply = sm.MustBuild(sm.KindSpec{
	Name: "apply",
	Doc: "A request to raft to replicate one entry and apply it. It is one call of Raft.ApplyLog or Raft.Barrier, and ends with the answer of its future. " +
		"Only the leader accepts it. Other nodes answer ErrNotLeader.",
	States: []sm.StateSpec{
		ApplyQueued: {
			Name: "queued", Flags: sm.Initial, Next: []string{"appending", "FAILED"},
			Doc: "The request waits until raft takes it (applyCh, leaderLoop). While the leader writes to its disk, requests pile up here. It then takes them as one batch.",
		},
		ApplyAppending: {
			Name: "appending", Next: []string{"replicating", "FAILED"},
			Doc: "The leader gave the entry its index and term, and is writing it to its own disk (dispatchLogs). hashicorp/raft stores before it sends.",
		},
		ApplyReplicating: {
			Name: "replicating", Next: []string{"committed", "FAILED"},
			Doc: "The leader has the entry on disk, and sends it to the other nodes (replicateTo, pipelineSend). Its own copy counts toward the majority (commitment.match).",
		},
		ApplyCommitted: {
			Name: "committed", Next: []string{"DONE", "FAILED"},
			UnreachedNext: map[string]string{"FAILED": "only if raft shuts down between commit and apply, and then a node's clients lose their connections first"},
			Doc:           "A majority has the entry on disk, so it can no longer be lost (commitment.recalculate). The leader passes it to its FSM (processLogs).",
		},
		ApplyDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "The leader has applied the entry, and raft reports success (applySingle in runFSM answers the future).",
		},
		ApplyFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "Raft reports an error (as the answer of the future). After ErrNotLeader or ErrEnqueueTimeout, the entry was never stored. After ErrLeadershipLost, an error of StoreLogs or a shutdown, it may still be committed.",
		},
	},
})
