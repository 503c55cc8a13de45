package dqlite

import (
	"bytes"
	"cmp"
	"io"
	"maps"
	"slices"
	"sort"
)

// driftEvery is the time in which two clocks drift apart by at most one unit. NTP slews a clock by up to 500 ppm.
const driftEvery = 2000

// Clocks say how the clocks of several traces differ.
type Clocks []clockOffset

// clockOffset says how far the clock of a trace is ahead of that of its base.
type clockOffset struct {
	bounds      []offsetBound // by time; nil if no message shows a difference
	tied        bool          // messages tie it to the base
	base        int           // position of a trace
	contradicts []int         // positions of earlier traces: no clock explains the messages between them and this one
}

// offsetBound says that a clock was between lo and hi ahead when it showed at. All are in nanoseconds.
type offsetBound struct{ at, lo, hi int64 }

func (b offsetBound) middle() int64 { return b.lo + (b.hi-b.lo)/2 }

// correct returns the time of the base for a time of the clock. It keeps their order.
func (c *clockOffset) correct(at int64) int64 {
	if c.bounds == nil {
		return at
	}
	i := sort.Search(len(c.bounds), func(i int) bool { return c.bounds[i].at > at })
	a, b := c.bounds[max(i-1, 0)], c.bounds[min(i, len(c.bounds)-1)]
	ahead := a.middle()
	if a.at < b.at {
		ahead += int64(float64(b.middle()-ahead) * float64(at-a.at) / float64(b.at-a.at))
	}
	return at - ahead
}

// CompareClocks reads traces to their ends, in bounded memory. A request arrives after it is sent, and so does its answer.
// So each round trip bounds the difference between two clocks. A single trace is not read.
func CompareClocks(traces ...io.Reader) (Clocks, error) {
	if len(traces) < 2 {
		return nil, nil
	}
	s := exchangeSurvey{exchanges: make(map[exchangeKey]*appendExchange)}
	for i, in := range traces {
		if err := s.read(i, in); err != nil {
			return nil, err
		}
	}
	f := clockFitter{clocks: make(Clocks, len(traces)), placed: make([]bool, len(traces)), shared: make(map[[2]int][]*appendExchange)}
	for _, e := range s.exchanges {
		if pair := pairOf(e.sent.trace, e.received.trace); e.certain() {
			f.shared[pair] = append(f.shared[pair], e)
		}
	}
	f.dropContradictions()
	for base := range traces {
		if !f.placed[base] {
			f.placeAround(base)
		}
	}
	return f.clocks, nil
}

// NewReader returns a reader of the traces that were compared, in the same order. It corrects their times.
func (c Clocks) NewReader(traces ...io.Reader) *Reader {
	r := NewReader(traces...)
	for i := range c {
		r.traces[i].clock = c[i]
	}
	return r
}

// clockFitter works out clocks from exchanges.
type clockFitter struct {
	clocks Clocks
	placed []bool
	shared map[[2]int][]*appendExchange // by pairOf
}

func pairOf(a, b int) [2]int { return [2]int{min(a, b), max(a, b)} }

// dropContradictions forgets the exchanges between two traces if they are of different runs, or if a clock was set.
func (f *clockFitter) dropContradictions() {
	for b := range f.clocks {
		for a := range b {
			if slices.ContainsFunc(f.bounds(b, a), func(x offsetBound) bool { return x.lo > x.hi }) {
				f.clocks[b].contradicts = append(f.clocks[b].contradicts, a)
				delete(f.shared, pairOf(a, b))
			}
		}
	}
}

// placeAround sets the clocks that messages tie to a base, directly or through others.
func (f *clockFitter) placeAround(base int) {
	group := []int{base}
	f.placed[base] = true
	for i := 0; i < len(group); i++ {
		for t := range f.clocks {
			if !f.placed[t] && f.shared[pairOf(t, group[i])] != nil {
				f.place(t, group)
				group = append(group, t)
			}
		}
	}
	// Under a later leader, a clock is only tied to one that was placed after it. Each round halves the error.
	const rounds = 12
	for range rounds {
		for _, t := range group[1:] {
			f.place(t, group)
		}
	}
}

func (f *clockFitter) place(t int, group []int) {
	c := &f.clocks[t]
	f.placed[t], c.tied, c.base, c.bounds = true, true, group[0], f.bounds(t, group...)
	if !slices.ContainsFunc(c.bounds, func(b offsetBound) bool { return b.lo > 0 || b.hi < 0 }) {
		c.bounds = nil
	}
}

