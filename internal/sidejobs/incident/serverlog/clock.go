package serverlog

import (
	"math"
	"slices"
	"sort"
	"time"

	"raftscope/internal/base/human"
)

// Clocks are aligned by causes and effects. If a line of a causes a line of b, then b's clock is
// at most as far ahead of a's as the two times are apart. Terms give such pairs that are certain, but
// often far apart (see termBounds). Lines that only look like a request and its answer prove nothing, so most clocks stay undecided.

const (
	unbounded = time.Duration(math.MaxInt64 / 4)
	// maxError is the largest error with which an offset counts as decided. It allows for whole seconds.
	maxError = 2500 * time.Millisecond
	// maxDelay is the longest time between lines about the same step of raft.
	maxDelay = 100 * time.Millisecond
	// zoneStep is what all time zones are multiples of.
	zoneStep = 15 * time.Minute
)

// offsetBounds[a][b] is how far b's clock is ahead of a's at most.
type offsetBounds [][]time.Duration

func newBounds(n int) offsetBounds {
	m := make(offsetBounds, n)
	for a := range m {
		m[a] = slices.Repeat([]time.Duration{unbounded}, n)
		m[a][a] = 0
	}
	return m
}

// closed returns the bounds that follow from m (Floyd and Warshall), or nil if they contradict each other.
func (m offsetBounds) closed() offsetBounds {
	c := make(offsetBounds, len(m))
	for a := range m {
		c[a] = slices.Clone(m[a])
	}
	for via := range c {
		for a := range c {
			for b := range c {
				if c[a][via] < unbounded && c[via][b] < unbounded {
					c[a][b] = max(min(c[a][b], c[a][via]+c[via][b]), -unbounded)
				}
			}
			if c[a][a] < 0 {
				return nil
			}
		}
	}
	return c
}

func (m offsetBounds) decided(a, b int) bool { return m[a][b]+m[b][a] <= 2*maxError }

// resolution returns how much later than its time a line of the server can have been written.
func (v *serverBuilder) resolution() time.Duration {
	if slices.ContainsFunc(v.streams, func(s *logStream) bool { return s.whole }) {
		return time.Second
	}
	return time.Millisecond
}

// align sets the clocks of the servers that have logs with times.
func (r *storyReader) align(all []*serverBuilder) {
	clusters := make([][]*serverBuilder, len(all))
	for _, v := range all {
		if v.untimed = !v.timed(); v.HasLog() && !v.untimed {
			clusters[v.Cluster] = append(clusters[v.Cluster], v)
		}
	}
	for _, logs := range clusters {
		if len(logs) < 2 {
			continue
		}
		certain := termBounds(logs).closed()
		if certain == nil {
			r.note("No fixed offsets between the clocks put all causes before their effects. A clock may have jumped. The times are left as they are.")
			continue
		}
		setClocks(logs, certain)
		r.noteClocks(logs)
	}
}

// setClocks chooses offsets within the bounds, and shifts as few servers as it can.
func setClocks(logs []*serverBuilder, m offsetBounds) {
	reference, most := 0, 0
	for a := range logs {
		score := 0
		for b := range logs {
			if m.decided(a, b) {
				score += maxLogs
			}
			if m[a][b] >= 0 && m[b][a] >= 0 {
				score++
			}
		}
		if score > most {
			reference, most = a, score
		}
	}
	set := []int{reference}
	for _, decided := range []bool{true, false} {
		for b, v := range logs {
			if b == reference || m.decided(reference, b) != decided {
				continue
			}
			lo, hi := -unbounded, unbounded
			for _, a := range set {
				lo, hi = max(lo, logs[a].Clock.Offset-m[b][a]), min(hi, logs[a].Clock.Offset+m[a][b])
			}
			v.Clock.Offset, set = chooseOffset(lo, hi, decided), append(set, b)
			if decided {
				logs[reference].Clock.Reference, v.Clock.Reference = logs[reference].Name, logs[reference].Name
				v.Clock.Error = max(m[reference][b]-v.Clock.Offset, m[b][reference]+v.Clock.Offset)
			}
		}
	}
}

// chooseOffset prefers no offset, and then that of a time zone, because most clocks are synchronized.
func chooseOffset(lo, hi time.Duration, decided bool) time.Duration {
	nearest := min(max(0, lo), hi)
	switch zone, hours := nearest.Round(zoneStep), nearest.Round(time.Hour); {
	case hours >= lo && hours <= hi && hi-lo < time.Hour:
		return hours
	case zone >= lo && zone <= hi && (zone-nearest).Abs() < time.Minute:
		return zone
	case decided:
		return lo + (hi-lo)/2
	}
	return nearest
}

