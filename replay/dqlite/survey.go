package dqlite

import (
	"bytes"
	"io"
	"maps"
)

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
