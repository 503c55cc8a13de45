package catalog

import "raftscope/sm"

// The states of Append.
const (
	AppendStart sm.State = iota
	AppendPending
	AppendWriting
	AppendDone
	AppendFailed
)

// Append is one call of LogStore.StoreLogs.
var Append = sm.MustBuild(sm.KindSpec{
	Name: "append",
	Doc: "One write of new entries to a node's disk (LogStore.StoreLogs, called by dispatchLogs on the leader and by appendEntries elsewhere). " +
		"Until the write is done, the node takes no other request that needs raft's main goroutine.",
	States: []sm.StateSpec{
		AppendStart: {
			Name: "start", Flags: sm.Initial, Next: []string{"pending"},
			Doc: "Raft has asked the disk to store the entries (StoreLogs).",
		},
		AppendPending: {
			Name: "pending", Next: []string{"writing", "FAILED"},
			Doc: "The write waits in the disk's queue (simulated) until earlier operations are done.",
		},
		AppendWriting: {
			Name: "writing", Next: []string{"DONE", "FAILED"},
			Doc: "The disk is writing. How long it takes is simulated. At the end, the store really writes, and the attribute real says how long that took.",
		},
		AppendDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "The entries are on disk, and survive a crash of this node (StoreLogs returned without an error).",
		},
		AppendFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "The disk reported an error (from StoreLogs). A leader passes it on to the clients and steps down. A follower rejects the request.",
		},
	},
})

// The states of Truncate.
const (
	TruncateStart sm.State = iota
	TruncateAwaitBarrier
	TruncateDeleting
	TruncateDone
	TruncateFailed
)

// Truncate is a call of LogStore.DeleteRange that removes a conflicting suffix.
var Truncate = sm.MustBuild(sm.KindSpec{
	Name: "truncate",
	Doc: "The removal of a suffix of the log that conflicts with the leader's: LogStore.DeleteRange, called by appendEntries. " +
		"In a healthy run, these entries were never committed.",
	States: []sm.StateSpec{
		TruncateStart: {
			Name: "start", Flags: sm.Initial, Next: []string{"await-barrier"},
			Doc: "appendEntries found an entry whose term differs from the leader's (\"clearing log suffix\") and called DeleteRange from there to the end.",
		},
		TruncateAwaitBarrier: {
			Name: "await-barrier", Next: []string{"deleting", "FAILED"},
			Doc: "The removal waits until the disk's earlier operations are done, and later ones wait for it (simulated). So no write can overtake the removal of the entries that it replaces.",
		},
		TruncateDeleting: {
			Name: "deleting", Next: []string{"DONE", "FAILED"},
			Doc: "The disk is deleting. How long it takes is simulated. At the end, the store really deletes.",
		},
		TruncateDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "DeleteRange returned without an error: the suffix is gone from this node's disk, and the leader's entries can be stored in its place.",
		},
		TruncateFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "DeleteRange returned an error (\"failed to clear log suffix\"): appendEntries rejects the request, and the leader retries.",
		},
	},
})

// The states of Compact.
const (
	CompactStart sm.State = iota
	CompactDeleting
	CompactDone
	CompactFailed
)

// Compact is a call of LogStore.DeleteRange that removes a prefix.
var Compact = sm.MustBuild(sm.KindSpec{
	Name: "compact",
	Doc: "The removal of a prefix of the log that a snapshot holds: LogStore.DeleteRange, called by compactLogs from the snapshot goroutine or from installSnapshot. " +
		"The last TrailingLogs entries are kept for followers that lag a little.",
	States: []sm.StateSpec{
		CompactStart: {
			Name: "start", Flags: sm.Initial, Next: []string{"deleting", "FAILED"},
			Doc: "compactLogsWithTrailing called DeleteRange. The removal waits in the disk's queue (simulated).",
		},
		CompactDeleting: {
			Name: "deleting", Next: []string{"DONE", "FAILED"},
			Doc: "The disk is deleting. How long it takes is simulated. At the end, the store really deletes.",
		},
		CompactDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "DeleteRange returned without an error: the log now begins later. A follower that needs earlier entries gets the snapshot.",
		},
		CompactFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "DeleteRange returned an error. The log stays longer than necessary, but nothing is lost.",
		},
	},
})

// The states of Meta.
const (
	MetaStart sm.State = iota
	MetaWriting
	MetaDone
	MetaFailed
)

// Meta is one write to the StableStore.
var Meta = sm.MustBuild(sm.KindSpec{
	Name: "meta",
	Doc: "One write of a node's term or vote, which must survive a crash: StableStore.SetUint64 or Set, called by setCurrentTerm and persistVote. " +
		"A vote takes two writes, one for its term and one for the candidate. Without them, a restarted node could vote twice in one term.",
	States: []sm.StateSpec{
		MetaStart: {
			Name: "start", Flags: sm.Initial, Next: []string{"writing", "FAILED"},
			Doc: "Raft has asked the disk to store the value (SetUint64 or Set). The write waits in the disk's queue (simulated).",
		},
		MetaWriting: {
			Name: "writing", Next: []string{"DONE", "FAILED"},
			Doc: "The disk is writing. How long it takes is simulated. At the end, the store really writes.",
		},
		MetaDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "The value is on disk. Only now may the node answer: raft persists before it replies.",
		},
		MetaFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "The disk reported an error. If the value was a term, the node crashes (setCurrentTerm panics). If it was a vote, raft logs the error and denies the vote.",
		},
	},
})
