package serverlog

import (
	"slices"
	"time"

	"raftscope/internal/sidejobs/incident/serverlog/envelope"
)

// StoredState is what the data directories say about terms and members. It overrules what the lines only suggest, but not what they prove:
// the directories can be newer or older than the logs. The zero value says nothing.
type StoredState struct {
	Term uint64    // the highest one that a server is in
	Led  []LedTerm // by term

	Members     []Member // of the newest configuration
	EverMembers []Member // of all configurations
	Joined      []string // the names of the directories that have a configuration
}

// LedTerm is a term with entries, so a server has led in it. Its times are by that server's clock, and zero if no entry has them.
type LedTerm struct {
	Term  uint64
	Began time.Time // of the no-op with which each leadership begins
	Last  time.Time // of its last entry
}

// newest returns zero if no term has entries.
func (s *StoredState) newest() LedTerm {
	if len(s.Led) == 0 {
		return LedTerm{}
	}
	return s.Led[len(s.Led)-1]
}

func (s *StoredState) voters() (n int) {
	for _, m := range s.Members {
		if !m.Nonvoter {
			n++
		}
	}
	return n
}

// lists reports whether the newest configuration has a server.
func (s *StoredState) lists(v *Server) bool { return slices.ContainsFunc(s.Members, v.is) }

// is reports whether a server is a member. Without an ID, its address or its name tells.
func (s *Server) is(m Member) bool {
	if s.ID != "" {
		return s.ID == m.ID
	}
	return s.Address == m.Address || s.Name == m.Name
}

// identifyMembers gives an ID to each log of a directory that can only be one member's. Otherwise, the lines that mention that
// member would add a server that does not exist.
func (d *serverDirectory) identifyMembers(logs []*serverBuilder, names []string, stored *StoredState) {
	candidates := &serverDirectory{servers: d.servers, pairs: slices.Clone(d.pairs)}
	for _, m := range stored.EverMembers {
		candidates.pairs = append(candidates.pairs, idAddress{serverRef: serverRef{m.ID, m.Address}})
	}

	for found := true; found; {
		found = false
		for i, v := range logs {
			if v.ids != nil || v.addresses != nil || !slices.Contains(stored.Joined, names[i]) {
				continue
			}

			v.adopt(candidates.only(v, func(serverRef) bool { return true }))
			found = found || v.ids != nil
		}
	}
}

// storedComparison is what a chronicle needs to compare its lines with the data directories.
type storedComparison struct {
	stored     StoredState
	sameClock  bool   // the times of lines and of entries can be compared
	loggedTerm uint64 // the highest one in a campaign or a win
	wonTerm    uint64 // the highest one in a win

	overrides storedOverrides // only known after the last line
}

// storedOverrides is where the directories know better than the logs.
type storedOverrides struct {
	term      uint64    // a later one than that of the last leader in the logs, or 0
	led       bool      // it has had a leader
	began     time.Time // when that one won; zero if unknown
	afterLogs bool      // that was after the last line

	stillMembers []string // that a leader has proposed to remove
	nonMembers   []string // whose removal no line shows
}

// doubtsEnd reports whether the later term may have begun before the logs end.
func (o *storedOverrides) doubtsEnd() bool { return o.term > 0 && !o.afterLogs }

// compareWith gives a chronicle the directories, unless the IDs in its lines are of another cluster.
func (c *chronicle) compareWith(stored StoredState) {
	hasID := func(m *chronicleServer) bool { return m.ID != "" }
	isListed := func(m *chronicleServer) bool { return slices.ContainsFunc(stored.EverMembers, m.is) }
	if stored.EverMembers != nil && slices.ContainsFunc(c.members, hasID) && !slices.ContainsFunc(c.members, isListed) {
		return
	}

	c.stored = stored
	c.covered = c.covered && len(c.members) >= stored.voters()
	c.sameClock = !slices.ContainsFunc(c.members, func(m *chronicleServer) bool {
		return m.Clock.Offset != 0 || slices.ContainsFunc(m.streams, func(s *logStream) bool { return s.form != envelope.Zoned })
	})
}

