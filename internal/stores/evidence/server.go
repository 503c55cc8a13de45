package evidence

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// newServer reads a store as raft does when it starts (api.go, NewRaft). skipsRestore says that it has a CleanSnapshot.
func newServer(store *Store, skipsRestore bool) *Server {
	s := &Server{Store: store, log: store.Entries}
	if len(store.Snapshots) > 0 {
		s.chooseSnapshot(skipsRestore)
	} else if first := s.afterLastGap(); first.Index > store.Skipped+1 && !store.Damaged {
		s.SnapshotMissing, s.snapshot = true, Snapshot{Index: first.Index - 1, Term: first.Term, guessed: true}
	}
	s.Last = catalog.Position{Term: s.snapshot.Term, Index: s.snapshot.Index}
	if n := len(s.log); n > 0 && s.log[n-1].Index >= s.Last.Index {
		s.Last = catalog.Position{Term: s.log[n-1].Term, Index: s.log[n-1].Index}
	}
	s.dropLeftovers()
	if gap := s.gap(); gap.First > 0 && s.Broken == "" {
		s.Broken = fmt.Sprintf("neither its log nor a snapshot has %s", gap.Entries())
	}
	if len(s.snapshot.Configuration.Members) > 0 {
		s.configs = append(s.configs, s.snapshot.Configuration)
	}
	for _, c := range store.Configurations {
		if c.Index > s.snapshot.Index {
			s.configs = append(s.configs, c)
		}
	}
	return s
}

// chooseSnapshot sets snapshot. If none can be restored, the newest one still tells the members, and what the server had committed.
func (s *Server) chooseSnapshot(skipsRestore bool) {
	all := s.Store.Snapshots
	usable := slices.IndexFunc(all, func(snap Snapshot) bool { return snap.Integrity() != Failed })

	s.snapshot = all[0]
	switch {
	case s.Store.snapshotStore.IsRqlite:
		if usable != 0 && !skipsRestore {
			s.Broken = "its newest snapshot cannot be restored"
		}
	case usable < 0:
		s.Broken = "none of its snapshots can be restored"
	default:
		s.snapshot = all[usable]
	}
}

// afterLastGap returns the first entry from which the log is complete, or zero.
func (s *Server) afterLastGap() (first Entry) {
	for _, e := range slices.Backward(s.log) {
		if first.Index > e.Index+1 {
			break
		}
		first = e
	}
	return first
}

// lendConfigurations gives a server without its snapshot the configuration that others have for that part of the log.
func (c *Cluster) lendConfigurations() {
	for _, s := range c.Servers {
		if !s.SnapshotMissing {
			continue
		}
		var lent Configuration
		for _, other := range c.Servers {
			if d := other.decidingConfigurations(s.snapshot.Index); len(d) > 0 && d[0].Index <= s.snapshot.Index && d[0].Index >= lent.Index && other.Last.Index >= s.snapshot.Index {
				lent = d[0]
			}
		}
		if len(lent.Members) > 0 {
			s.configs = slices.Insert(s.configs, 0, lent)
		}
	}
}

// dropLeftovers leaves out entries that an installed snapshot has replaced. Raft keeps them until
// it compacts the log, and they can be of a leader that lost.
func (s *Server) dropLeftovers() {
	after, _ := position(s.log, s.snapshot.Index+1)
	from := after
	if after > 0 && s.log[after-1].Index == s.snapshot.Index && s.log[after-1].Term == s.snapshot.Term {
		for from--; from > 0 && s.log[from-1].Index+1 == s.log[from].Index; from-- {
		}
	}
	s.log = s.log[from:]
}

// gap returns the first entries after the snapshot that the log lacks, or zero.
func (s *Server) gap() catalog.Range {
	next := s.snapshot.Index + 1
	from, _ := position(s.log, next)
	for i, e := range s.log[from:] {
		if e.Index != next && (from+i > 0 || s.Store.Skipped == 0) {
			return catalog.Range{First: next, Last: e.Index - 1}
		}
		next = e.Index + 1
	}
	return catalog.Range{}
}

// position returns where an index is in a log, or where it would be.
func position(log []Entry, index uint64) (at int, found bool) {
	return slices.BinarySearchFunc(log, index, func(e Entry, index uint64) int { return cmp.Compare(e.Index, index) })
}

