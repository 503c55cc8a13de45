package serverlog

import (
	"slices"
	"time"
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
