package replay

import "raftscope/sm"

// Departure says when and how a node has lost an entry that it had stored. It is zero while the node has the entry, in its log
// or in a snapshot. So a compaction is no departure, and neither is a recovery, which moves the whole log into a snapshot.
type Departure struct {
	Way   DepartureWay
	Event int // the position of the event that shows it

	// Machine is the copy that was truncated or overwritten, which is a newer one if the node has restarted. For a leader's
	// snapshot it is the restore, and for a backup the snapshot. It is 0 for LeftByForge and LeftByPowerCut.
	Machine sm.ID
	Command int // only for those two: the position of the command
}

// DepartureWay is how an entry has left a node's disk.
type DepartureWay uint8

// The ways.
const (
	NotLeft          DepartureWay = iota
	LeftByTruncation              // of raft, or of disk-queue
	LeftByOverwrite               // the store wrote another entry at its index
	LeftBySnapshot                // a leader sent a snapshot that covers its index, but lacks it
	LeftByBackup                  // a user restored an older backup on this node
	LeftByForge                   // a user replaced or deleted the node's files, as wipe does too
	LeftByPowerCut                // it was only in the cache of a disk that does not sync
)