// configurationAt is position for configurations.
func configurationAt(all []Configuration, index uint64) (at int, found bool) {
	return slices.BinarySearchFunc(all, index, func(c Configuration, index uint64) int { return cmp.Compare(c.Index, index) })
}

// Entry returns the entry that the server's log has at an index.
func (s *Server) Entry(index uint64) (e Entry, ok bool) {
	if at, found := position(s.log, index); found {
		return s.log[at], true
	}
	return Entry{}, false
}

// Entries returns the entries of the log in a range. Do not change them.
func (s *Server) Entries(r catalog.Range) []Entry { return within(s.log, r) }

func within(log []Entry, r catalog.Range) []Entry {
	from, _ := position(log, r.First)
	to, found := position(log, r.Last)
	if found {
		to++
	}
	return log[from:max(from, to)]
}

// Span returns the first and the last index in the log store, or zero.
func (s *Server) Span() catalog.Range {
	all := s.Store.Entries
	if len(all) == 0 {
		return catalog.Range{}
	}
	return catalog.Range{First: all[0].Index - min(s.Store.Skipped, all[0].Index-1), Last: all[len(all)-1].Index}
}

// Snapshot returns the snapshot that raft would restore. It is zero if there is none.
func (s *Server) Snapshot() Snapshot {
	if s.SnapshotMissing || s.Broken != "" && s.snapshot.Integrity() == Failed {
		return Snapshot{}
	}
	return s.snapshot
}

// LastAppended returns when a leader appended the server's last entry, by the leader's clock.
// It is zero if the entry does not say.
func (s *Server) LastAppended() time.Time {
	if all := s.Store.Entries; len(all) > 0 {
		return all[len(all)-1].Time()
	}
	return time.Time{}
}

// Time returns when the leader appended the entry, in UTC. It is zero if that is unknown.
func (e Entry) Time() time.Time {
	if e.Appended == 0 {
		return time.Time{}
	}
	return time.Unix(0, e.Appended).UTC()
}

// Latest returns the configuration that the server would use, committed or not.
func (s *Server) Latest() Configuration {
	if len(s.configs) == 0 {
		return Configuration{}
	}
	return s.configs[len(s.configs)-1]
}

// decidingConfigurations returns the configurations under which an entry may have been committed: the one
// before it, and the next one. There is no third, because committing the next one commits the entry.
func (s *Server) decidingConfigurations(index uint64) []Configuration {
	next, _ := configurationAt(s.configs, index+1)
	return s.configs[max(next-1, 0):min(next+1, len(s.configs))]
}

// isEmpty reports whether raft finds no state in the files (api.go, HasExistingState).
func (s *Server) isEmpty() bool {
	return s.Store.Term == 0 && len(s.Store.Entries) == 0 && len(s.Store.Snapshots) == 0
}

// mayHaveLost reports whether the server may have stored entries that its files no longer show.
func (s *Server) mayHaveLost() bool { return s.wiped || s.lacksLog() || s.Store.Damaged }

// lacksLog reports whether the server's log was deleted, or was not copied.
func (s *Server) lacksLog() bool { return s.Store.Format == "" }

// member returns the member with an ID.
func (c Configuration) member(id string) (m Member, ok bool) {
	if i := slices.IndexFunc(c.Members, func(m Member) bool { return m.ID == id }); i >= 0 && id != "" {
		return c.Members[i], true
	}
	return Member{}, false
}

func (c Configuration) isVoter(id string) bool {
	m, ok := c.member(id)
	return ok && !m.Nonvoter
}

// Voters returns the number of voters.
func (c Configuration) Voters() (n int) {
	for _, m := range c.Members {
		if !m.Nonvoter {
			n++
		}
	}
	return n
}

// Quorum returns the smallest majority of the voters.
func (c Configuration) Quorum() int { return election.Majority(c.Voters()) }

// sameMembers reports whether two lists have the same members in any order.
func sameMembers(a, b []Member) bool {
	byID := func(a, b Member) int { return cmp.Compare(a.ID, b.ID) }
	return slices.Equal(slices.SortedFunc(slices.Values(a), byID), slices.SortedFunc(slices.Values(b), byID))
}
