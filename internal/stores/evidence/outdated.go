package evidence

import (
	"fmt"
	"time"
)

// LoggedProgress is how far a server got, according to its own log. Raft stores both values before it logs them.
type LoggedProgress struct {
	Term     uint64    // of the last election that it won
	Snapshot uint64    // the last entry in the last snapshot that it took
	At       time.Time // of the later of these lines; zero if it cannot be compared with the times of entries
}

// noteOutdated finds the servers that have run since their files were copied.
func (c *Cluster) noteOutdated(known []Identity) {
	for _, s := range c.Servers {
		reached := identity(s, known).Reached
		hasLostState := s.wiped || s.hasNoData() || s.lacksLog() || s.Store.Term == 0
		isOfEarlierCluster := !reached.At.IsZero() && s.LastAppended().After(reached.At)

		switch {
		case hasLostState || isOfEarlierCluster:
		case reached.Term > s.Store.Term:
			s.outdated = fmt.Sprintf("It has won term %d, but its files end in term %d.", reached.Term, s.Store.Term)
		case reached.Snapshot > s.Last.Index:
			s.outdated = fmt.Sprintf("It has taken a snapshot up to entry %d, but its files end at entry %d.", reached.Snapshot, s.Last.Index)
		}
		if s.isOutdated() {
			c.addAbout(s, Mixed, 0, "The files of "+s.Name+" are older than its server log.", s.outdated+" Collect the files again, unless it has lost that data.")
		}
	}
}

func (s *Server) isOutdated() bool { return s.outdated != "" }
