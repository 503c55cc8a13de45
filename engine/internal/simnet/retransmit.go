package simnet

import (
	"sync"
	"time"

	"raftscope/engine/internal/fault"
)

// Linux's limits for TCP's retransmission timeout (RTO).
const (
	rtoMin     = 200 * time.Millisecond // TCP_RTO_MIN, which is added to the round trip
	rtoInitial = time.Second            // of a new connection, whose round trip is not known (RFC 6298)
	rtoMax     = 120 * time.Second      // TCP_RTO_MAX
)

// retransmitTimer is TCP's timer for one direction of a connection. All lost messages in that direction share it.
type retransmitTimer struct {
	mu    sync.Mutex
	first time.Duration // the RTO after a first loss
	rto   time.Duration
	fires time.Time
}

// establishedTimer returns the timer of a connection that has carried data before.
func (n *Network) establishedTimer() *retransmitTimer {
	return &retransmitTimer{first: rtoMin + 2*n.opt.Latency.Hi}
}

// after returns when TCP retransmits a lost message that left at a time. Each loss in a row doubles the RTO.
func (t *retransmitTimer) after(left time.Time) time.Time {
	t.mu.Lock()
	defer t.mu.Unlock()

	switch {
	case left.Before(t.fires):
		return t.fires
	case left.Equal(t.fires):
		t.rto = min(2*t.rto, rtoMax)
	default:
		t.rto = t.first
	}

	t.fires = left.Add(t.rto)
	return t.fires
}

// linkCrossing is a request or a response on its way over a link. With Options.Retransmit, it waits out a cut.
type linkCrossing struct {
	net      *Network
	way      linkDirection
	op       *fault.Op
	latency  time.Duration
	timer    *retransmitTimer
	deadline time.Time       // of its call; TCP does not retransmit after it
	crashed  <-chan struct{} // closed when the node that sends it goes down; may be nil

	left          time.Time // when its newest try began
	retransmitted bool
}

// awaitLink waits until a try finds the link intact, and then returns fault.Arrived. Any other outcome ends the message.
func (f *linkCrossing) awaitLink() fault.Outcome {
	if !f.net.opt.Retransmit {
		return fault.Arrived
	}

	f.left = time.Now()
	if !f.net.IsCut(f.way.from, f.way.to) {
		return fault.Arrived
	}
	return f.retransmit()
}

// carry takes the message over the link, and ends its operation. remaining is what is left of its latency.
func (f *linkCrossing) carry(remaining time.Duration) fault.Outcome {
	if !f.net.opt.Retransmit {
		return f.net.carryOnce(f.way, f.op, remaining)
	}
	defer f.op.End()

	outcome := f.awaitLink()
	for outcome == fault.Arrived {
		if f.retransmitted {
			remaining = f.latency
			f.op.ArrivesIn(remaining)
		}

		crossed, metCut := f.net.cross(f.way, f.op, remaining)
		if !metCut {
			return crossed
		}
		outcome = f.retransmit()
	}
	return outcome
}

// retransmit is awaitLink for a message whose newest try is lost.
func (f *linkCrossing) retransmit() fault.Outcome {
	outcome := f.awaitTimer()
	for outcome == fault.Arrived && f.net.IsCut(f.way.from, f.way.to) {
		outcome = f.awaitTimer()
	}

	f.op.EndRetransmission()
	f.retransmitted = true
	if outcome != fault.Arrived {
		f.op.End()
	}
	return outcome
}

// awaitTimer waits for the next try. It returns fault.Dropped if there is none.
func (f *linkCrossing) awaitTimer() fault.Outcome {
	next := f.timer.after(f.left)
	if now := time.Now(); next.Before(now) { // a hold or a delay has outlasted the RTO
		next = f.timer.after(now)
	}

	outcome := fault.Ended
	if next.Before(f.deadline) && !isClosed(f.crashed) {
		outcome = f.op.AwaitRetransmission(next, f.crashed)
	}
	if outcome == fault.Ended && !isClosed(f.net.opt.Faults.Closed()) {
		f.op.GiveUp()
		return fault.Dropped
	}

	f.left = next
	return outcome
}

// requestFlight returns the flight of a request that leaves now.
func (e *Endpoint) requestFlight(m *rpcMessage, timer *retransmitTimer, deadline time.Time) *linkCrossing {
	return &linkCrossing{
		net: e.net, way: linkDirection{e.name, m.route.node}, op: m.op, latency: m.latency,
		timer: timer, deadline: deadline, crashed: e.dead,
	}
}

// response returns the flight back. peer is the life that has answered. If that is nil or over, its system sends a reset.
func (f *linkCrossing) response(op *fault.Op, latency time.Duration, timer *retransmitTimer, peer *Endpoint) *linkCrossing {
	back := &linkCrossing{net: f.net, way: linkDirection{f.way.to, f.way.from}, op: op, latency: latency, timer: timer, deadline: f.deadline}
	if peer != nil && !isClosed(peer.dead) {
		back.crashed = peer.dead
	}
	return back
}
