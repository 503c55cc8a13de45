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

// message is one end of a request: a Send or a Receive, with its Answer. Its times are on the axis.
type message struct {
	stretch *stretch
	op      calls.Op
	request calls.Request
	sent    bool // it is a Send

	at, margin time.Duration
	outcome    outcome
	answered   time.Duration
	response   calls.Response

	twins    *twins   // nil once it cannot be linked any more
	other    *message // the other end
	afterGap bool     // a Send that may have a twin from before its stretch
	doubtful bool     // a Send that may belong to a Receive that was left unlinked

	begun, ended bool // its steps have been returned
}

// outcome says what is known about the Answer of a message.
type outcome uint8

const (
	pending outcome = iota
	responded
	failed
)

// twins are the equal requests from one server to another that are not linked yet, in the order of their times.
type twins struct {
	key             route
	sends, receives []*message
	crowded         time.Duration // some are left out, and none before this time can be linked
}

type route struct {
	from, to *server
	request  calls.Request
}

// matcher finds the Send of each Receive. It leaves a Receive unlinked if it could belong to several.
type matcher struct {
	peers     *peers
	twins     map[route]*twins
	lingering []lingering // oldest first
}

type lingering struct {
	send  *message
	until time.Duration
}

// note takes a call that has just been read.
func (m *matcher) note(it *item, margin time.Duration) {
	s := it.stretch
	switch c := it.call.(type) {
	case calls.Send:
		it.message = &message{stretch: s, op: c.Op, request: c.Request, sent: true, at: it.at, margin: margin}
		to := m.peers.find(c.To)
		it.message.afterGap = s.Head.After != calls.AfterStart && (isIdle(c.Request) || !s.advanced[to])
		m.add(it.message, route{s.life.server, to, c.Request})
	case calls.Receive:
		it.message = &message{stretch: s, op: c.Op, request: c.Request, at: it.at, margin: margin}
		m.add(it.message, route{m.peers.find(c.From), s.life.server, c.Request})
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
		} else if msg.sent && msg.twins != nil && !isIdle(msg.request) {
			s.advanced[msg.twins.key.to] = true
		}
	}
}

func (m *matcher) add(msg *message, key route) {
	open := msg.stretch.open
	if key.from == nil || key.to == nil || key.from == key.to || len(open) == operationsMax || open[msg.op] != nil {
		return
	}
	key.request.Size = 0 // it is rounded in a stripped file
	t := m.twins[key]
	if t == nil {
		t = &twins{key: key, crowded: -never}
		m.twins[key] = t
	}
	list := t.list(msg)
	if len(*list) == twinsMax {
		t.crowded = max(t.crowded, msg.at+lookahead)
		return
	}
	*list, msg.twins, open[msg.op] = append(*list, msg), t, msg
}

func (t *twins) list(msg *message) *[]*message {
	if msg.sent {
		return &t.sends
	}
	return &t.receives
}

func (m *matcher) remove(msg *message) {
	t := msg.twins
	if t == nil {
		return
	}
	list := t.list(msg)
	i := slices.Index(*list, msg)
	*list, msg.twins = slices.Delete(*list, i, i+1), nil
	if len(t.sends)+len(t.receives) == 0 {
		delete(m.twins, t.key)
	}
}

// ready reports whether all causes of a step have been returned.
func (m *matcher) ready(it *item) bool {
	msg := it.message
	switch {
	case msg == nil:
	case !msg.sent && !it.answers:
		m.decide(msg)
		return msg.other == nil || msg.other.begun
	case msg.sent && it.answers && msg.outcome == responded:
		for msg.twins != nil && len(msg.twins.receives) > 0 {
			r := msg.twins.receives[0]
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
func (m *matcher) pass(it *item, now time.Duration) {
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
func (m *matcher) end(s *stretch, now time.Duration) {
	for _, op := range slices.Sorted(maps.Keys(s.open)) {
		m.linger(s.open[op], now)
	}
	s.open = nil
}

// linger keeps a Send without a response for a while.
func (m *matcher) linger(msg *message, now time.Duration) {
	for len(m.lingering) > 0 && (m.lingering[0].until < now || len(m.lingering) == lingeringMax) {
		m.remove(m.lingering[0].send)
		m.lingering = m.lingering[1:]
	}
	t := msg.twins
	if t == nil {
		return
	}
	m.lingering = append(m.lingering, lingering{msg, now + lateMax})
	// Heartbeats to a dead server fail by the thousand. A few are enough to make a late one doubtful.
	if slices.Index(t.sends, msg) >= candidatesMax/2 && t.sends[0].ended {
		m.remove(t.sends[0])
	}
}

// decide links a Receive, or gives it up.
func (m *matcher) decide(r *message) {
	if r.twins == nil {
		return
	}
	var room [candidatesMax]*message
	candidates := r.twins.candidates(r, room[:0])
	if s := r.twins.choose(r, candidates); s != nil {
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
func (r *message) isClear(known func(time.Duration) bool) bool {
	var room [candidatesMax]*message
	candidates := r.twins.candidates(r, room[:0])

	// A request that was only sent once need not be answered. Retries are told apart by their answers.
	isOnlyTry := len(candidates) == 1 && len(r.twins.receives) == 1 && r.twins.choose(r, candidates) != nil
	isOpen := func(s *message) bool { return s.outcome == pending || !known(s.answered) }
	return known(r.at) && (isOnlyTry || !slices.ContainsFunc(candidates, isOpen))
}

func (r *message) unlink() { r.other.other, r.other = nil, nil }

// candidates returns the Sends that a Receive can belong to. If there are more than fit into room, it returns the newest.
func (t *twins) candidates(r *message, room []*message) []*message {
	for _, s := range slices.Backward(t.sends) {
		if len(room) < cap(room) && fits(s, r) {
			room = append(room, s)
		}
	}
	return room
}

// choose returns the candidate that r must belong to, or nil.
func (t *twins) choose(r *message, candidates []*message) (chosen *message) {
	if r.at < t.crowded {
		return nil
	}
	// A Send with a response has been received. If no other Receive fits, then this is the one.
	for _, s := range candidates {
		if s.outcome == responded && !slices.ContainsFunc(t.receives, func(rival *message) bool { return rival != r && fits(s, rival) }) {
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
func (t *twins) isLeft(s, r *message) bool {
	slack := slack(s, r)
	late := r.at > s.at+slack+retryMin
	if r.at+slack > s.stretch.until && (late || s.outcome == failed) || s.afterGap && late && s.outcome != responded {
		return false
	}
	var room [2]*message
	for _, rival := range t.receives[:min(len(t.receives), candidatesMax)] {
		if rival != r && rival.at <= s.stretch.until && fits(s, rival) && len(t.candidates(rival, room[:0])) == 1 {
			return false
		}
	}
	return true
}

// fits reports whether a Send and a Receive of equal requests can be the same message.
func fits(s, r *message) bool {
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

func slack(s, r *message) time.Duration { return s.margin + r.margin + slackMin }