// bounds returns what the exchanges with other traces say about the clock of t. Clocks drift slowly, so each also holds nearby.
func (f *clockFitter) bounds(t int, others ...int) (all []offsetBound) {
	for _, o := range others {
		theirs := f.clocks[o].correct
		for _, e := range f.shared[pairOf(t, o)] {
			sent, received, answered := e.sent.at, e.received.at, e.answered.at
			if e.received.trace == t {
				all = append(all, offsetBound{received, e.ready - theirs(answered) - (e.ready-received)/driftEvery, received - theirs(sent)})
			} else {
				all = append(all, offsetBound{sent, sent - theirs(received), answered - theirs(e.ready) + (answered-sent)/driftEvery})
			}
		}
	}
	slices.SortFunc(all, func(a, b offsetBound) int { return cmp.Compare(a.at, b.at) })
	for i := 1; i < len(all); i++ {
		all[i].narrow(all[i-1])
	}
	for i := len(all) - 2; i >= 0; i-- {
		all[i].narrow(all[i+1])
	}
	return all
}

func (b *offsetBound) narrow(near offsetBound) {
	drift := max(b.at-near.at, near.at-b.at) / driftEvery
	b.lo, b.hi = max(b.lo, near.lo-drift), min(b.hi, near.hi+drift)
}

// exchangesMax is the size of a survey's sample.
const exchangesMax = 1 << 16

// exchangeSurvey finds AppendEntries that their contents identify, without the help of a clock. Heartbeats all look alike.
type exchangeSurvey struct {
	exchanges map[exchangeKey]*appendExchange
	halved    int // how often the sample was thinned
}

type exchangeKey struct{ follower, last uint64 }

// appendExchange is an AppendEntries with entries, and its answer.
type appendExchange struct {
	sent, received, answered messageSighting
	ready                    int64 // the follower did not answer before this time
}

// messageSighting is the first line about one end of a message.
type messageSighting struct {
	at                  int64
	trace, times        int
	count, leader, term uint64
}

func (s *messageSighting) see(trace int, l *traceLine, leader uint64) {
	if s.times++; s.times == 1 {
		*s = messageSighting{at: l.at, trace: trace, times: 1, count: l.step.count, leader: leader, term: l.step.term}
	}
}

// certain reports whether the lines are about one round trip between two traces. Heartbeats repeat the answer.
func (e *appendExchange) certain() bool {
	s, r, a := e.sent, e.received, e.answered
	return s.times == 1 && r.times == 1 && a.times > 0 && s.trace != r.trace && a.trace == s.trace &&
		s.count == r.count && a.leader == r.leader && a.term == r.term && a.at >= s.at
}

// sampled depends only on the key, so that all traces keep the same exchanges.
func (s *exchangeSurvey) sampled(k exchangeKey) bool {
	const golden = 0x9e3779b97f4a7c15 // Fibonacci hashing
	return s.halved <= 64 && ((k.follower*golden+k.last)*golden)>>(64-s.halved) == 0
}

// exchange returns the exchange that ends at an index. If it is not in the sample, nobody keeps the result.
func (s *exchangeSurvey) exchange(follower, last uint64) *appendExchange {
	k := exchangeKey{follower, last}
	if e := s.exchanges[k]; e != nil {
		return e
	}
	for len(s.exchanges) >= exchangesMax {
		s.halved++
		maps.DeleteFunc(s.exchanges, func(k exchangeKey, _ *appendExchange) bool { return !s.sampled(k) })
	}
	e := new(appendExchange)
	if s.sampled(k) {
		s.exchanges[k] = e
	}
	return e
}

// read adds the trace at a position.
func (s *exchangeSurvey) read(position int, in io.Reader) error {
	var counts Counts
	var newest, writing *appendExchange // received last, and waiting for the disk
	t := newTrace(in)
	t.in.skips = isUnrelated
	for ; ; t.line.lineForm = other {
		if err := t.advance(&counts); err != nil || t.ended {
			return err
		}
		switch l, step := &t.line, &t.line.step; {
		case step.verb == sendsAppend && step.count > 0:
			s.exchange(step.peer, step.index+step.count).sent.see(position, l, 0)
		case step.verb == getsResult && step.rejected == 0:
			s.exchange(step.peer, step.last).answered.see(position, l, step.self)
		case step.verb == getsAppend && step.count > 0:
			newest = s.exchange(step.self, step.index+step.count)
			newest.received.see(position, l, step.peer)
			newest.ready = l.at
		case l.lineForm == attr && string(l.word) == "new_entries_nr":
			if writing == nil && string(l.value) != "0" {
				writing = newest
			}
			newest = nil
		case step.verb == followerWrote && writing != nil:
			writing.ready, writing = l.at, nil // this is its own write, or an earlier one
		}
	}
}

// isUnrelated quickly recognizes most lines that a survey does not need. Each search begins with a rare letter.
func isUnrelated(text []byte) bool {
	return bytes.HasPrefix(text, []byte(tracer)) && !bytes.Contains(text, []byte("AppendEntries")) &&
		!bytes.Contains(text, []byte("FollowerCb")) && !bytes.Contains(text, []byte("w_entries_nr"))
}
