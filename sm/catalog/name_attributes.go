package catalog

// Names of attributes. Those of requests and messages are the fields of raft's own structs.
// Durations are in nanoseconds, times in nanoseconds since the start of the run, sizes in
// bytes. A flag is 1 or missing.
const (
	// Of client calls: exec, read, config-change and transfer.
	AttrTold       = "told"        // the answer that the client got: "ok", or an error
	AttrStored     = "stored"      // whether the entry was stored when the client got its answer: yes, never or unknown
	AttrResult     = "result"      // the value in the answer
	AttrResultHash = "result-hash" // hash of the whole value, if result is cut
	AttrClient     = "client"      // number of the background client
	AttrAttempt    = "attempt"     // of the same call, from 1
	AttrRetry      = "retry"       // ordinal of the call that this one retries
	AttrTimeout    = "timeout"     // how long a write waits until raft takes it
	AttrPath       = "path"        // what made a read linearizable
	AttrInferred   = "inferred"    // flag: a real server's application did not report the call; it is derived from its entry

	// Of entries.
	AttrType   = "type"   // configuration, no-op or barrier; commands have none
	AttrExec   = "exec"   // ordinal of the write that it is of
	AttrHash   = "hash"   // of an entry's data, or of the data after a snapshot
	AttrAgain  = "again"  // its change was in the node's data already, which reached up to this index
	AttrLoaded = "loaded" // flag: it was on the disk when the node started

	// Of operations of a disk.
	AttrBytes      = "bytes"
	AttrModeled    = "modeled"     // how many of those bytes only cost time; also of entries and messages
	AttrReal       = "real"        // how long the real disk took
	AttrWrote      = "wrote"       // how many entries a failed write left on the disk
	AttrBlocks     = "blocks"      // flag of a barrier: later writes wait for the removal
	AttrRollsBack  = "rolls-back"  // configurations that a truncation rolls back
	AttrFileSize   = "file-size"   // of raft.db after the operation; only with file-size=on
	AttrFreePages  = "free-pages"  // how many pages of that file bbolt has freed and not yet reused
	AttrBackup     = "backup"      // the last entry in the snapshot that a user restores
	AttrCaptured   = "captured"    // of a snapshot: how long FSM.Snapshot took. On a real server, it begins at the birth
	AttrCaptureDue = "capture-due" // of a simulated snapshot: FSM.Snapshot begins, and will return at this time
	AttrWhy        = "why"         // reason for a snapshot or a restore

	// Of messages and their handling.
	AttrTerm           = "term"
	AttrPrevIndex      = "prev-index"
	AttrPrevTerm       = "prev-term"
	AttrEntries        = "entries" // how many
	AttrNewEntries     = "new-entries"
	AttrCommit         = "commit"
	AttrIndex          = "index"
	AttrLastIndex      = "last-index"
	AttrLastTerm       = "last-term"
	AttrSize           = "size"
	AttrRate           = "rate"    // of the link, in bits per second, if it has a limit and the request has entries or a snapshot
	AttrWire           = "wire"    // of such a request: how long it took until its last byte had left
	AttrArrived        = "arrived" // of such a snapshot: how many bytes have arrived so far
	AttrRead           = "read"    // of an install-rpc: how long its sender has read the snapshot, if that was a disk operation
	AttrReading        = "reading" // of a replication: the size of the snapshot that it is reading from the disk; 0 when that is over
	AttrConfiguration  = "configuration"
	AttrTransfer       = "transfer"    // flag of a vote: a leader asked for the election
	AttrTimeoutNow     = "timeout-now" // the same for an election
	AttrPipelined      = "pipelined"   // flag: sent before the previous request was answered
	AttrFast           = "fast"        // flag: handled without raft's main goroutine
	AttrCopy           = "copy"        // flag: a duplicate of a request that arrived before
	AttrSentBefore     = "sent-before" // how long before its birth the message was sent
	AttrReason         = "reason"      // why something was rejected, or a node crashed
	AttrKept           = "kept"        // entries that an installed snapshot covers, but raft keeps
	AttrFailures       = "failures"    // consecutive failures of a replication
	AttrAddress        = "address"     // of a server in logs; of a node, if it is not its name; of a message, if it is not the address of the node that raft means
	AttrReaches        = "reaches"     // the node that gets such a message
	AttrHeartbeatEvery = "heartbeat-interval"

	// Of nodes.
	AttrLeader          = "leader" // the leader that the node follows
	AttrSnapshot        = "snapshot"
	AttrConfig          = "config" // newest configuration in the log
	AttrConfigCommitted = "config-committed"
	AttrAddresses       = "addresses"       // those in its configuration that are not the name: "n1=10.0.0.9 n3=n2"
	AttrData            = "data"            // the last entry in the data that its state machine found on disk
	AttrSkipped         = "skipped"         // entries that this data lacks, and that raft takes for applied
	AttrTimeouts        = "timeouts"        // the factor of its timeouts, like "x0.5"
	AttrRaftLastIndex   = "raft-last-index" // end of the log in raft's memory, if it differs from the store
	AttrRaftLastTerm    = "raft-last-term"
	AttrRecovery        = "recovery"  // the life is a call of RecoverCluster, which forces this configuration
	AttrForged          = "forged"    // contents of files that were made by forge
	AttrUntracked       = "untracked" // old entries of a long log that have no machines, like "1..9000"; none: "0..0"
	AttrResumed         = "resumed"   // flag: a real server was already running when this part of its recording began
	AttrForgedEntries   = "forged-entries"
	AttrForgedSnapshot  = "forged-snapshot" // the last entry that it covers; it has the keys index1, index2 and so on

	// Of faults and holds.
	AttrHeld       = "held"       // flag: the operation is paused
	AttrHeldBy     = "held-by"    // what holds it: "hand", "rule 2", "freeze n1"; joined by commas
	AttrDue        = "due"        // when it continues, if that has changed
	AttrRetransmit = "retransmit" // when TCP next sends a message that a cut has lost; 0 once it no longer waits for that
	AttrFault      = "fault"      // a Fault
	AttrFrozen     = "frozen"     // flag of a node: everything on it is held
	AttrPaused     = "paused"     // flag of a frozen node: raft does not react to its timers either. Of a real server: its process does not run
	AttrStopping   = "stopping"   // flag of a node: Raft.Shutdown was called, and waits for raft's goroutines
	AttrOutlives   = "outlives"   // flag of a request: it stays in the network, although its sender is down
	AttrTimedOut   = "timed-out"  // of a node: a user makes its heartbeat or election timer expire at this instant
	AttrCorrupted  = "corrupted"  // of a node: a user sets a variable of its raft at this instant, like "commitIndex from 3 to 5"
	AttrDiskFull   = "disk-full"  // flag of a node
	AttrUnreadable = "unreadable" // indexes of entries that a node's disk cannot read

	// In traces of dqlite.
	AttrDqliteNewEntries = "new_entries_nr" // of append-follower: how many entries the node did not have
)

