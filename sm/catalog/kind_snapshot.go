package catalog

import "raftscope/sm"

// The states of Snapshot.
const (
	SnapshotStart sm.State = iota
	SnapshotWriting
	SnapshotDone
	SnapshotFailed
)

// Snapshot is one snapshot that a node writes to its disk.
var Snapshot = sm.MustBuild(sm.KindSpec{
	Name: "snapshot",
	Doc: "One snapshot on a node's disk: the contents of its FSM after one entry, and the configuration at that time. The attributes index and term say which entry. The snapshot replaces this entry and all earlier ones, so they can be removed from the log. " +
		"The attribute why gives the reason: raft's threshold, a user, an install, a recovery, or a backup.",
	States: []sm.StateSpec{
		SnapshotStart: {
			Name: "start", Flags: sm.Initial, Next: []string{"writing", "FAILED"},
			Doc: "The FSM has returned its contents (FSM.Snapshot, called by takeSnapshot), or a snapshot has arrived from the leader. The write waits in the disk's queue (simulated).",
		},
		SnapshotWriting: {
			Name: "writing", Next: []string{"DONE", "FAILED"},
			Doc: "The disk is writing (SnapshotSink). How long it takes is simulated. The file is only complete at the end, and a crash before that leaves nothing. Meanwhile, the FSM continues to apply entries.",
		},
		SnapshotDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "SnapshotSink.Close returned without an error: the snapshot survives a crash. Next, raft removes entries that it covers (compactLogs).",
		},
		SnapshotFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "Raft could not take the snapshot, or the disk could not write it. The log keeps all entries. After SnapshotInterval, raft checks again whether a snapshot is due.",
		},
	},
})

// The states of Restore.
const (
	RestoreStart sm.State = iota
	RestoreWriting
	RestoreDone
	RestoreFailed
)

// Restore is one replacement of a state machine's contents by a snapshot's.
var Restore = sm.MustBuild(sm.KindSpec{
	Name: "restore",
	Doc: "The replacement of an FSM's contents by a snapshot (FSM.Restore). It happens when a node with a snapshot starts, when the leader has sent one, or when a user restores a backup. " +
		"The attribute hash is the hash of the new contents. It is the same on every node that has applied the log up to index.",
	States: []sm.StateSpec{
		RestoreStart: {
			Name: "start", Flags: sm.Initial, Next: []string{"writing", "FAILED"},
			Doc: "NewRaft or runFSM called FSM.Restore. Reading the snapshot waits in the disk's queue (simulated).",
		},
		RestoreWriting: {
			Name: "writing", Next: []string{"DONE", "FAILED"},
			Doc: "The snapshot is read from the disk and written into the FSM. How long it takes is simulated. Meanwhile, no entry is applied, and raft's main goroutine waits.",
		},
		RestoreDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "The FSM has the contents of the snapshot. Next, it applies the first entry after the snapshot.",
		},
		RestoreFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "The snapshot could not be read. When a node starts, raft tries older snapshots, and if none can be read, it does not start (\"failed to load any existing snapshots\"). During an install, the leader gets the error.",
		},
	},
})

// The states of Install.
const (
	InstallReceived sm.State = iota
	InstallProcessing
	InstallDone
	InstallRejected
	InstallFailed
)

// Install is an InstallSnapshot request, seen from its receiver.
var Install = sm.MustBuild(sm.KindSpec{
	Name: "install",
	Doc: "The handling of one InstallSnapshot request by the node that received it (installSnapshot): write the snapshot to the disk, restore the FSM from it, and remove the entries that it covers. " +
		"Raft does not check whether the node already has newer entries.",
	States: []sm.StateSpec{
		InstallReceived: {
			Name: "received", Flags: sm.Initial, Next: []string{"processing", "FAILED"},
			Doc:           "The request has arrived with the complete snapshot. It waits for raft's main goroutine, which handles one request at a time.",
			UnreachedNext: map[string]string{"FAILED": noShutdown},
		},
		InstallProcessing: {
			Name: "processing", Next: []string{"DONE", "REJECTED", "FAILED"},
			Doc: "The main goroutine is handling the request, and does nothing else until the end. The snapshot, the restore and perhaps a compact show the progress.",
		},
		InstallDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "The node answered success. Its log continues after the snapshot, and the entries that the snapshot covers are REPLACED.",
		},
		InstallRejected: {
			Name: "REJECTED", Flags: sm.Final | sm.Failure,
			Doc: "The node has a newer term than the sender, and ignored the snapshot.",
		},
		InstallFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "The request was answered with an error: the snapshot could not be written or restored. The leader sends it again.",
		},
	},
})

