package join

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftscope/engine/record/calls"
)

const (
	// tailMax is how much of its life a killed server may not have written. It writes at least once a second.
	tailMax = 1500 * time.Millisecond
	// quietMax is the longest time between the requests of a leader, with raft's default timeouts.
	quietMax = 300 * time.Millisecond

	// A peer is lost if a request to it failed failedFor ago, or has had no answer for unansweredFor.
	failedFor     = 200 * time.Millisecond
	unansweredFor = 2 * time.Second

	contactsMax = 256
)

// contactHistory says when a life has heard from a peer. Its times are those of the life.
type contactHistory struct {
	spans         []contactSpan
	asked, failed time.Duration // the first request and the first failure since it last heard; zero if there is none
}

type contactSpan struct {
	from, to time.Duration
	lost     bool // then the peer no longer answered
	refused  bool // and nobody listened at its address
}

// begin notes a Send or a Receive.
func (c *contactHistory) begin(sent bool, at time.Duration) {
	if !sent {
		c.hear(at)
	} else if c.asked == 0 {
		c.asked = at
	}
}

func (c *contactHistory) hear(at time.Duration) {
	c.interrupt()
	n := len(c.spans)
	if n > 0 && !c.spans[n-1].lost && at-c.spans[n-1].to < tailMax {
		c.spans[n-1].to = at
		c.spans[n-1].refused = false
		return
	}
	if n == contactsMax {
		c.spans = slices.Delete(c.spans, 0, n/2)
	}
	c.spans = append(c.spans, contactSpan{from: at, to: at})
}

// refusals are how transports say that nobody listens: TCP on Unix and on Windows, and raft's InmemTransport. A process that is only
// paused keeps its sockets, so requests to it time out.
var refusals = []string{"connection refused", "actively refused", "failed to connect to peer"}

// fail notes the error of a Send.
func (c *contactHistory) fail(at time.Duration, failure string) {
	c.failed = cmp.Or(c.failed, at)

	isRefusal := slices.ContainsFunc(refusals, func(words string) bool { return strings.Contains(failure, words) })
	if n := len(c.spans); n > 0 && isRefusal {
		c.spans[n-1].refused = true
	}
}

// wait notes that the life has run until a time.
func (c *contactHistory) wait(until time.Duration) {
	if n := len(c.spans); n > 0 && (c.failed > 0 && until-c.failed > failedFor || c.asked > 0 && until-c.asked > unansweredFor) {
		c.spans[n-1].lost = true
	}
}

func (c *contactHistory) interrupt() { c.asked, c.failed = 0, 0 }

// endingOf says why the last stretch of l ends. next is the server's next life, or nil.
func endingOf(l, next *serverLife) Ending {
	switch {
	case l.shutDown:
		return ShutDown
	case l.last().stop == calls.StopOff:
		return Off
	case l.last().stop == calls.StopClosed:
		return Closed
	}
	end, margin := l.clock.read(l.last().until)
	limit := never
	var lost, refused bool
	if next != nil {
		limit = next.clock.at(0) - tailMax
	}
	for _, other := range l.group.lives {
		p := other.peers[l.server]
		if p == nil {
			continue
		}
		for _, c := range p.contacts.spans {
			from, to := other.clock.at(c.from), other.clock.at(c.to)
			switch {
			case max(from, end+margin+tailMax) < min(to, limit): // it outlived its files
				return Unknown
			case c.lost && to > end-margin-quietMax && to < end+margin+tailMax:
				lost = true
				refused = refused || c.refused
			}
		}
	}
	switch {
	case refused || next != nil:
		return Died
	case lost:
		return Silent
	}
	return Unknown
}
