package serverlog

import (
	"cmp"
	"math/bits"
	"slices"
	"time"
)

// An echo is a line that follows within milliseconds after a line of another server, like the refusal of a
// vote after the start of a campaign. Nothing in the lines says which belong together. But timeouts are
// random, so at only one offset between two clocks do most echoes have a cause right before them.

const (
	// maxDelay is how long a message is assumed to take at most. The error of an offset rests on this.
	maxDelay = 100 * time.Millisecond

	// These limits keep the work for a pair of servers constant.
	maxEchoes   = 32 // in each direction
	maxCauses   = 2048
	maxEchoLogs = 16
)

// message is what connects a cause with its echo.
type message int

const (
	noMessage message = iota
	voteRequest
	voteGrant
	voteRefusal
	firstHeartbeat
	appendRefusal
	snapshotAnswer
	messages
)

// sends returns the message that a server sends to another one right after a line.
func sends(r *record, to string) message {
	switch {
	case r.Kind == BecameCandidate, r.Kind == Won && r.PreVote:
		return voteRequest
	case r.Kind == AskedInNewerTerm:
		return voteGrant
	case r.Kind == RefusedVote && r.Peer == to:
		return voteRefusal
	case r.Kind == BecameLeader:
		return firstHeartbeat
	case r.Kind == LogMismatch:
		return appendRefusal
	case r.Kind == InstalledSnapshot:
		return snapshotAnswer
	}
	return noMessage
}

// receives returns the message from another server that a line can be the echo of, and whether it must be one.
func receives(r *record, from string) (m message, must bool) {
	switch {
	case r.Kind == AskedInNewerTerm, r.Kind == BecameFollower && r.Leader == "":
		return voteRequest, false
	case r.Kind == BecameFollower && r.Leader == from:
		return firstHeartbeat, false
	case r.Peer != from:
	case r.Kind == RefusedVote:
		return voteRequest, true
	case r.Kind == GotVote:
		return voteGrant, false
	case r.Kind == DeniedVote:
		return voteRefusal, false
	case r.Kind == AppendRejected:
		return appendRefusal, true
	case r.Kind == Pipelining:
		return snapshotAnswer, false
	}
	return noMessage, false
}

// match is an offset of b's clock against a's at which an echo has a cause.
type match struct {
	offset time.Duration
	echo   uint64 // one bit; those of the lower half are b's lines
}

// pairing holds the possible matches between two logs.
type pairing struct {
	a, b      *server
	window    time.Duration // in which the true matches lie
	canBeSame bool          // the certain bounds allow that the clocks agree
	matches   []match       // by offset
	must      uint64        // the echoes that must have a cause
}

// echoBounds returns the certain bounds, narrowed by the echoes.
func echoBounds(logs []*server, certain bounds) bounds {
	m := certain.closed()
	for a := range logs[:min(len(logs), maxEchoLogs)] {
		for b := range a {
			p := pairing{a: logs[a], b: logs[b], window: maxDelay + logs[a].resolution() + logs[b].resolution()}
			p.canBeSame = certain[a][b] >= 0 && certain[b][a] >= 0
			p.collect(p.a, p.b, 0, 1)
			p.collect(p.b, p.a, maxEchoes, -1)
			p.matches = slices.DeleteFunc(p.matches, func(x match) bool {
				return x.offset > certain[a][b]+p.window || x.offset < -certain[b][a]-p.window
			})
			slices.SortFunc(p.matches, func(x, y match) int { return cmp.Compare(x.offset, y.offset) })
			if center, ok := p.agree(); ok {
				lo, hi := p.narrow(center)
				m[a][b], m[b][a] = min(m[a][b], hi), min(m[b][a], -lo)
			}
		}
	}
	return m
}

