package serverlog

import (
	"sort"
	"time"

	"raftscope/internal/base/human"
)

// roleTracker follows the role of a server from line to line, and finds the gaps.
type roleTracker struct {
	*serverBuilder
	shows    Coverage // at the current line
	role     Role
	campaign uint64    // the term of the current candidacy
	asked    time.Time // when a line last showed that term; zero after a timeout
	won      bool      // it has won, and has not logged its new role yet
	previous time.Time // of the last line
	proven   time.Time // when a line last showed the role
	alive    time.Time // when the process last logged something that it does not log while it starts

	missing int // gaps for which lines are missing
}

// followRoles sets the role in each record in memory.
func (v *serverBuilder) followRoles() {
	f := roleTracker{serverBuilder: v}
	for _, rec := range v.records {
		f.follow(rec, kindMeaningOf(&rec.Event))
	}
	for _, rec := range v.records {
		v.doubtRole(&rec.Event)
	}
}

// follow sets the role and the traits in the next record.
func (f *roleTracker) follow(rec *lineRecord, general kindMeaning) {
	f.shows = f.ShowsAt(rec.At)
	s := f.senseHere(&rec.Event, general)
	needs, leaves := s.needs, s.leaves
	switch rec.traits = s.traits; {
	case f.won && rec.Kind == BecameLeader:
		needs = Leader
	case f.shows.Leading || leaves != "":
	case rec.hasTrait(following): // such a log lacks "entering follower state"
		needs, leaves = Follower, Follower
	case showsOffice(&rec.Event): // and "entering leader state"
		needs, leaves = Leader, Leader
	}
	if rec.afterDrop && !f.previous.IsZero() {
		f.addGap(f.previous, rec.At, GapThinned)
		f.role, f.campaign = "", 0
	}
	switch {
	case (rec.Kind == Started || rec.Kind == Launched && !f.shows.Info) && !f.alive.IsZero():
		f.addGap(f.alive, rec.At, GapRestart)
	case f.role != "" && needs != "" && needs != f.role,
		rec.Kind == BecameCandidate && f.role == Leader,
		// A candidate that learns of a newer term becomes a follower first.
		rec.Kind == BecameCandidate && f.campaign > 0 && rec.Term > f.campaign+1:
		before := len(f.Gaps)
		f.addGap(f.proven, rec.At, GapMissing)
		f.campaign, f.missing = 0, f.missing+len(f.Gaps)-before
	}
	f.followTerm(rec, leaves)
	if leaves != "" {
		f.role, f.won = leaves, rec.hasTrait(winning) && leaves == Candidate
		if rec.Kind != ElectionTimeout || f.proven.IsZero() {
			f.proven = rec.Until
		}
	} else if f.role == "" || f.role == Stopped && !rec.hasTrait(early) {
		f.role, f.proven = "", rec.At
		if rec.hasTrait(leading | replicating) {
			f.role = Leader
		} else if rec.hasTrait(following) {
			f.role = Follower
		}
	}
	if rec.Kind == Launched && !f.shows.Info { // raft starts without a line
		f.role = ""
	}
	if rec.Role, f.previous = f.role, rec.At; f.won {
		f.role = Leader
	}
	if !rec.hasTrait(early) || endsProcess(rec.Kind) && !f.alive.IsZero() {
		f.alive = later(f.alive, rec.Until)
	}
}

// senseHere returns what a line means in this log. The application hears late of a change, so raft's own lines count if they are on.
func (f *roleTracker) senseHere(e *Event, s kindMeaning) kindMeaning {
	switch {
	case f.shows.Info && isLeaderNews(e.Kind):
		return kindMeaning{traits: early | upkeep}
	case e.Kind == KnowsNoLeader && f.role == Leader:
		s.leaves = Follower
	}
	return s
}

// followTerm gives a win the term of its campaign, unless an excerpt may lack other campaigns between them.
func (f *roleTracker) followTerm(rec *lineRecord, leaves Role) {
	switch {
	case rec.Kind == BecameCandidate, rec.hasTrait(winning) && rec.Term > 0:
		f.campaign, f.asked = rec.Term, rec.At
	case rec.hasTrait(winning) && rec.At.Sub(f.asked) < repeatWindow:
		rec.Term = f.campaign
	case rec.Kind == ElectionTimeout:
		f.asked = time.Time{}
	case leaves != "" && leaves != Candidate:
		f.campaign = 0
	}
}

// doubtRole removes the role from a line in a gap, unless the line itself shows it. Only later lines reveal a gap.
func (s *Server) doubtRole(e *Event) {
	if s.Gaps != nil && s.gapIn(e.At, e.At) && kinds[e.Kind].leaves == "" {
		e.Role = ""
	}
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

func (r *storyReader) noteGaps(f *roleTracker) {
	switch {
	case f.missing > 0 && !f.Shows.Leading:
		r.note("The log of %s has only warnings and errors. Raft logs changes of role as INFO, so its role is often unknown.", f.Name)
	case f.missing > 0 && f.Shows.Info:
		r.note("The log of %s lacks lines in %s. Its role is unknown there.", f.Name, human.Count(f.missing, "place"))
	}
}

// gapsIn returns the gaps that end after one time and start before another.
func (s *Server) gapsIn(from, to time.Time) []Gap {
	rest := s.Gaps[sort.Search(len(s.Gaps), func(i int) bool { return s.Gaps[i].To.After(from) }):]
	return rest[:sort.Search(len(rest), func(i int) bool { return !rest[i].From.Before(to) })]
}

func (s *Server) gapIn(from, to time.Time) bool { return len(s.gapsIn(from, to)) > 0 }
