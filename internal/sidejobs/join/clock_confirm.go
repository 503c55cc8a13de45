package join

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"raftscope/engine/record/calls"
)

const (
	// confirmReach is how far confirm looks in both directions, and confirmBatches limits that under load.
	confirmReach   = 1500 * time.Millisecond
	confirmBatches = 8
)

// confirm reports whether the lives of a segment have really talked to each other. Two runs of a program have equal requests, and
// some have the same timing by chance. So it looks at all requests around the middle point: most must have arrived when they should.
func (r *Run) confirm(points []syncPoint) (bool, error) {
	mid, sender := points[len(points)/2], 1
	if mid.sent {
		sender = 0
	}
	lives := [2]*serverLife{mid.a, mid.b}
	before, after := confirmReach, confirmReach
	if first, last := points[0].own[0], points[len(points)-1].own[0]; last-first > time.Second { // a clock may jump beyond them
		before, after = min(before, mid.own[0]-first), min(after, last-mid.own[0])
	}
	var sides [2]requestExcerpt
	for i, l := range lives {
		if err := r.excerpt(&sides[i], l, lives[1-i].server, i == sender, mid.own[i]); err != nil {
			return false, err
		}
	}
	var heartbeats, others arrivalCount
	for req, sends := range sides[sender].requests {
		for _, s := range sends {
			slack := mid.margin + time.Millisecond + scale(s.from.Abs(), rateMax)
			x := roundTrip{s.from - slack, s.to + slack}
			if s.from < -before || s.from > after || !sides[1-sender].covers(x) {
				continue
			}
			if arrived := sides[1-sender].has(req, x); req.IsHeartbeat() {
				heartbeats.add(arrived)
			} else {
				others.add(arrived)
			}
		}
	}
	return heartbeats.passes() && others.passes(), nil
}

type arrivalCount struct{ all, arrived int }

func (t *arrivalCount) add(arrived bool) {
	if t.all++; arrived {
		t.arrived++
	}
}

func (t arrivalCount) passes() bool { return 3*t.arrived >= 2*(t.all-1) }

// requestExcerpt is the requests between two servers, as one of them has recorded them. Its times are relative to a point.
type requestExcerpt struct {
	requests map[calls.Request][]roundTrip
	recorded []roundTrip // the times without a gap
}

// excerpt reads what l has sent to a peer with success, or received from it, around a time.
func (r *Run) excerpt(x *requestExcerpt, l *serverLife, peer *knownServer, sent bool, own time.Duration) error {
	x.requests = map[calls.Request][]roundTrip{}
	mid, open := l.near(own), pendingRequests{}
	first := l.towards(mid, l.near(own-confirmReach))
	last := l.towards(mid, l.near(own+confirmReach))
	for i := first; i <= last; i++ {
		b, err := r.reader.batch(&l.batches[i])
		if err != nil {
			return err
		}
		if i == first || !l.batches[i-1].continues(&l.batches[i]) {
			x.recorded = append(x.recorded, roundTrip{from: b.At - own})
		}
		x.recorded[len(x.recorded)-1].to = b.Until - own
		for _, record := range b.Records {
			req, ok := open.note(record, &r.peers)
			answer, answers := record.Call.(calls.Answer)
			if ok && req.peer == peer && req.sent == sent && answers == sent && answer.Err == "" {
				x.requests[req.Request] = append(x.requests[req.Request], roundTrip{req.from - own, req.to - own})
			}
		}
	}
	return nil
}

// towards returns how far an excerpt reads from one batch to another. A test writes many tiny batches, so it passes
// confirmBatches while they have few operations.
func (l *serverLife) towards(from, to int) int {
	const fewOperations = 1024
	step := cmp.Compare(to, from)
	for batches, operations := 0, 0; from != to; batches++ {
		if batches >= confirmBatches && operations >= fewOperations {
			break
		}
		from += step
		operations += 1 + int(l.batches[from].operations)
	}
	return from
}

func (x *requestExcerpt) covers(span roundTrip) bool {
	return slices.ContainsFunc(x.recorded, func(r roundTrip) bool { return r.from <= span.from && span.to <= r.to })
}

// has reports whether a request was received within a span.
func (x *requestExcerpt) has(req calls.Request, span roundTrip) bool {
	receives := x.requests[req]
	i := sort.Search(len(receives), func(i int) bool { return receives[i].from >= span.from })
	return i < len(receives) && receives[i].from <= span.to
}
