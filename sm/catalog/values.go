package catalog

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
