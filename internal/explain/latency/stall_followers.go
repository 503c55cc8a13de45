package latency

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A path follows one follower: the one that completed the majority, or else the one that is likely to. That guess can turn out
// wrong, so during a stall the cause names all late followers. Then it is the same whichever of them a path follows.

// addStalled adds a stretch that may overlap stalls. It divides it wherever the cause of a late follower changes.
func (t *pathTracer) addStalled(s PathStretch) {
	late := t.lateDuring(s.From, s.end())
	for end := s.end(); ; {
		kept, until := late.advance(s.From)
		s.Took = min(until, end) - s.From
		named := s.withLateFollowers(kept)
		t.record(&named)
		if until >= end {
			return
		}
		s.From = until
	}
}

// latePaths has the delays of each late follower, in the order of time.
type latePaths [][]PathStretch

func (t *pathTracer) lateDuring(from, to sm.Time) (all latePaths) {
	for _, s := range stallsIn(t.stalls, from, to) {
		all = slices.Grow(all, len(s.late))
		for _, voter := range s.late {
			facts.DuringOverlap(from, to, s.From, voter.until, func(from, to sm.Time) {
				all = append(all, t.cachedFollowerDelays(voter.node, from, to))
			})
		}
	}
	return all
}

// followerDelays returns what delays a follower between two times. It leaves out waits whose root is unknown or on another node.
func (t *pathTracer) followerDelays(peer string, from, to sm.Time) (path []PathStretch) {
	// The instant in which the leader builds a retry belongs to the wait before it, so that one must be known.
	start := from
	if from < to {
		start -= 2 * t.sendTime()
	}
	other := t.freshFollower(WritePart{Stage: Majority, From: from, Took: to - from})
	other.waitForSender(other.link(peer), false, start, to)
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
	return slices.DeleteFunc(path, func(s PathStretch) bool { return s.Cause.Node != peer || s.Unnamed() })
}

// freshFollower returns a tracer for followerDelays. It keeps nothing from the last call but its memory, because a stall has many calls.
func (t *pathTracer) freshFollower(p WritePart) *pathTracer {
	if t.follower == nil {
		t.follower = new(pathTracer)
	}

	f := t.follower
	*f = pathTracer{v: t.v, explains: true, exec: t.exec, part: p, path: f.path[:0], presence: f.presence[:0]}
	return f
}

// advance drops what is over at a time. It returns what keeps the followers then, and when any of that changes.
func (all latePaths) advance(at sm.Time) (kept []PathStretch, until sm.Time) {
	until = forever
	kept = make([]PathStretch, 0, len(all))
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

// withLateFollowers adds the other late followers to a stretch about one of them. kept has a stretch for each.
func (s PathStretch) withLateFollowers(kept []PathStretch) PathStretch {
	i := slices.IndexFunc(kept, func(x PathStretch) bool { return x.Cause.Node == s.Cause.Node })
	if i < 0 || !slices.ContainsFunc(kept, PathStretch.isObstacle) { // followers that are all busy only take turns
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
func (s PathStretch) isObstacle() bool {
	return s.Cause.Resource == OnBandwidth || slices.ContainsFunc(s.Chain, func(b Blocker) bool {
		switch b.(type) {
		case AbsentNode, HaltedNode, InjectedFault, MessageLoss, FailingDisk, RequestFailure, Backoff, PipelineDeadlock:
			return true
		}
		return false
	})
}

// orOthers ends a sentence with the followers that its chain does not name: ", or for the offline node n2".
func (s PathStretch) orOthers() string {
	isOnlyCause := len(s.Chain) == 0 && !s.Own // its name has all of them
	if s.Cause.among == "" || isOnlyCause {
		return ""
	}

	namesAbsent := false
	if len(s.Chain) > 0 {
		_, namesAbsent = s.Chain[0].(MissingQuorum)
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
	case MessageLoss:
		return MessageLoss{Answer: root.Answer, By: catalog.Hold{Cause: root.By.Cause}}
	case RequestFailure:
		switch root.Cause {
		case DiskFailed:
			return FailingDisk{}
		case TimedOut:
			return problemOf(root.Root)
		}
		return RequestFailure{Cause: root.Cause, Text: root.Text}
	}
	return nil
}

// PathCache speeds up the tracing of many writes. While a leader lacks a majority, the path of a write says what delays each late
// follower. That is the costliest part of a path, and all writes that wait at that time need the same result. So use one cache
// for all writes in a part of a run. The paths are the same with and without it.
//
// The zero value is ready for use by one goroutine. The cache keeps each timeline in memory that it was used with.
type PathCache struct {
	followerDelays map[followerDelaysKey][]PathStretch // nobody may change these paths
}

// followerDelaysKey has the inputs of followerDelays.
type followerDelaysKey struct {
	v            replay.View
	leader, peer string
	TimeSpan
}

// Path is like the function Path.
func (m *PathCache) Path(v replay.View, exec *replay.Machine) []PathStretch {
	t := pathTracer{v: v, explains: true, cache: m}
	return t.sumUp(exec)
}

// sharedCache returns the tracer's cache, and creates it on first use. Most tracers never meet a stall.
func (t *pathTracer) sharedCache() *PathCache {
	if t.cache == nil {
		t.cache = new(PathCache)
	}
	return t.cache
}

// cachedFollowerDelays returns the result of followerDelays, and computes it only once for each follower and time.
func (t *pathTracer) cachedFollowerDelays(peer string, from, to sm.Time) []PathStretch {
	m := t.sharedCache()
	if m.followerDelays == nil {
		m.followerDelays = map[followerDelaysKey][]PathStretch{}
	}

	key := followerDelaysKey{t.v, t.proposer(), peer, TimeSpan{from, to}}
	path, isKnown := m.followerDelays[key]
	if !isKnown {
		path = t.followerDelays(peer, from, to)
		m.followerDelays[key] = path
	}
	return path
}