// collect adds the matches of some of to's echoes with all of from's causes.
func (p *pairing) collect(from, to *server, firstBit int, sign time.Duration) {
	var causes [messages][]time.Time
	var classes [messages][]*class
	for _, rec := range from.records {
		if m := sends(rec, to.Name); m != noMessage && len(causes[m]) < maxCauses {
			causes[m], classes[m] = append(causes[m], rec.At), addNew(classes[m], rec.class)
		}
	}
	// An echo whose cause was left out would speak against equal clocks.
	unfair := func(m message, at time.Time) bool {
		return p.canBeSame && (len(causes[m]) == maxCauses && at.After(causes[m][maxCauses-1]) ||
			slices.ContainsFunc(classes[m], func(c *class) bool { return c.mayLack(at, p.window) }))
	}
	var echoes []*record
	var taken [messages]int
	for i, rec := range to.records {
		if rec.Kind == BecameFollower && (i == 0 || to.records[i-1].Role == Follower) {
			continue // it starts, or it has said why it steps down
		}
		if m, _ := receives(rec, from.Name); causes[m] != nil && taken[m] < maxCauses/2 && !unfair(m, rec.At) {
			echoes = append(echoes, rec)
			taken[m]++
		}
	}
	for i := range min(len(echoes), maxEchoes) {
		rec, bit := echoes[i*len(echoes)/min(len(echoes), maxEchoes)], uint64(1)<<(firstBit+i)
		m, must := receives(rec, from.Name)
		if must {
			p.must |= bit
		}
		for _, at := range causes[m] {
			if d := rec.At.Sub(at); d.Abs() < unbounded {
				p.matches = append(p.matches, match{sign * d, bit})
			}
		}
	}
}

// near returns the matches that are at most so far from an offset.
func (p *pairing) near(offset, far time.Duration) []match {
	compare := func(x match, d time.Duration) int { return cmp.Compare(x.offset, d) }
	from, _ := slices.BinarySearchFunc(p.matches, offset-far, compare)
	to, _ := slices.BinarySearchFunc(p.matches, offset+far+1, compare)
	return p.matches[from:to]
}

// support counts the echoes that have a cause at an offset. It is 0 if most of those that must have one
// do not, or if there is only one that can have other causes.
func (p *pairing) support(offset time.Duration) int {
	var echoes uint64
	near := p.near(offset, p.window/2)
	for _, x := range near[:min(len(near), 8*maxEchoes)] {
		echoes |= x.echo
	}
	if 2*bits.OnesCount64(echoes&p.must) < bits.OnesCount64(p.must) || bits.OnesCount64(echoes) == 1 && echoes&p.must == 0 {
		return 0
	}
	return bits.OnesCount64(echoes)
}

// agree returns the offset that the echoes agree on. It takes less to confirm that two clocks are the
// same, or whole time zones apart, than to shift one.
func (p *pairing) agree() (offset time.Duration, ok bool) {
	best, second := 0, 0
	supports := make([]int, len(p.matches))
	for i, x := range p.matches {
		if supports[i] = p.support(x.offset); supports[i] > best {
			offset, best = x.offset, supports[i]
		}
	}
	for i, x := range p.matches {
		if (x.offset - offset).Abs() > 2*p.window {
			second = max(second, supports[i])
		}
	}
	zone := offset.Round(zoneStep)
	switch {
	case p.canBeSame && p.support(0) >= max(best, 1):
		return 0, true
	case zone != 0 && zone.Abs() < 26*time.Hour && p.support(zone) > second:
		return zone, true
	}
	return offset, best >= 3 && best >= 2*second
}

// narrow returns the bounds that the matches around an offset give. Their middle is halfway between the two
// directions, where the delays cancel out. They are wide, because a single match can be a coincidence.
func (p *pairing) narrow(center time.Duration) (lo, hi time.Duration) {
	var there, back []time.Duration
	for _, x := range p.near(center, p.window/2) {
		if x.echo < 1<<maxEchoes {
			there = append(there, x.offset)
		} else {
			back = append(back, x.offset)
		}
	}
	if there == nil {
		there = back
	} else if back == nil {
		back = there
	}
	middle := there[len(there)/2]/2 + back[len(back)/2]/2
	lo, hi = middle-p.window, middle+p.window
	if zone := middle.Round(zoneStep); (middle - zone).Abs() < 2*p.window { // too close to rule out equal clocks
		lo, hi = min(lo, zone), max(hi, zone)
	}
	return lo, hi
}