func (r *storyReader) noteClocks(logs []*serverBuilder) {
	var undecided []string
	for _, v := range logs {
		switch c := v.Clock; {
		case c.Offset == 0 && !c.Decided():
			undecided = append(undecided, v.Name)
		case c.Offset == 0:
		case c.Offset%zoneStep == 0:
			r.note("The times of %s are taken as %s, or effects would come before their causes. It may log in another time zone.", v.Name, offsetText(c.Offset))
		case c.Decided():
			r.note("The clock of %s is %s, give or take %s. Its times are corrected.", v.Name, offsetText(c.Offset), human.Lasting(c.Error))
		default:
			r.note("The clock of %s is at least %s, or effects would come before their causes. Its times are shifted by that much.",
				v.Name, offsetText(c.Offset))
		}
	}
	if len(undecided) == len(logs) {
		r.note("The lines do not tell whether the clocks agree. The times are left as they are.")
	} else if undecided != nil {
		r.note("The lines do not tell whether the %s of %s %s with the others. The times are left as they are.",
			human.Pick(len(undecided), "clock", "clocks"), list(undecided), human.Pick(len(undecided), "agrees", "agree"))
	}
}

// noteApart notes where no log continues what the earlier ones began.
func (r *storyReader) noteApart(all []Server) {
	logs := slices.DeleteFunc(slices.Clone(all), func(v Server) bool { return !v.HasLog() || v.untimed })
	if len(logs) == 0 {
		return
	}
	slices.SortStableFunc(logs, func(a, b Server) int { return a.First.Compare(b.First) })
	latest := logs[0]
	for _, v := range logs[1:] {
		if apart := v.First.Sub(latest.Last); apart > repeatWindow && !v.Clock.Decided() {
			r.note("The logs do not overlap: raft's lines of %s start %s after those of %s end.", v.Name, human.Lasting(apart), latest.Name)
		}
		if v.Last.After(latest.Last) {
			latest = v
		}
	}
}

// termAt is a server's current term at the time of a line.
type termAt struct {
	term uint64
	at   time.Time
}

// termsOf returns what a server's lines say about its term. It returns nothing if the term ever
// falls, as it does if the server loses its data.
func termsOf(v *serverBuilder) (terms []termAt) {
	for _, rec := range v.records {
		term := rec.Term
		switch {
		case rec.Kind == Started && rec.Index == 0 && terms != nil:
			return nil
		case term == 0 || rec.Count > 1:
			continue
		case rec.Kind == BecameCandidate:
			term--
		case rec.Kind != BecameLeader:
			continue
		}
		if terms != nil && term < terms[len(terms)-1].term {
			return nil
		}
		terms = append(terms, termAt{term, rec.At})
	}
	return terms
}

// termBounds returns the bounds that follow from terms. If b votes for a or accepts its entries, both are
// in the same term. So b's lines from earlier terms come before a hears of it. And b's lines from later
// terms come after a began to ask.
func termBounds(logs []*serverBuilder) offsetBounds {
	m := newBounds(len(logs))
	index := map[string]int{}
	terms := make([][]termAt, len(logs))
	for i, v := range logs {
		index[v.Name], terms[i] = i, termsOf(v)
	}
	precedes := func(a int, cause time.Time, b int, effect time.Time) {
		m[a][b] = min(m[a][b], max(min(effect.Sub(cause), unbounded), -unbounded)+logs[b].resolution())
	}
	type election struct {
		winner int
		term   uint64
	}
	won := map[election]time.Time{}
	for a, v := range logs {
		var began *lineRecord // the candidacy or the leadership
		for _, rec := range v.records {
			if rec.Kind == BecameCandidate || rec.Kind == BecameLeader {
				if began = rec; rec.Kind == BecameLeader && rec.Count == 1 {
					won[election{a, rec.Term}] = rec.At
				}
			}
			b, hasLog := index[rec.Peer]
			if !hasLog || a == b || began == nil || began.Term == 0 || began.Count > 1 || rec.Count > 1 || rec.Role != began.Role || v.gapIn(began.At, rec.At) {
				continue
			}
			if rec.At.Sub(began.At) > maxError { // an excerpt can lack a whole election between them
				continue
			}
			if rec.Kind == GotVote && !rec.PreVote && rec.Term == began.Term || rec.Kind == Pipelining && rec.Role == Leader {
				t := terms[b]
				if i := sort.Search(len(t), func(i int) bool { return t[i].term >= began.Term }); i > 0 {
					precedes(b, t[i-1].at, a, rec.At)
				}
				if i := sort.Search(len(t), func(i int) bool { return t[i].term > began.Term }); i < len(t) {
					precedes(a, began.At, b, t[i].at)
				}
			}
		}
	}
	// A follower that times out names the leader of its term, and then asks for the next term.
	for b, v := range logs {
		var timeout *lineRecord
		for _, rec := range v.records {
			switch {
			case rec.Kind == HeartbeatTimeout && rec.Count == 1:
				timeout = rec
			case rec.Kind == BecameCandidate && timeout != nil:
				a, hasLog := index[timeout.Leader]
				if at, ok := won[election{a, rec.Term - 1}]; ok && hasLog && a != b && rec.Term > 1 && rec.At.Sub(timeout.At) <= v.resolution()+maxDelay {
					precedes(a, at, b, timeout.At)
				}
				timeout = nil
			}
		}
	}
	return m
}
