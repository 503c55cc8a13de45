package evidence

import "slices"

// CommitStatus says what the files prove about entries. It assumes that no server has run since the
// first file was copied, and that no disk has lost what it had stored.
type CommitStatus uint8

// The standings.
const (
	// Undecided entries may have been committed, so clients may have been told ok.
	Undecided CommitStatus = iota
	// Committed entries are in a snapshot, or on so many servers that every future leader has them.
	Committed
	// Uncommitted entries have never been committed, so no client was told ok.
	Uncommitted
)

// String returns the standing in words.
func (s CommitStatus) String() string {
	return [...]string{"may be committed", "committed", "not committed"}[s]
}

// MarshalText implements encoding.TextMarshaler.
func (s CommitStatus) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// proveCommitted sets Server.Committed. If an entry is committed, so are the entries of its term
// before it, and everything before these in any log (Log Matching, section 5.3 of the Raft paper).
func (c *Cluster) proveCommitted() {
	proofs := make([]map[uint64]uint64, len(c.histories)) // by term. Each history has its own leader of a term.
	for i := range proofs {
		proofs[i] = map[uint64]uint64{}
	}
	for _, s := range c.Servers {
		upTo := proofs[s.history]
		s.Committed = s.snapshot.Index
		for _, snap := range s.Store.Snapshots {
			upTo[snap.Term] = max(upTo[snap.Term], snap.Index)
		}
		if term, ok := c.missingTerm(s); ok {
			upTo[term] = max(upTo[term], s.snapshot.Index)
		}
	}
	for p := range c.pieces {
		for i, cell := range p.cells {
			if cell.in == InLog && cell.like == i && c.isSafe(p, i) {
				upTo := proofs[c.Servers[i].history]
				upTo[cell.term] = max(upTo[cell.term], p.Last)
			}
		}
	}
	// Each round carries the proof to another log. Only terms that go up and down need more rounds.
	for again, round := true, 0; again && round <= len(c.Servers); round++ {
		again = false
		for _, s := range c.Servers {
			upTo := proofs[s.history]
			proven := false
			for _, e := range slices.Backward(s.log) {
				switch known := e.Index <= upTo[e.Term]; {
				case known && !proven:
					proven, s.Committed = true, max(s.Committed, e.Index)
				case proven && !known:
					upTo[e.Term], again = e.Index, true
				}
			}
		}
	}
}

// missingTerm returns the term of the entry before a log whose snapshot is missing. Another log
// has it if that has the same next entry.
func (c *Cluster) missingTerm(s *Server) (term uint64, ok bool) {
	for _, other := range c.Servers {
		before, has := other.Entry(s.snapshot.Index)
		if next, _ := other.Entry(s.snapshot.Index + 1); s.SnapshotMissing && has && next.Term == s.snapshot.Term {
			return before.Term, true
		}
	}
	return 0, false
}

// isSafe reports whether a majority has the entries of one server in a piece, in a way that no
// election can undo. A majority alone is not enough: a server that lacks them can still win with
// an entry of a later term (figure 8 of the Raft paper).
func (c *Cluster) isSafe(p uniformRange, server int) bool {
	term := p.cells[server].term
	has := func(i int) bool { return p.cells[i].in == InLog && p.cells[i].like == server }
	laterLog, rival := false, false
	for i, s := range c.Servers {
		laterLog = laterLog || s.Last.Term > term
		rival = rival || s.Last.Term > term && !has(i)
	}
	configs := c.Servers[server].decidingConfigurations(p.First)
	for _, config := range configs {
		absent := c.unknownVoters(config)
		// One absent server can only be a rival if a later leader has spread these entries, and that would be in a log here.
		unrivaled := !rival && (absent == 0 || absent == 1 && !laterLog)
		votes := 0
		for i, s := range c.Servers {
			if has(i) && config.isVoter(s.ID) && (unrivaled || s.Store.Term == term) {
				votes++
			}
		}
		if votes < config.Quorum() {
			return false
		}
	}
	return len(configs) > 0
}

// neverOnMajority reports whether the files prove that the entries of one server in a piece were
// never committed. A server never removes a committed entry, so a majority would still have them.
func (c *Cluster) neverOnMajority(p uniformRange, server int) bool {
	term := p.cells[server].term
	lacks := func(i int) bool {
		s, cell := c.Servers[i], p.cells[i]
		return cell.in == InLog && cell.term != term || cell.in == Nowhere && s.Last.Index < p.First && !s.mayHaveLost()
	}
	var without uint64 // the latest term whose leader lacked them, so only a later one can have committed them
	for i, s := range c.Servers {
		if lacks(i) && s.Last.Term > term {
			without = max(without, s.Last.Term)
		}
	}
	configs := c.Servers[server].decidingConfigurations(p.First)
	// A leader counts its own copy of a configuration before it uses it (raft.go, appendConfigurationEntry).
	// So the only voter commits the next configuration alone.
	if before := c.Servers[server].decidingConfigurations(p.First - 1); len(before) == 2 && before[1].Index == p.First && before[0].Voters() == 1 {
		return false
	}
	for _, config := range configs {
		votes := c.absentVoters(config)
		for i, s := range c.Servers {
			if config.isVoter(s.ID) && !lacks(i) && (s.Last.Term > without || s.mayHaveLost()) {
				votes++
			}
		}
		if votes >= config.Quorum() || c.absentSuffice(config) {
			return false
		}
	}
	return len(configs) > 0
}

// absentSuffice reports whether the voters whose logs are not here can commit on their own, or are unknown.
// Half of the voters can: a leader that removes one of the others uses the new majority at once.
func (c *Cluster) absentSuffice(config Configuration) bool {
	return config.Voters()-c.unknownVoters(config) < config.Quorum()
}

// unknownVoters returns how many voters of a configuration may have had entries that no file shows.
func (c *Cluster) unknownVoters(config Configuration) int {
	return c.absentVoters(config) + len(c.voters(config).where((*Server).mayHaveLost))
}

// absentVoters returns how many voters of a configuration have no files here.
func (c *Cluster) absentVoters(config Configuration) int {
	return config.Voters() - len(c.voters(config))
}

// voters returns the voters of a configuration whose files are here.
func (c *Cluster) voters(config Configuration) ServerGroup {
	return c.Servers.where(func(s *Server) bool { return config.isVoter(s.ID) })
}
