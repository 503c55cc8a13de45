package evidence

import "slices"

// A recovery cannot be undone, so a server whose files are known to be intact beats one whose files only may be:
//
//	         loses       files
//	beta     nothing     verified       the best choice
//	gamma    nothing     unverified     outranked by beta, even with the newer log
//	alpha    8 commands  verified       the last choice: a certain loss is worse than a doubt

func (s *Server) hasUnverifiedSnapshot() bool { return s.integrity() == Unverified }
func (s *Server) hasUnverifiedLog() bool      { return s.Store.logState == LogUncertain }
func (s *Server) isUnverified() bool          { return s.hasUnverifiedSnapshot() || s.hasUnverifiedLog() }

// isVerified reports whether the servers of an alternative are verified. They all are, or none.
func (o RecoveryOutcome) isVerified() bool { return !o.Leaders[0].isUnverified() }

// outranked returns the fit servers that are unverified, and whose recovery loses at least as much as that of a verified one.
func (c *Cluster) outranked() (servers ServerGroup) {
	all := c.alternatives()
	in := unitFor(all)
	for _, o := range all {
		outranks := func(rival RecoveryOutcome) bool {
			return rival.isVerified() && rival.Leaders[0].history == o.Leaders[0].history && rival.lost(in) <= o.lost(in)
		}
		if !o.isVerified() && slices.ContainsFunc(all, outranks) {
			servers = append(servers, o.Leaders...)
		}
	}
	return c.sorted(servers)
}

func couldNotVerify(what string, servers ServerGroup) string {
	return "raftscope could not verify the " + verb(servers, what, what+"s") + " of " + list(servers)
}

// unverifiedText returns sentences about what is unverified in the files of some servers, each after a space.
func unverifiedText(servers ServerGroup) (text string) {
	if some := servers.where((*Server).hasUnverifiedSnapshot); len(some) > 0 {
		text += " " + couldNotVerify("snapshot", some) + "."
	}
	if some := servers.where((*Server).hasUnverifiedLog); len(some) > 0 {
		text += " " + couldNotVerify("raft log", some) + "."
	}
	return text
}

// outrankedText says after a space why the default choice leaves out fit servers, or returns "".
func (r *Recovery) outrankedText() string {
	if len(r.outranked) == 0 {
		return ""
	}
	return " " + list(r.outranked) + verb(r.outranked, " is", " are") + " left out, because a verified server loses no more." + unverifiedText(r.outranked)
}

// warnOfUnverified says why snapshots of the kept servers are unverified, and what their checksums do not cover.
func (r *Recovery) warnOfUnverified() {
	if text := r.outrankedText(); text != "" {
		r.warnf("%s", text[1:])
	}

	reasons := [...]string{
		NoChecksum:      "there is no checksum",
		ChecksumPartial: "files are not here, or were being rewritten",
	}
	for checksum, reason := range reasons {
		some := r.Keep.where(func(s *Server) bool {
			newest, _ := s.newestSnapshot()
			return s.hasUnverifiedSnapshot() && newest.checksum == Checksum(checksum)
		})
		if len(some) > 0 {
			r.warnf("%s: %s.", couldNotVerify("snapshot", some), reason)
		}
	}

	// No file of an incremental snapshot names the one before it.
	if some := r.Keep.fit().where(func(s *Server) bool { return s.Store.snapshotStore.IsIncremental }); len(some) > 0 {
		r.warnf("The %s of %s %s incremental. raftscope cannot tell if someone has deleted a snapshot in the middle of the chain.",
			verb(some, "snapshot", "snapshots"), list(some), verb(some, "is", "are"))
	}
}
