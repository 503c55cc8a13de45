package evidence

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// checkMoments looks for signs that the files are not all of the same moment, or are not complete.
// Copies of running servers often have none: a leader that was copied last looks like one that died
// with uncommitted entries.
func (c *Cluster) checkMoments() {
	if c.forked() { // the signs below assume one history, and so does counting who has an entry
		c.uneven = true
		return
	}
	why := cmp.Or(c.committedByFew(), c.leaderBehind())
	if why != "" {
		c.add(Mixed, "The files may have been copied while the servers were running, or a disk may have lost data.",
			why+" So the servers may have had more entries than you see.")
	}
	c.uneven = why != "" || slices.ContainsFunc(c.Servers, func(s *Server) bool { return len(s.Store.Problems) > 0 || s.isOutdated() })
}

// committedByFew describes a committed entry that a majority has not reached, or returns "".
func (c *Cluster) committedByFew() string {
	for _, s := range c.Servers {
		configs := s.decidingConfigurations(s.Committed)
		reached := func(config Configuration) bool {
			behind := c.voters(config).where(func(other *Server) bool { return other.Last.Index < s.Committed && !other.wiped })
			return config.Voters()-len(behind) >= config.Quorum()
		}
		// A recovery also commits entries, and its configuration has index 1.
		recovered := s.Committed == s.snapshot.Index && s.snapshot.Configuration.Index == 1 && len(s.log) == 0
		if len(configs) > 0 && !recovered && !slices.ContainsFunc(configs, reached) {
			return fmt.Sprintf("Entry %d is committed on %s, but no majority has it.", s.Committed, s.Name)
		}
	}
	return ""
}

// leaderBehind describes a leader that lacks one of its own entries, or returns "". A leader of
// hashicorp/raft stores an entry before it sends it (raft.go, dispatchLogs).
func (c *Cluster) leaderBehind() string {
	for _, leader := range c.Servers {
		term, votes := leader.Last.Term, 0
		for _, s := range c.Servers {
			if s.Store.Vote == (Vote{term, leader.Address}) {
				votes++
			}
		}
		if leader.Assumed || leader.wiped || leader.Store.Term != term || votes < leader.Latest().Quorum() || len(leader.configs) == 0 {
			continue
		}
		if ahead := mostUpToDate(c.Servers); leader.Latest().isVoter(ahead.ID) && ahead.Last.Term == term && ahead.Last.Index > leader.Last.Index {
			return fmt.Sprintf("%s has entry %d, but its leader %s does not.", ahead.Name, ahead.Last.Index, leader.Name)
		}
	}
	return ""
}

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
