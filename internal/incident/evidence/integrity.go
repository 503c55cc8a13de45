package evidence

// Integrity says whether a snapshot is intact.
type Integrity string

// The results of verifying a snapshot.
const (
	Verified   Integrity = "verified"   // all files that a restore reads match their checksums
	Failed     Integrity = "failed"     // Snapshot.Problem says why
	Unverified Integrity = "unverified" // Snapshot.Checksum says why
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

// Integrity returns the result of verifying the snapshot.
func (s Snapshot) Integrity() Integrity {
	switch {
	case s.Problem != "":
		return Failed
	case s.Checksum == ChecksumMatches:
		return Verified
	}
	return Unverified
}

// newestSnapshot returns the snapshot that a server tries first. That can be one that was not copied.
func (s *Server) newestSnapshot() (_ Snapshot, ok bool) {
	if len(s.Store.Snapshots) > 0 {
		return s.Store.Snapshots[0], true
	}
	if s.Store.UnreadableSnapshot != "" {
		return Snapshot{Problem: "its meta.json cannot be read"}, true
	}
	return Snapshot{Checksum: ChecksumPartial}, s.SnapshotMissing
}

// integrity returns that of the newest snapshot, or "" if the server needs none.
func (s *Server) integrity() Integrity {
	if newest, ok := s.newestSnapshot(); ok {
		return newest.Integrity()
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
			return newest.Checksum == Checksum(checksum)
		})
		if len(some) > 0 {
			r.warnf("%s: %s.", couldNotVerify(some), reason)
		}
	}
}
