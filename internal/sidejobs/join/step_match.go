package join

import (
	"maps"
	"slices"
	"time"

	"raftscope/engine/record/calls"
)

const (
	// slackMin is how much two times may be off beyond the margins of their clocks.
	slackMin = 200 * time.Microsecond

	// A request can arrive long after its sender gave up. So a Send without a response is kept for lateMax.
	lateMax      = 2 * time.Minute
	lingeringMax = 1 << 14

	// retryMin is how long raft waits before it repeats a request that has failed (failureWait in replication.go).
	retryMin = 10 * time.Millisecond

	// twinsMax and candidatesMax limit the work for one Receive.
	twinsMax      = 1 << 11
	candidatesMax = 16
)

// isIdle reports whether r is a heartbeat or an empty AppendEntries. Raft sends the same one again and again.
func isIdle(r calls.Request) bool { return r.RPC == calls.AppendEntries && r.Entries == 0 }

// messageEnd is one end of a request: a Send or a Receive, with its Answer. Its times are on the axis.
type messageEnd struct {
	stretch *stretchState
	op      calls.Op
	request calls.Request
	sent    bool // it is a Send

	at, margin time.Duration
	outcome    answerStatus
	answered   time.Duration
	response   calls.Response

	equals   *equalRequests // nil once it cannot be linked any more
	other    *messageEnd    // the other end
	afterGap bool           // a Send that may have a twin from before its stretch
	doubtful bool           // a Send that may belong to a Receive that was left unlinked

	begun, ended bool // its steps have been returned
}

// answerStatus says what is known about the Answer of a message.
type answerStatus uint8

const (
	pending answerStatus = iota
	responded
	failed
)

// equalRequests are the equal requests from one server to another that are not linked yet, in the order of their times.
type equalRequests struct {
	key             requestKey
	sends, receives []*messageEnd
	crowded         time.Duration // some are left out, and none before this time can be linked
}

type requestKey struct {
	from, to *knownServer
	request  calls.Request
}

// messageMatcher finds the Send of each Receive. It leaves a Receive unlinked if it could belong to several.
type messageMatcher struct {
	peers     *peerCache
	equals    map[requestKey]*equalRequests
	lingering []lingeringSend // oldest first
}

type lingeringSend struct {
	send  *messageEnd
	until time.Duration
}

// note takes a call that has just been read.
func (m *messageMatcher) note(it *laneItem, margin time.Duration) {
	s := it.stretch
	switch c := it.call.(type) {
	case calls.Send:
		it.message = &messageEnd{stretch: s, op: c.Op, request: c.Request, sent: true, at: it.at, margin: margin}
		to := m.peers.find(c.To)
		it.message.afterGap = s.Head.After != calls.AfterStart && (isIdle(c.Request) || !s.advanced[to])
		m.add(it.message, requestKey{s.life.server, to, c.Request})
	case calls.Receive:
		it.message = &messageEnd{stretch: s, op: c.Op, request: c.Request, at: it.at, margin: margin}
		m.add(it.message, requestKey{m.peers.find(c.From), s.life.server, c.Request})
	case calls.Answer:
		msg := s.open[c.Op]
		if msg == nil {
			return
		}
		delete(s.open, c.Op)
		it.message, it.answers = msg, true
		msg.outcome, msg.answered, msg.response, msg.margin = responded, it.at, c.Response, max(msg.margin, margin)
		if c.Err != "" {
			msg.outcome = failed
		} else if msg.sent && msg.equals != nil && !isIdle(msg.request) {
			s.advanced[msg.equals.key.to] = true
		}
	}
}

func (m *messageMatcher) add(msg *messageEnd, key requestKey) {
	open := msg.stretch.open
	if key.from == nil || key.to == nil || key.from == key.to || len(open) == operationsMax || open[msg.op] != nil {
		return
	}
	key.request.Size = 0 // it is rounded in a stripped file
	t := m.equals[key]
	if t == nil {
		t = &equalRequests{key: key, crowded: -never}
		m.equals[key] = t
	}
	list := t.list(msg)
	if len(*list) == twinsMax {
		t.crowded = max(t.crowded, msg.at+lookahead)
		return
	}
	*list, msg.equals, open[msg.op] = append(*list, msg), t, msg
}

func (t *equalRequests) list(msg *messageEnd) *[]*messageEnd {
	if msg.sent {
		return &t.sends
	}
	return &t.receives
}

func (m *messageMatcher) remove(msg *messageEnd) {
	t := msg.equals
	if t == nil {
		return
	}
	list := t.list(msg)
	i := slices.Index(*list, msg)
	*list, msg.equals = slices.Delete(*list, i, i+1), nil
	if len(t.sends)+len(t.receives) == 0 {
		delete(m.equals, t.key)
	}
}

// ready reports whether all causes of a step have been returned.
func (m *messageMatcher) ready(it *laneItem) bool {
	msg := it.message
	switch {
	case msg == nil:
	case !msg.sent && !it.answers:
		m.decide(msg)
		return msg.other == nil || msg.other.begun
	case msg.sent && it.answers && msg.outcome == responded:
		for msg.equals != nil && len(msg.equals.receives) > 0 {
			r := msg.equals.receives[0]
			if r.at > msg.answered+slack(msg, r) {
				break
			}
			m.decide(r)
		}
		r := msg.other
		return r == nil || r.ended || r.outcome == pending && r.begun
	}
	return true
}

