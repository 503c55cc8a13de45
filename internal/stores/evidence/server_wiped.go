package evidence

import (
	"slices"
	"time"
)

// Wipe is a server that has no data, or that has lost its data before.
type Wipe struct {
	Server *Server
	Empty  bool      // its files have no data. It can also be a new server.
	At     time.Time // when its log shows it to come back empty; zero if it does not
}

// noteWipes sets Wiped.
func (c *Cluster) noteWipes(known []Identity) {
	for _, s := range slices.Concat(c.Servers, c.Absent) {
		w := Wipe{Server: s, Empty: s.Store != nil && s.hasNoData(), At: identity(s, known).LostData}
		if w.Empty || !w.At.IsZero() {
			s.wiped = true
			c.Wiped = append(c.Wiped, w)
		}
	}
}

// hasNoData reports whether a server has got no entry from a leader. Its term says nothing, because any request sets one.
func (s *Server) hasNoData() bool {
	if s.Last.Index == 1 {
		return s.rejoined
	}
	return len(s.Store.Entries) == 0 && len(s.Store.Snapshots) == 0 && !s.Store.Damaged
}

// hasRejoined reports whether a member has only its own entry 1, and that is not the cluster's.
// A server that joins Vault writes one, with the members of that moment.
func (c *Cluster) hasRejoined(s *Server) bool {
	return s.Last.Index == 1 && s.Voter && c.configurationOf(s).Index > 1 && sameIDs(s.Latest(), c.configurationOf(s))
}

func (c *Cluster) findWipes() {
	for _, w := range c.Wiped {
		s := w.Server
		text := s.Name + " has lost its data: it came back empty."
		more := ""
		switch {
		case w.Empty && s.Last.Index == 1:
			text = s.Name + " is empty: it only has a first configuration."
		case w.Empty:
			text = s.Name + " is empty: it has no entries and no snapshot."
		case s.Store != nil:
			more = "It has received entries since."
		}

		if w.Empty && w.At.IsZero() {
			more = "It is new, or its data was deleted."
		} else if w.Empty {
			more = "Its server log shows that it had data before."
		}

		if s.Voter {
			more += " A voter that forgets its entries can help to elect a leader that lacks committed ones."
			if w.Empty {
				more += " Start it only after the others have a leader."
			}
		} else if c.isRemoved(s) {
			more += " It is not a member: the configuration lacks its ID."
		}
		c.addAbout(s, Wiped, 0, text, more)
	}
}
