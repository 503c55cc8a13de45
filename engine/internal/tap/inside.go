package tap

import "github.com/hashicorp/raft"

// Inside is a raft with access to its private variables. A probe that is attached to it compares them with what it derives.
// The functions take no lock, and draw no random numbers.
type Inside struct {
	*raft.Raft

	// AtRest reports whether an instant with events is ending, and all goroutines of raft are parked.
	AtRest func() bool
	// Members may be called at rest, or on raft's main goroutine. It is nil if this raft lacks the variables.
	Members func() (latest, committed Members)
	// Progress may be called at rest. It fails if raft does not replicate to the peer in this term, or lacks the variables.
	Progress func(peer string, term uint64) (Progress, bool)
	// Memory may be called at rest. It fails if this raft lacks the variables.
	Memory func() (Memory, bool)

	// Corruptions is how often a user has set a variable of this raft. Use it only at rest.
	Corruptions int
	// AnyCorrupted reports whether that has happened to any raft of the cluster. It may be nil.
	AnyCorrupted func() bool
}

// Memory is what raft has cached of its stores.
type Memory struct {
	Term                uint64
	LastIndex, LastTerm uint64 // of the log, or of the snapshot if that ends later
}

// Progress is what a leader knows of a peer's log.
type Progress struct {
	Next  uint64 // without a pipeline's entries in flight
	Match uint64 // zero for a non-voter
}
