package evidence

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// Death is the line of a server log in which the server dies of its files. No later line shows it at work.
type Death struct {
	At    time.Time `json:"-"` // zero if it cannot be compared with the times of entries
	File  string    `json:"file"`
	Line  int       `json:"line"`
	Error string    `json:"error"`
}

// noteDeaths gives each server its Death, unless its files are newer than that.
func (c *Cluster) noteDeaths(known []Identity) {
	for _, s := range c.Servers {
		// A server that fails to start may never log its ID, so the name counts too.
		death := cmp.Or(identity(s, known).Death, identityNamed(s.Name, known).Death)
		if death == nil || s.hasNoData() {
			continue
		}

		ranSince := !death.At.IsZero() && s.LastAppended().After(death.At.Add(catchUpMax))
		if !ranSince {
			s.death = death
		}
	}
}

// isUnfit reports whether a server's files are or may be damaged. Such a server is never recommended.
func (s *Server) isUnfit() bool { return s.mayFail() || s.isSuspect }

// mayFail reports whether a server's files may fail it in a recovery.
func (s *Server) mayFail() bool {
	return s.integrity() == Failed || s.death != nil || s.hasDamagedLog()
}

// hasDamagedLog reports whether raft can hit damage in the log. A snapshot of those entries is no help, because a recovery deletes
// the whole log, and bbolt reads the pages for that.
func (s *Server) hasDamagedLog() bool { return s.Store.Damaged || s.Store.logState == LastWriteDamaged }

// onlySnapshotFails reports whether a server's snapshot fails, but all entries that it had still count in the comparison.
func (s *Server) onlySnapshotFails() bool {
	newest, _ := s.newestSnapshot()
	return newest.Integrity() == Failed && newest.Index > 0 && s.Last.Index >= newest.Index
}

func (g ServerGroup) unfit() ServerGroup   { return g.where((*Server).isUnfit) }
func (g ServerGroup) failing() ServerGroup { return g.where((*Server).mayFail) }
func (g ServerGroup) fit() ServerGroup     { return g.without(g.unfit()...) }

func (s *Server) cannotRestore(snap Snapshot) string {
	if snap.Index == 0 {
		return s.Name + " cannot restore its snapshot: " + cleanText(snap.Problem) + "."
	}
	return fmt.Sprintf("%s cannot restore its snapshot up to entry %d: %s.", s.Name, snap.Index, cleanText(snap.Problem))
}

// unfitText says why a server may fail.
func (s *Server) unfitText() string {
	if s.integrity() != Failed && s.death == nil {
		return "The raft log of " + s.Name + " is damaged."
	}
	if s.integrity() != Failed {
		return fmt.Sprintf("%s died of its files, and nothing shows it at work since. %s:%d says: %s.",
			s.Name, cleanText(s.death.File), s.death.Line, strings.TrimSuffix(cleanText(s.death.Error), "."))
	}

	newest, _ := s.newestSnapshot()
	text := s.cannotRestore(newest)
	switch {
	case s.death != nil:
		text += fmt.Sprintf(" It died of its files (%s:%d).", cleanText(s.death.File), s.death.Line)
	case s.Broken != "":
		text += " It cannot start from these files."
	case s.Snapshot().Index > 0 && s.snapshot.Integrity() != Failed:
		text += " Raft can fall back on an older one."
	}
	return text
}

// doubtUnfit adds a doubt for each server that may fail, first for the kept ones. The other unfit ones have a finding.
func (r *Recovery) doubtUnfit() {
	for _, s := range r.Keep.failing() {
		r.Doubts = append(r.Doubts, s.unfitText())
	}
	for _, s := range r.leftOut().failing() {
		r.Doubts = append(r.Doubts, s.unfitText()+" "+s.Name+" is left out.")
	}
}

// leftOut returns the servers with files that are not kept.
func (r *Recovery) leftOut() ServerGroup { return r.cluster.Servers.without(r.Keep...) }

// unfitHeadline is the headline if unfit servers are kept.
func (r *Recovery) unfitHeadline(unfit ServerGroup) (text, more string) {
	why, loses := "a recovery from "+verb(unfit, "its", "their")+" files can fail.", "Even if it works, you can lose "
	if len(unfit.failing()) == 0 {
		why, loses = verb(unfit, "its raft log", "their raft logs")+" may be damaged.", " You can lose "
		more = "A recovery can replace acknowledged writes with the damaged contents."
	}

	text = "Do not keep " + listWithOr(unfit) + ": " + why
	if most := r.worst(); len(most.Lost) > 0 {
		more += loses + r.lostText(most) + "."
	}
	if r.Unseen {
		more += " " + human.Capital(r.unseenText())
	}
	if len(r.cluster.worthKeeping().fit()) == 0 {
		more += " No server here is safe to keep. Look for another server, an intact copy or a backup."
	}
	return text, strings.TrimSpace(more)
}

// warnOfUnfit says so if leaving out the unfit servers costs entries.
func (r *Recovery) warnOfUnfit() {
	limit := r.lost(r.worst())
	for _, choice := range r.Better {
		limit = min(limit, r.lost(r.cluster.outcome(choice.Keep[0])))
	}

	ahead := r.leftOut().unfit().where(func(s *Server) bool { return r.lost(r.cluster.outcome(s)) < limit })
	if len(ahead) > 0 {
		r.warnf("%s %s entries that this recovery can lose. If you can repair %s files, do that first, and run recover again.",
			list(ahead), verb(ahead, "has", "have"), verb(ahead, "its", "their"))
	}
}