// followTerms reads a campaign or a win. A win at the time of a no-op shows that a log without a time zone is in UTC.
func (c *chronicle) followTerms(e *Event) {
	c.loggedTerm = max(c.loggedTerm, e.Term)
	if !e.hasTrait(winning) {
		return
	}

	c.wonTerm = max(c.wonTerm, e.Term)
	c.sameClock = c.sameClock || slices.ContainsFunc(c.stored.Led, func(t LedTerm) bool { return t.Began.Sub(e.At).Abs() <= maxError })
}

// entriesShowLeader reports whether a server has won in the middle of a vacancy.
func (c *chronicle) entriesShowLeader(v *leaderVacancy) bool {
	return c.sameClock && slices.ContainsFunc(c.stored.Led, func(t LedTerm) bool {
		return t.Term > v.lastTerm && t.Began.After(v.From) && v.To.Sub(t.Began) > maxError
	})
}

// findLaterTerm looks for a term in the directories whose leader the logs do not name.
func (c *chronicle) findLaterTerm() {
	newest := c.stored.newest()
	o := &c.overrides
	switch {
	case c.followsLastLeader(newest):
		o.term = newest.Term
		o.led = true
		if c.sameClock {
			o.began = newest.Began
			o.afterLogs = newest.Began.After(c.end)
		}
	case c.leader != nil && c.loggedTerm > 0 && c.leader.term > 0 && c.stored.Term > c.loggedTerm:
		o.term = c.stored.Term
	case c.leader != nil && c.wroteLast(c.leader) && c.stored.Term > max(c.loggedTerm, newest.Term):
		o.term = c.stored.Term
	}
}

// wroteLast reports whether the newest entries reach into a server's leadership, so that they tell its term.
func (c *chronicle) wroteLast(m *chronicleServer) bool {
	return c.sameClock && m.reign != nil && m.reign.start().At.Sub(c.stored.newest().Last) <= maxError
}

// followsLastLeader reports whether a term began after that of the last leader in the logs or, without one, in their last vacancy.
func (c *chronicle) followsLastLeader(t LedTerm) bool {
	last := c.lastLeader
	hasTime := c.sameClock && !t.Began.IsZero()
	switch {
	case t.Term <= c.wonTerm:
		return false
	case last != nil && last.term > 0:
		return true
	case last != nil:
		return hasTime && t.Began.Sub(c.ledAt) > resolution
	case c.vacancy == nil:
		return false
	case hasTime:
		return t.Began.After(c.vacancy.From)
	}
	return c.loggedTerm > 0 && t.Term >= c.loggedTerm
}

// checkMembers compares the members at the end of the logs with the configuration.
func (c *chronicle) checkMembers() {
	o := &c.overrides
	for _, m := range c.members {
		isListed := c.stored.lists(&m.Server)
		switch {
		case m.removed && isListed:
			c.doubtRemoval(m)
		case !m.removed && !isListed && c.stored.Members != nil && slices.ContainsFunc(c.stored.EverMembers, m.is):
			o.nonMembers = append(o.nonMembers, m.Name)
		}
	}
}

// doubtRemoval takes back a removal, if the directories are newer than its line. That line only proposes it.
func (c *chronicle) doubtRemoval(m *chronicleServer) {
	newest := c.stored.newest()
	hasLaterTerm := m.removedTerm > 0 && newest.Term > m.removedTerm
	hasLaterEntry := c.sameClock && newest.Last.Sub(m.removedAt) > maxError
	if hasLaterTerm || hasLaterEntry {
		m.removed = false
		c.overrides.stillMembers = append(c.overrides.stillMembers, m.Name)
	}
}

// withoutLogs returns the servers of the lines and of the configuration that have no log.
func (c *chronicle) withoutLogs() (names []string) {
	anonymous := 0
	for _, m := range c.members {
		if !m.HasLog() {
			names = append(names, m.Name)
		} else if m.ID == "" {
			anonymous++
		}
	}

	var unmentioned []string
	for _, listed := range c.stored.Members {
		if !slices.ContainsFunc(c.members, func(m *chronicleServer) bool { return m.is(listed) }) {
			unmentioned = append(unmentioned, listed.Name)
		}
	}
	if len(unmentioned) > anonymous {
		names = append(names, unmentioned...)
	}
	return names
}
