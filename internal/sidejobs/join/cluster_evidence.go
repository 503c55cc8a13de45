package join

import (
	"cmp"
	"slices"
	"time"

	"raftscope/engine/record/calls"
)

// How much evidence a life keeps.
const (
	talksMax   = 1024
	seatsMax   = 256
	openingMax = 16 // requests of a talk
	pulseMax   = 8  // heartbeats of a talk
)

// clusterEvidence is what a life shows of its cluster. None of it needs an aligned clock.
type clusterEvidence struct {
	self     memberIdentity
	seats    map[memberIdentity]bool // its own, and those of all its configurations
	started  bool                    // its start is recorded
	from, to storeState              // at its first and its last step
	setTerm  uint64                  // the last one that it has stored
	talks    []*requestSeries
	talkOn   map[requestSeriesKey]*requestSeries
}

// memberIdentity is a server as a configuration names it.
type memberIdentity struct {
	id      calls.ServerID
	address string
}

// storeState is what a server has in its stores.
type storeState struct {
	term, index uint64
	size        int // of the last entry; zero if unknown
}

// isBlank reports whether the stores have at most what bootstrapping writes.
func (s storeState) isBlank() bool { return s.term <= 1 && s.index <= 1 }

func (s storeState) equals(other storeState) bool {
	sizesAgree := s.size == other.size || min(s.size, other.size) == 0
	return s.term == other.term && s.index == other.index && sizesAgree
}

// requestSeriesKey identifies the requests of one type and term between a life and a peer.
type requestSeriesKey struct {
	peer *knownServer
	sent bool
	rpc  calls.RPC
	term uint64
}

// requestSeries is the requests of one type and term that a life has sent to a peer, or received from it. Only one life can lead or campaign
// under an ID in a term, so a received talk has one sender.
type requestSeries struct {
	requestSeriesKey
	opening []surveyedRequest // its first requests, if they were received
	pulse   []roundTrip       // its first heartbeats with a response

	// The least and the highest commit index in the requests. That only rises while a leader leads, so it is a logical clock.
	commitMin, commitMax uint64
}

func (e *clusterEvidence) restate(h *calls.Head) {
	e.to = storeState{h.State.Term, max(h.State.End, h.State.Snapshot.Index), h.State.Last.Size}
	if e.seats != nil {
		return
	}

	e.self = memberIdentity{h.Server.ID, h.Server.Address}
	e.seats = map[memberIdentity]bool{e.self: true}
	e.talkOn = map[requestSeriesKey]*requestSeries{}
	e.started = h.After == calls.AfterStart
	e.from = e.to
}

func (e *clusterEvidence) member(m calls.Member) {
	if len(e.seats) < seatsMax {
		e.seats[memberIdentity{m.ID, m.Address}] = true
	}
}

// write follows the changes to the stores.
func (e *clusterEvidence) write(call calls.Call) {
	switch c := call.(type) {
	case calls.Store:
		for i := range c.Entries {
			e.to.index = c.Entries[i].Index
			e.to.size = c.Entries[i].Size
		}
	case calls.Snapshot:
		if c.Position.Index > e.to.index {
			e.to = storeState{term: e.to.term, index: c.Position.Index}
		}
	case calls.Set:
		if c.Key == "CurrentTerm" {
			e.to.term = c.Number
			e.setTerm = c.Number
		}
	}
}

func (r *surveyedRequest) seriesKey() requestSeriesKey {
	return requestSeriesKey{r.peer, r.sent, r.RPC, r.Term}
}

// request takes a Send or a Receive.
func (e *clusterEvidence) request(req *surveyedRequest) {
	t := e.talkOn[req.seriesKey()]
	if t == nil {
		if len(e.talks) == talksMax {
			return
		}
		t = &requestSeries{requestSeriesKey: req.seriesKey()}
		e.talkOn[t.requestSeriesKey] = t
		e.talks = append(e.talks, t)
	}

	t.commitMin = cmp.Or(t.commitMin, req.Commit)
	t.commitMax = max(t.commitMax, req.Commit)
	if !req.sent && len(t.opening) < openingMax {
		t.opening = append(t.opening, *req)
	}
}

// heartbeat takes one that has got a response.
func (e *clusterEvidence) heartbeat(req *surveyedRequest) {
	if t := e.talkOn[req.seriesKey()]; t != nil && len(t.pulse) < pulseMax {
		t.pulse = append(t.pulse, req.roundTrip)
	}
}

// sharesSeat reports whether two lives know a server by the same ID and address.
func (e *clusterEvidence) sharesSeat(other *clusterEvidence) bool {
	for s := range e.seats {
		if other.seats[s] {
			return true
		}
	}
	return false
}

// hearsSameCommits reports whether two lives have followed a leader through the same commits. Two lives of one server cannot.
func (e *clusterEvidence) hearsSameCommits(other *clusterEvidence) bool {
	return slices.ContainsFunc(e.talks, func(t *requestSeries) bool {
		u := other.talkOn[t.requestSeriesKey]
		return u != nil && t.commitMin < u.commitMax && u.commitMin < t.commitMax
	})
}

// matchesHeartbeats reports whether the first heartbeats were received in the random rhythm in which others were sent.
func (t *requestSeries) matchesHeartbeats(sent *requestSeries) bool {
	if min(len(t.pulse), len(sent.pulse)) < pulseMax {
		return false
	}

	lo, hi := -never, never // the bounds of the difference between the clocks
	for i, received := range t.pulse {
		lo = max(lo, received.from-sent.pulse[i].to)
		hi = min(hi, received.from-sent.pulse[i].from)
	}
	return lo-hi <= scale(t.pulse[pulseMax-1].from-t.pulse[0].from, rateMax)
}

// born and died return the wall clock at the first and the last step of a life.
func (l *serverLife) born() time.Duration { return l.first().wall }
func (l *serverLife) died() time.Duration { return l.last().wall + l.last().until - l.last().at }

// overlap returns how long two lives ran at once, by their wall clocks. If it is negative, it is the time between them.
func (l *serverLife) overlap(other *serverLife) time.Duration {
	return min(l.died(), other.died()) - max(l.born(), other.born())
}

func (l *serverLife) startsBlank() bool { return l.evidence.started && l.evidence.from.isBlank() }

// isEmpty reports whether a life never had an entry, a configuration or a message.
func (l *serverLife) isEmpty() bool {
	return len(l.members)+len(l.peers) == 0 && l.evidence.to.index == 0
}

// isTwinOf reports whether two lives ran at the same time under one ID.
func (l *serverLife) isTwinOf(other *serverLife) bool {
	shorter := min(l.died()-l.born(), other.died()-other.born())
	if l.server != other.server || l.overlap(other) <= max(0, min(quietMax, shorter/2)) {
		return false
	}
	return !l.succeeds(other) && !other.succeeds(l) // else the wall clock may have stepped back
}

// succeeds reports whether the terms alone put l after another life.
func (l *serverLife) succeeds(other *serverLife) bool {
	isLater := !l.startsBlank() || l.terms.begin.term > other.terms.now.term
	return isLater && !other.terms.isFresh() && l.terms.canFollow(&other.terms)
}
