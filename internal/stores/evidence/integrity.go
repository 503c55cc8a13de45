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
	ChecksumSkipped                 // it is too large
	ChecksumMatches
)

// SnapshotStore is what a server's directory of snapshots shows as a whole.
type SnapshotStore struct {
	Unreadable string // a snapshot that Store.Snapshots lacks, because its meta.json cannot be read; or empty
	IsRqlite   bool   // rqlite's own store never falls back on an older snapshot
}

// The next three are functions, because package replay/evidence promises all fields and methods of Store and Snapshot.

// SnapshotStoreOf returns the place for what a reader finds out about a store's snapshots.
func SnapshotStoreOf(s *Store) *SnapshotStore { return &s.snapshotStore }

// SetChecksum records how far a snapshot was verified.
func SetChecksum(s *Snapshot, c Checksum) { s.checksum = c }

// IntegrityOf returns the result of verifying a snapshot.
func IntegrityOf(s Snapshot) Integrity {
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
	if len(s.Store.Snapshots) > 0 {
		return s.Store.Snapshots[0], true
	}
	if s.Store.snapshotStore.Unreadable != "" {
		return Snapshot{Problem: "its meta.json cannot be read"}, true
	}
	return Snapshot{checksum: ChecksumPartial}, s.SnapshotMissing
}

// integrity returns that of the newest snapshot, or "" if the server needs none.
func (s *Server) integrity() Integrity {
	if newest, ok := s.newestSnapshot(); ok {
		return IntegrityOf(newest)
	}
	return ""
}

func (g Group) unverified() Group {
	return g.where(func(s *Server) bool { return s.integrity() == Unverified })
}

func couldNotVerify(servers Group) string {
	return "raftscope could not verify the " + verb(servers, "snapshot", "snapshots") + " of " + list(servers)
}

// unverifiedText returns a sentence after a space if some of the servers have unverified snapshots, or "".
func unverifiedText(servers Group) string {
	if some := servers.unverified(); len(some) > 0 {
		return " " + couldNotVerify(some) + "."
	}
	return ""
}

// warnOfUnverified says why snapshots of the kept servers are unverified.
func (r *Recovery) warnOfUnverified() {
	reasons := [...]string{
		NoChecksum:      "there is no checksum",
		ChecksumPartial: "files are not here, or were being rewritten",
		ChecksumSkipped: "the files are too large",
	}
	for checksum, reason := range reasons {
		some := r.Keep.unverified().where(func(s *Server) bool {
			newest, _ := s.newestSnapshot()
			return newest.checksum == Checksum(checksum)
		})
		if len(some) > 0 {
			r.warnf("%s: %s.", couldNotVerify(some), reason)
		}
	}
}
