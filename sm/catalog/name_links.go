package catalog

// Roles of links, from a cause to its effect: "the entry 2/7 is sent by append-rpc#4". The
// comments name the kinds of both.
const (
	Proposes    = "proposes"     // exec, apply
	WaitsFor    = "barrier"      // exec or read, apply
	Becomes     = "becomes"      // apply or config-change, entry
	RetriedAs   = "retried as"   // exec or read, its next attempt
	StoredBy    = "stored by"    // entry, append
	SentBy      = "sent by"      // entry or snapshot, append-rpc or install-rpc
	ArrivesAs   = "arrives as"   // message, append-follower, vote or install
	Brings      = "brings"       // append-follower, entry
	StoresBy    = "stores by"    // append-follower, append
	TruncatesBy = "truncates by" // append-follower, truncate
	CompactsBy  = "compacts by"  // snapshot, install or user-restore, compact
	Removes     = "removes"      // truncate, entry
	Replaces    = "replaces"     // install or restore, entry
	Sets        = "sets"         // truncate or compact, disk-barrier
	Blocks      = "blocks"       // disk-barrier, append; append-rpc, replication
	Persists    = "persists"     // what raft answers or asks for, meta
	Writes      = "writes"       // install or user-restore, snapshot
	RestoresBy  = "restores by"  // install or user-restore, restore
	Asks        = "asks"         // election, prevote-rpc or vote-rpc
	Asserts     = "asserts"      // election or user-restore, the leader's no-op
	Sends       = "sends"        // transfer, timeout-now
	Starts      = "starts"       // timeout-now, election
)
