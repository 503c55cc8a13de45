package serverlog

import (
	"slices"
	"sort"
	"time"

	"raftscope/internal/base/human"
)

// roleRule returns the role that a server must have to write a line, and the role that it has after it.
// Either is empty if the line does not tell.
//
// Only lines of raft's main goroutine count. The goroutines that replicate can log long after a step-down.
func roleRule(r *record) (needs, leaves Role) {
	switch r.Kind {
	case Started, BecameFollower:
		return "", Follower
	case CannotCampaign:
		return Follower, Follower
	case HeartbeatTimeout:
		return Follower, Candidate
	case BecameCandidate: // a follower can skip the timeout, if the leader transfers its leadership
		return "", Candidate
	case ElectionTimeout, VotedForSelf, AskedForVote, VotesNeeded, GotVote, DeniedVote, Won, Lost:
		return Candidate, Candidate
	case SawNewerTerm:
		return Candidate, Follower
	case BecameLeader:
		return Candidate, Leader
	case AddedPeer, RemovedPeer, Reconfigured, NoContact, Transferring, UserRestored:
		return Leader, Leader
	case SteppedDown:
		if r.Reason == Shutdown {
			return Leader, Stopped
		}
		return Leader, Follower
	case Panicked, Died, StartFailed:
		return "", Stopped
	}
	return "", ""
}

// likelyRole returns the role that a line suggests, for a server whose role is unknown.
func likelyRole(r *record) Role {
	switch {
	case r.Reason == HasLeader && r.Leader == r.Server,
		r.Kind == Pipelining, r.Kind == AppendRejected, r.Kind == SendingSnapshot, r.Kind == PeerNewerTerm, r.Kind == RequestFailed && r.Reason != Vote:
		return Leader
	case r.Reason == HasLeader, r.Kind == LogMismatch, r.Kind == Truncated, r.Kind == SnapshotArriving, r.Kind == InstalledSnapshot:
		return Follower
	}
	return ""
}

// followRoles sets the role in each record, and finds the gaps.
func (v *server) followRoles() {
	var (
		role     Role
		campaign uint64    // the term of the current candidacy
		proven   time.Time // when a line last showed the role
		alive    time.Time // when the process last logged something that it does not log while it starts
	)
	for i, rec := range v.records {
		needs, leaves := roleRule(rec)
		if rec.afterDrop && i > 0 {
			v.addGap(v.records[i-1].At, rec.At, GapThinned)
			role = ""
		}
		switch {
		case rec.thinned && leaves != "" && needs != leaves:
			v.addGap(rec.At, rec.Until, GapThinned)
		case rec.Kind == Started && !alive.IsZero():
			v.addGap(alive, rec.At, GapRestart)
		case role != "" && needs != "" && needs != role,
			rec.Kind == BecameCandidate && role == Leader,
			// A candidate that learns of a newer term becomes a follower first.
			rec.Kind == BecameCandidate && campaign > 0 && rec.Term > campaign+1:
			v.addGap(proven, rec.At, GapMissing)
			campaign = 0
		}
		switch {
		case rec.Kind == BecameCandidate && !rec.thinned:
			campaign = rec.Term
		case rec.Kind == Won && !rec.PreVote && rec.Term > 0:
			campaign = rec.Term
		case rec.Kind == Won && !rec.PreVote, rec.Kind == BecameLeader:
			if !v.gapIn(rec.At, rec.At) {
				rec.Term = campaign
			}
		case leaves != "" && leaves != Candidate, rec.thinned && leaves != "":
			campaign = 0
		}
		if leaves != "" {
			role = leaves
			if rec.Kind != ElectionTimeout {
				proven = rec.Until
			}
		} else if role == "" || role == Stopped && !atStart(rec.Kind) {
			role, proven = likelyRole(rec), rec.At
		}
		rec.Role = role
		if !atStart(rec.Kind) || endsProcess(rec.Kind) && !alive.IsZero() {
			alive = later(alive, rec.Until)
		}
	}
	for _, rec := range v.records {
		if _, leaves := roleRule(rec); leaves == "" && v.gapIn(rec.At, rec.At) {
			rec.Role = ""
		}
	}
}

// atStart reports whether a process can log such a line before "initial configuration".
func atStart(k Kind) bool {
	return k == Other || isAlarm(k) || k == Restoring || k == Restored || k == Recovered || k == SnapshotFailed || k == DiskFailed
}

// addGap adds a gap, or extends the last one. Gaps do not overlap.
func (v *server) addGap(from, to time.Time, why GapCause) {
	if from.After(to) {
		from = to
	}
	if n := len(v.Gaps); n > 0 && from.Before(v.Gaps[n-1].To) {
		if last := &v.Gaps[n-1]; last.Why == why || !to.After(last.To) {
			last.To = later(last.To, to)
			return
		}
		from = v.Gaps[n-1].To
	}
	v.Gaps = append(v.Gaps, Gap{from, to, why})
}

func (r *reader) noteGaps(all []*server) {
	for _, v := range all {
		missing := 0
		for _, g := range v.Gaps {
			if g.Why == GapMissing {
				missing++
			}
		}
		quiet := !slices.ContainsFunc(v.records, func(rec *record) bool { return rec.Line.Level != "WARN" && rec.Line.Level != "ERROR" })
		switch {
		case missing > 0 && quiet:
			r.note("The log of %s has only warnings and errors. Raft logs changes of role as INFO, so its role is often unknown.", v.Name)
		case missing > 0:
			r.note("The log of %s lacks lines in %s. Its role is unknown there.", v.Name, human.Count(missing, "place"))
		}
	}
}

// gapsIn returns the gaps that end after one time and start before another.
func (s *Server) gapsIn(from, to time.Time) []Gap {
	rest := s.Gaps[sort.Search(len(s.Gaps), func(i int) bool { return s.Gaps[i].To.After(from) }):]
	return rest[:sort.Search(len(rest), func(i int) bool { return !rest[i].From.Before(to) })]
}

func (s *Server) gapIn(from, to time.Time) bool { return len(s.gapsIn(from, to)) > 0 }
