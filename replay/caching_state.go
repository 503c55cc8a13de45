package replay

// CachedCopy says what has become of a copy of an entry that was stored without a sync. It is zero for any other copy.
type CachedCopy struct {
	State CachedCopyState
	Event int // the position of what has made it Synced or Forgotten; 0 if a long run no longer has that
}

// CachedCopyState is the state of a [CachedCopy].
type CachedCopyState uint8

// The states.
const (
	NeverCached CachedCopyState = iota
	InCache                     // a power cut would take it
	Synced                      // by a flush, or in a snapshot
	Forgotten                   // in a power cut
	Discarded                   // raft has removed it before either
)
