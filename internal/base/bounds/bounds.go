// Package bounds has the numbers on which several packages must agree. Package keyframe has those of long runs.
package bounds

import "time"

// These are raft's own.
const (
	// BatchMax is the highest MaxAppendEntries that raft accepts (config.go, ValidateConfig). So it also limits how many entries
	// a write to the log, or a call of a state machine, can have.
	BatchMax = 1024
	// InFlightMax is the largest value of MaxRPCsInFlight that makes a difference.
	InFlightMax = 130
	// TimeoutMin is the shortest timeout that raft accepts.
	TimeoutMin = 5 * time.Millisecond
)

// The simulation keeps to these, and its readers rely on them.
const (
	// SendTimeMax is the longest time that a sender takes to encode a message and put it on the wire.
	SendTimeMax = 20 * time.Microsecond
	// PageSize is the size of a page in a new database, in bytes. bbolt's default is the system's page size, so the same run
	// would give larger files on some computers.
	PageSize = 4096
	// AttemptsMax is how many attempts a client makes before it gives up. No event has that number.
	AttemptsMax = 10
)

// TraceHead is how many bytes of a file decide whether it is a trace of dqlite.
const TraceHead = 64 << 10
