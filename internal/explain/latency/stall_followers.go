package latency

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A path follows one follower: the one that completed the majority, or else the one that is likely to. That guess can turn out
// wrong, so during a stall the cause names all late followers. Then it is the same whichever of them a path follows.

// addStalled adds a stretch that may overlap stalls. It divides it wherever the cause of a late follower changes.
func (t *tracer) addStalled(s Stretch) {
	late := t.lateDuring(s.From, s.end())
	for end := s.end(); ; {
		kept, until := late.advance(s.From)
		s.Took = min(until, end) - s.From
		named := s.among(kept)
		t.record(&named)
		if until >= end {
			return
		}
		s.From = until
	}
}

// latePaths has what kept each late follower, in the order of time.
type latePaths [][]Stretch

func (t *tracer) lateDuring(from, to sm.Time) (all latePaths) {
	for _, s := range stallsIn(t.stalls, from, to) {
		all = slices.Grow(all, len(s.late))
		for _, voter := range s.late {
			facts.Overlap(from, to, s.From, voter.until, func(from, to sm.Time) {
				all = append(all, t.recallKept(voter.node, from, to))
			})
		}
	}
	return all
}

// whatKept returns the waits for a follower in some time, without those that have their root elsewhere or have no known root.
func (t *tracer) whatKept(peer string, from, to sm.Time) (path []Stretch) {
	// The instant in which the leader builds a retry belongs to the wait before it, so that one must be known.
	start := from
	if from < to {
		start -= 2 * t.sendTime()
	}
	other := t.freshFollower(Part{Stage: Majority, From: from, Took: to - from})
	other.sender(other.link(peer), false, start, to)
	lineUp(other.path, start)

	path = other.path[:0]
	for _, s := range other.path {
		if s.Own && len(path) > 0 {
			path[len(path)-1].Took += s.Took
		} else {
			path = append(path, s)
		}
	}
	if from < to {
		path = within(path, from, to)
	} else {
		path = slices.Clone(path) // the next call overwrites the other tracer's path
	}
	return slices.DeleteFunc(path, func(s Stretch) bool { return s.Cause.Node != peer || s.Unnamed() })
}

// freshFollower returns a tracer for whatKept. It keeps nothing from the last call but its memory, because a stall has many calls.
func (t *tracer) freshFollower(p Part) *tracer {
	if t.follower == nil {
		t.follower = new(tracer)
	}

	f := t.follower
	*f = tracer{v: t.v, explains: true, exec: t.exec, part: p, path: f.path[:0], presence: f.presence[:0]}
	return f
}

// advance drops what is over at a time. It returns what keeps the followers then, and when any of that changes.
func (all latePaths) advance(at sm.Time) (kept []Stretch, until sm.Time) {
	until = forever
	kept = make([]Stretch, 0, len(all))
	for i, path := range all {
		for len(path) > 0 && path[0].From < at && path[0].end() <= at {
			path = path[1:]
		}
		all[i] = path

		switch {
		case len(path) == 0:
		case path[0].From > at:
			until = min(until, path[0].From)
		default:
			kept = append(kept, path[0])
			until = min(until, max(at+1, path[0].end()))
		}
	}
	return kept, until
}

// among adds the other late followers to a stretch about one of them. kept has a stretch for each.
func (s Stretch) among(kept []Stretch) Stretch {
	i := slices.IndexFunc(kept, func(x Stretch) bool { return x.Cause.Node == s.Cause.Node })
	if i < 0 || !slices.ContainsFunc(kept, Stretch.isObstacle) { // followers that are all busy only take turns
		return s
	}
	if isUsualTrip := s.Own && s.Stage != FollowerDisk && !kept[i].isObstacle(); isUsualTrip {
		return s
	}

	s.Others = slices.Delete(kept, i, i+1)
	causes := make([]Cause, len(s.Others))
	for k, other := range s.Others {
		causes[k] = other.Cause
	}
	s.Cause = s.Cause.or(causes)
	return s
}

// isObstacle reports whether a wait for a follower goes back to a fault, a failure or a full link, and not to work that takes
// its time.
func (s Stretch) isObstacle() bool {
	return s.Cause.Resource == OnBandwidth || slices.ContainsFunc(s.Chain, func(b Blocker) bool {
		switch b.(type) {
		case Absent, Halted, Fault, Loss, FailingDisk, Setback, Backoff, Deadlock:
			return true
		}
		return false
	})
}

// orOthers ends a sentence with the followers that its chain does not name: ", or for the offline node n2".
func (s Stretch) orOthers() string {
	isOnlyCause := len(s.Chain) == 0 && !s.Own // its name has all of them
	if s.Cause.among == "" || isOnlyCause {
		return ""
	}

	namesAbsent := false
	if len(s.Chain) > 0 {
		_, namesAbsent = s.Chain[0].(Quorum)
	}
	others := slices.DeleteFunc(s.Cause.Alternatives(), func(c Cause) bool {
		return c.Node == s.Cause.Node || namesAbsent && c.Resource.isAbsence()
	})
	if len(others) == 0 {
		return ""
	}

	var alike []string
	for _, other := range s.Others {
		if own := problemOf(s.Root()); own != nil && own == problemOf(other.Root()) {
			alike = append(alike, other.Cause.Node)
		}
	}
	if len(alike) != len(others) {
		return ", or for " + AnyOf(others)
	}

	verb := " had"
	if s.Open {
		verb = human.Pick(len(alike), " has", " have")
	}
	return ". " + human.JoinAnd(alike) + verb + " the same problem"
}

// problemOf returns why requests to a follower fail, without what is particular to that follower or to one try. It returns nil for
// a root that is no such failure.
func problemOf(root Blocker) Blocker {
	switch root := root.(type) {
	case FailingDisk:
		return FailingDisk{}
	case Loss:
		return Loss{Answer: root.Answer, By: catalog.Hold{Cause: root.By.Cause}}
	case Setback:
		switch root.Cause {
		case DiskFailed:
			return FailingDisk{}
		case TimedOut:
			return problemOf(root.Root)
		}
		return Setback{Cause: root.Cause, Text: root.Text}
	}
	return nil
}
