package evidence

// CleanSnapshot is a file next to the raft.db of rqlite 9.2 and later. It lets a server start with its SQLite file as of the last
// snapshot, without a restore. rqlite 10.2.7 decides that before it reads a peers.json. The recovery then moves the later entries
// into a snapshot that the server never restores, so its database lacks them.
const CleanSnapshot = "clean_snapshot"

func (c *Cluster) hasCleanSnapshot(s *Server) bool { return c.cleanSnapshots[s.Store.Path] }

// skippingRestore returns the servers whose databases lose entries if they are recovered with their CleanSnapshot.
func (c *Cluster) skippingRestore(servers ServerGroup) ServerGroup {
	return servers.where(func(s *Server) bool { return c.hasCleanSnapshot(s) && s.Last.Index > s.snapshot.Index })
}

func deleteCleanSnapshot(servers ServerGroup) string {
	return "delete the file " + CleanSnapshot + " on " + list(servers)
}

// FirstStep returns what the operator must do before the peers.json is safe to use, as a clause. It is empty if there is nothing.
func (r *Recovery) FirstStep() string {
	if len(r.skipRestore) == 0 {
		return ""
	}
	return deleteCleanSnapshot(r.skipRestore)
}

// harmlessCleanSnapshots says after a space why no step deletes the CleanSnapshot of some kept servers. Operators expect that step.
func (r *Recovery) harmlessCleanSnapshots() string {
	harmless := r.Keep.where(r.cluster.hasCleanSnapshot).without(r.skipRestore...)
	if len(harmless) == 0 {
		return ""
	}
	return " The file " + CleanSnapshot + " can stay on " + list(harmless) + ", where no entry follows the last snapshot."
}
