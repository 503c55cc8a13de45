package replay

// Caching says what has become of a copy of an entry that was stored without a sync. It is zero for any other copy.
type Caching struct {
	State CachingState
	Event int // the position of what has made it Synced or Forgotten; 0 if a long run no longer has that
}

// CachingState is the state of a Caching.
type CachingState uint8

// The states.
const (
	NeverCached CachingState = iota
	InCache                  // a power cut would take it
	Synced                   // by a flush, or in a snapshot
	Forgotten                // in a power cut
	Discarded                // raft has removed it before either
)