// IsTime reports whether an attribute is a duration or a time, so that people need a unit to read it.
func IsTime(key string) bool {
	switch key {
	case AttrReal, AttrWire, AttrRead, AttrCaptured, AttrCaptureDue, AttrSentBefore, AttrHeartbeatEvery, AttrDue, AttrRetransmit, AttrTimeout, AttrAhead, AttrMargin, AttrUntil, AttrMoment:
		return true
	}
	return false
}

// Values of attributes and subjects. They are file format: see wordingTable.
const (
	// Of AttrTold. All others are errors: see ParseFailure.
	ToldOK    = "ok"
	ToldError = "an error" // a trace of dqlite does not say which

	// Of AttrResult.
	ResultNone = "(none)" // the key has no value

	// Of AttrStored.
	StoredYes     = "yes"
	StoredNever   = "never"
	StoredUnknown = "unknown"

	// Of AttrPath.
	PathVerify  = "VerifyLeader"
	PathBarrier = "Barrier"
	PathStale   = "stale" // nothing: the node answered from its own data

	// Of AttrType. They are also the labels of raft's own entries.
	TypeCommand       = "command"
	TypeNoOp          = "no-op"
	TypeBarrier       = "barrier"
	TypeConfiguration = "configuration"

	// Of AttrWhy.
	WhyThreshold = "threshold" // enough entries since the last snapshot (Config.SnapshotThreshold)
	WhyAsked     = "asked"     // a user called Raft.Snapshot
	WhyInstall   = "install"   // the leader sent it
	WhyRecovery  = "recovery"  // RecoverCluster wrote it
	WhyBackup    = "backup"    // a user called Raft.Restore
	WhyStart     = "start"     // it was on the disk when the node started

	// The subjects of meta: the keys in raft's stable store (raft.go).
	KeyCurrentTerm  = "CurrentTerm"
	KeyLastVoteTerm = "LastVoteTerm"
	KeyLastVoteCand = "LastVoteCand"
)