// pass notes that a step of a message is returned.
func (m *messageMatcher) pass(it *laneItem, now time.Duration) {
	switch msg := it.message; {
	case !it.answers:
		msg.begun = true
	case msg.outcome == failed:
		msg.ended = true
		m.linger(msg, now)
	default:
		msg.ended = true
		m.remove(msg)
	}
}

// end notes that a stretch has ended.
func (m *messageMatcher) end(s *stretchState, now time.Duration) {
	for _, op := range slices.Sorted(maps.Keys(s.open)) {
		m.linger(s.open[op], now)
	}
	s.open = nil
}

// linger keeps a Send without a response for a while.
func (m *messageMatcher) linger(msg *messageEnd, now time.Duration) {
	for len(m.lingering) > 0 && (m.lingering[0].until < now || len(m.lingering) == lingeringMax) {
		m.remove(m.lingering[0].send)
		m.lingering = m.lingering[1:]
	}
	t := msg.equals
	if t == nil {
		return
	}
	m.lingering = append(m.lingering, lingeringSend{msg, now + lateMax})
	// Heartbeats to a dead server fail by the thousand. A few are enough to make a late one doubtful.
	if slices.Index(t.sends, msg) >= candidatesMax/2 && t.sends[0].ended {
		m.remove(t.sends[0])
	}
}

// decide links a Receive, or gives it up.
func (m *messageMatcher) decide(r *messageEnd) {
	if r.equals == nil {
		return
	}
	var room [candidatesMax]*messageEnd
	candidates := r.equals.candidates(r, room[:0])
	if s := r.equals.choose(r, candidates); s != nil {
		r.other, s.other = s, r
		m.remove(s)
	} else {
		for _, s := range candidates {
			s.doubtful = true
		}
	}
	m.remove(r)
}

// isClear reports whether a Receive can be decided already. known says whether all calls up to a time are read.
func (r *messageEnd) isClear(known func(time.Duration) bool) bool {
	var room [candidatesMax]*messageEnd
	candidates := r.equals.candidates(r, room[:0])

	// A request that was only sent once need not be answered. Retries are told apart by their answers.
	isOnlyTry := len(candidates) == 1 && len(r.equals.receives) == 1 && r.equals.choose(r, candidates) != nil
	isOpen := func(s *messageEnd) bool { return s.outcome == pending || !known(s.answered) }
	return known(r.at) && (isOnlyTry || !slices.ContainsFunc(candidates, isOpen))
}

func (r *messageEnd) unlink() { r.other.other, r.other = nil, nil }

// candidates returns the Sends that a Receive can belong to. If there are more than fit into room, it returns the newest.
func (t *equalRequests) candidates(r *messageEnd, room []*messageEnd) []*messageEnd {
	for _, s := range slices.Backward(t.sends) {
		if len(room) < cap(room) && fits(s, r) {
			room = append(room, s)
		}
	}
	return room
}

// choose returns the candidate that r must belong to, or nil.
func (t *equalRequests) choose(r *messageEnd, candidates []*messageEnd) (chosen *messageEnd) {
	if r.at < t.crowded {
		return nil
	}
	// A Send with a response has been received. If no other Receive fits, then this is the one.
	for _, s := range candidates {
		if s.outcome == responded && !slices.ContainsFunc(t.receives, func(rival *messageEnd) bool { return rival != r && fits(s, rival) }) {
			if chosen != nil {
				return nil
			}
			chosen = s
		}
	}
	if chosen == nil && len(candidates) == 1 && t.isLeft(candidates[0], r) {
		chosen = candidates[0]
	}
	// With such clocks, the right twin may be beyond the lookahead.
	if chosen == nil || chosen.doubtful || isIdle(r.request) && slack(chosen, r) > lookahead/2 {
		return nil
	}
	return chosen
}

// isLeft reports whether r belongs to s, its only candidate. It may instead belong to a Send that is in no file.
func (t *equalRequests) isLeft(s, r *messageEnd) bool {
	slack := slack(s, r)
	late := r.at > s.at+slack+retryMin
	if r.at+slack > s.stretch.until && (late || s.outcome == failed) || s.afterGap && late && s.outcome != responded {
		return false
	}
	var room [2]*messageEnd
	for _, rival := range t.receives[:min(len(t.receives), candidatesMax)] {
		if rival != r && rival.at <= s.stretch.until && fits(s, rival) && len(t.candidates(rival, room[:0])) == 1 {
			return false
		}
	}
	return true
}

// fits reports whether a Send and a Receive of equal requests can be the same message.
func fits(s, r *messageEnd) bool {
	slack := slack(s, r)
	switch {
	case s.at > r.at+slack || s.stretch.life.group != r.stretch.life.group:
		return false
	case s.outcome == failed: // a connection does not outlive its process
		return r.at < s.answered+lateMax && s.answered+slack >= r.stretch.life.clock.at(0)
	case s.outcome == pending:
		return r.at < s.stretch.until+lateMax && s.stretch.until+slack >= r.stretch.life.clock.at(0)
	case r.outcome == pending:
		return r.stretch.until <= s.answered+slack
	}
	return r.outcome == responded && r.answered <= s.answered+slack && r.response == s.response
}

func slack(s, r *messageEnd) time.Duration { return s.margin + r.margin + slackMin }
