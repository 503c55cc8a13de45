package join

import (
	"time"

	"raftscope/engine/record/calls"
)

// anchorRequest is a request that both of its ends can recognize without a clock.
//
// A request with entries, a snapshot or a vote is recognized by its contents. Heartbeats and empty requests repeat, but raft sends
// them at random intervals (randomTimeout in util.go). So a series of them is recognized by its rhythm.
type anchorRequest struct {
	key         uint64
	first, last roundTrip // of a series; equal for a single request
}

// roundTrip is when a request began and when it was answered, on the clock of one of its ends.
type roundTrip struct{ from, to time.Duration }

// resembles reports whether two anchors with the same key took equally long.
func (a *anchorRequest) resembles(b *anchorRequest) bool {
	x, y := a.last.from-a.first.from, b.last.from-b.first.from
	return (x - y).Abs() <= x/200
}

// anchorSampler keeps a limited number of anchors, spread evenly over time. Of each window of time, it keeps the one with the least key. The
// other end has other windows, but it mostly picks the same anchors.
type anchorSampler struct {
	anchors []anchorRequest
	shift   uint // a window has 2^shift ns
}

// shiftMin gives windows of about 1 ms.
const shiftMin = 20

func (t *anchorSampler) add(a anchorRequest, limit int) {
	t.shift = max(t.shift, shiftMin)
	t.put(a)
	for len(t.anchors) > limit {
		all := t.anchors
		t.anchors, t.shift = all[:0], t.shift+1
		for _, a := range all {
			t.put(a)
		}
	}
}

func (t *anchorSampler) put(a anchorRequest) {
	n := len(t.anchors)
	switch {
	case n == 0 || t.anchors[n-1].last.to>>t.shift != a.last.to>>t.shift:
		t.anchors = append(t.anchors, a)
	case a.key < t.anchors[n-1].key:
		t.anchors[n-1] = a
	}
}

// beats is the number of requests in a series. Its rhythm has about 27 bits of information.
const beats = 33

// heartbeatSeries follows the heartbeats, or the empty requests, of one direction.
type heartbeatSeries struct {
	recent  [beats]roundTrip // a ring
	count   int
	pattern uint32 // a bit for each interval: it is longer than the one before
}

// add returns the series that ends with x, once there is one.
func (r *heartbeatSeries) add(x roundTrip) (a anchorRequest, ok bool) {
	back := func(n int) roundTrip { return r.recent[(r.count+beats-n)%beats] }
	r.pattern <<= 1
	if x.from-back(1).from > back(1).from-back(2).from {
		r.pattern |= 1
	}
	r.recent[r.count%beats] = x
	r.count++
	return anchorRequest{uint64(r.pattern & (1<<(beats-2) - 1)), back(beats), x}, r.count >= beats
}

// anchorFlow has the anchors of the requests in one direction between a life and another server.
type anchorFlow struct {
	single, series      anchorSampler
	heartbeats, empties heartbeatSeries
	current, longest    sentEntries
}

// sentEntries is a range of entries that a leader has sent exactly once, in some requests.
type sentEntries struct{ term, first, last, requests uint64 }

// add takes a request that has got a response. limit is the number of anchors in a track.
func (f *anchorFlow) add(req calls.Request, x roundTrip, limit int) {
	switch {
	case req.RPC == calls.RequestPreVote: // a candidate repeats it until it wins
	case isIdle(req):
		r := &f.empties
		if req.IsHeartbeat() {
			r = &f.heartbeats
		}
		if a, ok := r.add(x); ok {
			a.key = hash(req, a.key)
			f.series.add(a, limit)
		}
	default:
		f.single.add(anchorRequest{hash(req, 0), x, x}, limit)
		f.extend(req)
	}
}

func (f *anchorFlow) extend(req calls.Request) {
	if req.RPC != calls.AppendEntries {
		return
	}
	from, to := req.Position.Index, req.Position.Index+uint64(req.Entries)
	switch c := &f.current; {
	case c.term == req.Term && from < c.last: // entries that are sent again prove nothing
		if f.longest.term == req.Term && from < f.longest.last {
			f.longest = sentEntries{}
		}
		*c = sentEntries{term: req.Term, first: max(to, c.last), last: max(to, c.last)}
	case c.term == req.Term && from == c.last:
		c.last, c.requests = to, c.requests+1
	default:
		*c = sentEntries{req.Term, from, to, 1}
	}
	if f.current.requests > f.longest.requests {
		f.longest = f.current
	}
}

// interrupt notes a gap in the recording.
func (f *anchorFlow) interrupt() { f.heartbeats.count, f.empties.count = 0, 0 }

// hash is the same in every process, so that the same files always give the same run.
func hash(r calls.Request, salt uint64) (h uint64) {
	for _, n := range [...]uint64{salt, uint64(r.RPC), r.Term, r.Position.Term, r.Position.Index, uint64(r.Entries), r.Commit, uint64(r.Size)} {
		h = (h ^ n + 1) * 0x9e3779b97f4a7c15 // 2^64 divided by the golden ratio
		h ^= h >> 29
	}
	return h
}
