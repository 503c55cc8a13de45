package serverlog

import (
	"sort"
	"time"

	"raftscope/internal/base/human"
)

// roleRule returns the role that a server must have to write a line, and the role that it has after it.
// Either is empty if the line does not tell.
//
// Only lines of raft's main goroutine count. The goroutines that replicate can log long after a step-down.
func roleRule(r *Event) (needs, leaves Role) {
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

// follower follows the role of a server from line to line, and finds the gaps.
type follower struct {
	*server
	role     Role
	campaign uint64    // the term of the current candidacy
	previous time.Time // of the last line
	proven   time.Time // when a line last showed the role
	alive    time.Time // when the process last logged something that it does not log while it starts

	missing   int  // gaps for which lines are missing
	talkative bool // a line is neither a warning nor an error
}

// followRoles sets the role in each record in memory.
func (v *server) followRoles() {
	f := follower{server: v}
	for _, rec := range v.records {
		f.follow(rec)
	}
	for _, rec := range v.records {
		v.doubtRole(&rec.Event)
	}
}

// follow sets the role in the next record.
func (f *follower) follow(rec *record) {
	needs, leaves := roleRule(&rec.Event)
	if rec.afterDrop && !f.previous.IsZero() {
		f.addGap(f.previous, rec.At, GapThinned)
		f.role, f.campaign = "", 0
	}
	switch {
	case rec.Kind == Started && !f.alive.IsZero():
		f.addGap(f.alive, rec.At, GapRestart)
	case f.role != "" && needs != "" && needs != f.role,
		rec.Kind == BecameCandidate && f.role == Leader,
		// A candidate that learns of a newer term becomes a follower first.
		rec.Kind == BecameCandidate && f.campaign > 0 && rec.Term > f.campaign+1:
		before := len(f.Gaps)
		f.addGap(f.proven, rec.At, GapMissing)
		f.campaign, f.missing = 0, f.missing+len(f.Gaps)-before
	}
	switch {
	case rec.Kind == BecameCandidate, rec.Kind == Won && !rec.PreVote && rec.Term > 0:
		f.campaign = rec.Term
	case rec.Kind == Won && !rec.PreVote, rec.Kind == BecameLeader:
		if !f.gapIn(rec.At, rec.At) {
			rec.Term = f.campaign
		}
	case leaves != "" && leaves != Candidate:
		f.campaign = 0
	}
	if leaves != "" {
		f.role = leaves
		if rec.Kind != ElectionTimeout {
			f.proven = rec.Until
		}
	} else if f.role == "" || f.role == Stopped && !atStart(rec.Kind) {
		f.role, f.proven = likelyRole(rec), rec.At
	}
	rec.Role, f.previous = f.role, rec.At
	if !atStart(rec.Kind) || endsProcess(rec.Kind) && !f.alive.IsZero() {
		f.alive = later(f.alive, rec.Until)
	}
	f.talkative = f.talkative || rec.Line.Level != "WARN" && rec.Line.Level != "ERROR"
}

// doubtRole removes the role from a line in a gap, unless the line itself shows it. Only later lines reveal a gap.
func (s *Server) doubtRole(e *Event) {
	if _, leaves := roleRule(e); leaves == "" && s.gapIn(e.At, e.At) {
		e.Role = ""
	}
}

// atStart reports whether a process can log such a line before "initial configuration".
func atStart(k Kind) bool {
	return k == Other || isAlarm(k) || k == Restoring || k == Restored || k == Recovered || k == SnapshotFailed || k == DiskFailed
}

// addGap adds a gap, or extends the last one. Gaps do not overlap.
func (v *Server) addGap(from, to time.Time, why GapCause) {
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

func (r *reader) noteGaps(f *follower) {
	switch {
	case f.missing > 0 && !f.talkative:
		r.note("The log of %s has only warnings and errors. Raft logs changes of role as INFO, so its role is often unknown.", f.Name)
	case f.missing > 0:
		r.note("The log of %s lacks lines in %s. Its role is unknown there.", f.Name, human.Count(f.missing, "place"))
	}
}

// gapsIn returns the gaps that end after one time and start before another.
func (s *Server) gapsIn(from, to time.Time) []Gap {
	rest := s.Gaps[sort.Search(len(s.Gaps), func(i int) bool { return s.Gaps[i].To.After(from) }):]
	return rest[:sort.Search(len(rest), func(i int) bool { return !rest[i].From.Before(to) })]
}

func (s *Server) gapIn(from, to time.Time) bool { return len(s.gapsIn(from, to)) > 0 }
