package evidence

// Integrity says whether a snapshot is intact.
type Integrity string

// The results of verifying a snapshot.
const (
	Verified   Integrity = "verified"   // all files that a restore reads match their checksums
	Failed     Integrity = "failed"     // Snapshot.Problem says why
	Unverified Integrity = "unverified" // Snapshot.checksum says why
)

// Checksum says how far a snapshot without a problem was compared with its checksums.
type Checksum uint8

// The weakest result comes first.
const (
	NoChecksum      Checksum = iota // as in Vault, and in rqlite 8 and 9
	ChecksumPartial                 // some of its files are not here, or are being rewritten
	ChecksumMatches
)

// LogState says whether a store's entries are those that its server has.
type LogState uint8

// The worst state comes last.
const (
	LogComplete      LogState = iota
	LogUncertain              // its newest entries may be missing
	LastWriteDamaged          // these are the entries before that write, but bbolt would open the damaged state
)

// SnapshotStore is what a server's directory of snapshots shows as a whole.
type SnapshotStore struct {
	NewestProblem string // like Snapshot.Problem, if the newest snapshot is too damaged to be in Store.Snapshots
	IsRqlite      bool   // rqlite's own store never falls back on an older snapshot
	IsIncremental bool   // the newest snapshot builds on older ones
}

// NoteLog records the state of a store's log, unless a worse one is known.
func (s *Store) NoteLog(state LogState) { s.logState = max(s.logState, state) }

// SnapshotStore returns the place for what a reader finds out about a store's snapshots.
func (s *Store) SnapshotStore() *SnapshotStore { return &s.snapshotStore }

// SetChecksum records how far a snapshot was verified.
func (s *Snapshot) SetChecksum(c Checksum) { s.checksum = c }

// Integrity returns the result of verifying a snapshot.
func (s Snapshot) Integrity() Integrity {
	switch {
	case s.Problem != "":
		return Failed
	case s.checksum == ChecksumMatches:
		return Verified
	}
	return Unverified
}

// newestSnapshot returns the snapshot that a server tries first. That can be one that was not copied.
func (s *Server) newestSnapshot() (_ Snapshot, ok bool) {
	if problem := s.Store.snapshotStore.NewestProblem; problem != "" {
		return Snapshot{Problem: problem}, true
	}
	if len(s.Store.Snapshots) > 0 {
		return s.Store.Snapshots[0], true
	}
	return Snapshot{checksum: ChecksumPartial}, s.SnapshotMissing
}

// integrity returns that of the newest snapshot, or "" if the server needs none.
func (s *Server) integrity() Integrity {
	if newest, ok := s.newestSnapshot(); ok {
		return newest.Integrity()
	}
	return ""
}
