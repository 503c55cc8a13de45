package join

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// pair is two lives of different servers. a has the lower number.
type pair struct{ a, b *life }

// sample is what one request proves about the clocks of a pair: it was received after it was sent, and answered before its sender
// had the answer.
type sample struct {
	at     time.Duration // on a's clock
	lo, hi time.Duration // the bounds of b's clock minus a's
	sent   bool          // by a
}

func (s sample) width() time.Duration { return s.hi - s.lo }

// point is a moment on both clocks of a pair.
type point struct {
	pair
	own    [2]time.Duration // of a and b
	margin time.Duration
	sent   bool // a sent the request that it comes from
}

// points returns the moments that tie the clocks together.
func (r *Run) points() (all []point, err error) {
	samples := r.samples()
	byNumber := func(x, y pair) int { return cmp.Or(x.a.number-y.a.number, x.b.number-y.b.number) }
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

// end is an anchor in one life.
type end struct {
	*anchor
	life *life
}

// samples returns a sample for each anchor that two lives share.
func (r *Run) samples() map[pair][]sample {
	type direction struct{ from, to *server }
	sent, received := map[direction][]end{}, map[direction][]end{}
	for _, l := range r.lives {
		for other, p := range l.peers {
			out, in := direction{l.server, other}, direction{other, l.server}
			sent[out], received[in] = p.sent.appendEnds(sent[out], l), p.received.appendEnds(received[in], l)
		}
	}
	samples := map[pair][]sample{}
	for d, sends := range sent {
		if d.from != d.to {
			addShared(samples, unique(sends), unique(received[d]))
		}
	}
	return samples
}

func (f *flow) appendEnds(ends []end, l *life) []end {
	for _, t := range []*track{&f.single, &f.series} {
		for i := range t.anchors {
			ends = append(ends, end{&t.anchors[i], l})
		}
	}
	return ends
}

// sharersMax is how many lives of a server can have the same anchor. More than one has it if a new cluster reuses the files.
const sharersMax = 4

// unique sorts ends by key, and removes those that a life has more than once.
func unique(ends []end) (kept []end) {
	compare := func(x, y end) int {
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

func addShared(samples map[pair][]sample, sends, receives []end) {
	for _, s := range sends {
		for len(receives) > 0 && receives[0].key < s.key {
			receives = receives[1:]
		}
		for _, r := range receives {
			if r.key != s.key {
				break
			}
			if !s.resembles(r.anchor) || areApart(s.life, r.life) {
				continue
			}
			addSample(samples, s.life, r.life, s.last, r.last)
			if s.first != s.last {
				addSample(samples, s.life, r.life, s.first, r.first)
			}
		}
	}
}

func addSample(samples map[pair][]sample, sender, receiver *life, s, r exchange) {
	// The bounds are for the moment of the request. The clocks may have drifted until the answer.
	lo, hi := r.to-s.to-scale(s.to-s.from, rateMax), r.from-s.from
	if lo > hi { // the sender was paused, or these are two requests
		return
	}
	p, x := pair{sender, receiver}, sample{s.from, lo, hi, true}
	if sender.number > receiver.number {
		p, x = pair{receiver, sender}, sample{r.from, -hi, -lo, false}
	}
	samples[p] = append(samples[p], x)
}