// InstallRPC is an InstallSnapshot request, seen from its sender.
var InstallRPC = rpcKind("install-rpc",
	"An InstallSnapshot request from the leader to one peer, with its answer. It carries the leader's newest snapshot, for a peer that needs entries that the leader's log no longer has.", "",
	rpcDocs{
		AppendRPCSent:      "The peer needs an entry that is compacted, so its replicator passed the snapshot to the transport (sendLatestSnapshot). The latency of the network is simulated.",
		AppendRPCDelivered: "The request has reached the other node, which is handling it or is still busy (installSnapshot).",
		AppendRPCAnswered:  "The peer has answered (rpc.Respond in installSnapshot), and the answer is in flight. Its latency is simulated.",
		AppendRPCDone:      "The peer has installed the snapshot. The leader counts it toward the commit index, and continues with the next entry.",
		AppendRPCRejected:  "The peer refused, because its term is newer. The leader steps down.",
		AppendRPCFailed:    rpcLost + "Or the peer answered with an error. The leader sends the snapshot again.",
	})

const neverRefused = "raft has no way to refuse a TimeoutNow (TimeoutNowResponse)"

// TimeoutNow is a TimeoutNow request, seen from its sender.
var TimeoutNow = withoutRefusal(rpcSpec("timeout-now",
	"A TimeoutNow request: the leader asks a peer to start an election immediately, without a timeout and without pre-vote. A leadership transfer sends it, and so does the command elect.",
	"the peer answers immediately, unless its main goroutine is busy",
	rpcDocs{
		AppendRPCSent:      "The peer's log is up to date, and leadershipTransfer passed the request to the transport. The latency of the network is simulated.",
		AppendRPCDelivered: "The request is at the peer: it waits for the peer's main goroutine (timeoutNow). The election that it starts shows the result.",
		AppendRPCAnswered:  "The peer has answered, and the answer is in flight. Its latency is simulated.",
		AppendRPCDone:      "The peer is now a candidate. If it wins, the sender sees the newer term.",
		AppendRPCRejected:  "The peer refused. Raft has no such answer.",
		AppendRPCFailed:    rpcLost + "The transfer fails.",
	}))

// withoutRefusal builds the kind of a message that no peer refuses.
func withoutRefusal(spec sm.KindSpec) *sm.Kind {
	spec.States[AppendRPCRejected].Unreached = neverRefused
	return sm.MustBuild(spec)
}

// The states of UserRestore.
const (
	UserRestoreStart sm.State = iota
	UserRestoreRestored
	UserRestoreDone
	UserRestoreFailed
)

// UserRestore is one call of Raft.Restore.
var UserRestore = sm.MustBuild(sm.KindSpec{
	Name: "user-restore",
	Doc: "A request to the leader to set the cluster's data back to a backup. It is one call of Raft.Restore. " +
		"The attribute backup is the last entry in that snapshot. Later writes are undone, and the members stay.",
	States: []sm.StateSpec{
		UserRestoreStart: {
			Name: "start", Flags: sm.Initial, Next: []string{"restored", "FAILED"},
			Doc: "The leader aborts all writes in flight (ErrAbortedByRestore). It stores the backup as a snapshot at the index after its last entry, and loads it (restoreUserSnapshot).",
		},
		UserRestoreRestored: {
			Name: "restored", Next: []string{"DONE", "FAILED"},
			Doc: "The leader has the backup's data, and appends a no-op. No log has an entry at the snapshot's index, so every follower needs the snapshot first (Raft.Restore).",
		},
		UserRestoreDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "The no-op is committed (leaderLoop), so a majority has installed the snapshot.",
		},
		UserRestoreFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "The caller got an error (Raft.Restore). If the leader had stored the snapshot, it keeps it, even if no other node ever gets it.",
		},
	},
})
