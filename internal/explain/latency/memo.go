package latency

import (
	"raftscope/replay"
	"raftscope/sm"
)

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
