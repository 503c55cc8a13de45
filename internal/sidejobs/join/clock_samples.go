package join

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// lifePair is two lives of different servers. a has the lower number.
type lifePair struct{ a, b *serverLife }

// offsetSample is what one request proves about the clocks of a pair: it was received after it was sent, and answered before its sender
// had the answer.
type offsetSample struct {
	at     time.Duration // on a's clock
	lo, hi time.Duration // the bounds of b's clock minus a's
	sent   bool          // by a
}

func (s offsetSample) width() time.Duration { return s.hi - s.lo }

// syncPoint is a moment on both clocks of a pair.
type syncPoint struct {
	lifePair
	own    [2]time.Duration // of a and b
	margin time.Duration
	sent   bool // a sent the request that it comes from
}

// points returns the moments that tie the clocks together.
func (r *Run) points() (all []syncPoint, err error) {
	samples := r.samples()
	byNumber := func(x, y lifePair) int { return cmp.Or(x.a.number-y.a.number, x.b.number-y.b.number) }
	for _, p := range slices.SortedFunc(maps.Keys(samples), byNumber) {
		points, longest := fit(p, samples[p])
		if !r.confirmed[p] {
			if r.confirmed[p], err = r.confirm(longest); err != nil {
				return nil, err
			}
		}
		if r.confirmed[p] {
			all = append(all, points...)
		}
	}
	return all, nil
}

// anchorEnd is an anchor in one life.
type anchorEnd struct {
	*anchorRequest
	life *serverLife
}

// samples returns a sample for each anchor that two lives share.
func (r *Run) samples() map[lifePair][]offsetSample {
	type direction struct{ from, to *knownServer }
	sent, received := map[direction][]anchorEnd{}, map[direction][]anchorEnd{}
	for _, l := range r.lives {
		for other, p := range l.peers {
			out, in := direction{l.server, other}, direction{other, l.server}
			sent[out], received[in] = p.sent.appendEnds(sent[out], l), p.received.appendEnds(received[in], l)
		}
	}
	samples := map[lifePair][]offsetSample{}
	for d, sends := range sent {
		if d.from != d.to {
			addShared(samples, unique(sends), unique(received[d]))
		}
	}
	return samples
}

func (f *anchorFlow) appendEnds(ends []anchorEnd, l *serverLife) []anchorEnd {
	for _, t := range []*anchorSampler{&f.single, &f.series} {
		for i := range t.anchors {
			ends = append(ends, anchorEnd{&t.anchors[i], l})
		}
	}
	return ends
}

// sharersMax is how many lives of a server can have the same anchor. More than one has it if a new cluster reuses the files.
const sharersMax = 4

// unique sorts ends by key, and removes those that a life has more than once.
func unique(ends []anchorEnd) (kept []anchorEnd) {
	compare := func(x, y anchorEnd) int {
		if x.key != y.key {
			return cmp.Compare(x.key, y.key)
		}
		return y.life.number - x.life.number // the newest lives first
	}
	slices.SortFunc(ends, compare)
	for i, e := range ends {
		twice := i > 0 && compare(ends[i-1], e) == 0 || i+1 < len(ends) && compare(e, ends[i+1]) == 0
		if n := len(kept); !twice && (n < sharersMax || kept[n-sharersMax].key != e.key) {
			kept = append(kept, e)
		}
	}
	return kept
}

func addShared(samples map[lifePair][]offsetSample, sends, receives []anchorEnd) {
	for _, s := range sends {
		for len(receives) > 0 && receives[0].key < s.key {
			receives = receives[1:]
		}
		for _, r := range receives {
			if r.key != s.key {
				break
			}
			if !s.resembles(r.anchorRequest) || areApart(s.life, r.life) {
				continue
			}
			addSample(samples, s.life, r.life, s.last, r.last)
			if s.first != s.last {
				addSample(samples, s.life, r.life, s.first, r.first)
			}
		}
	}
}

func addSample(samples map[lifePair][]offsetSample, sender, receiver *serverLife, s, r roundTrip) {
	// The bounds are for the moment of the request. The clocks may have drifted until the answer.
	lo, hi := r.to-s.to-scale(s.to-s.from, rateMax), r.from-s.from
	if lo > hi { // the sender was paused, or these are two requests
		return
	}
	p, x := lifePair{sender, receiver}, offsetSample{s.from, lo, hi, true}
	if sender.number > receiver.number {
		p, x = lifePair{receiver, sender}, offsetSample{r.from, -hi, -lo, false}
	}
	samples[p] = append(samples[p], x)
}
