package cluster

import (
	"fmt"
	"time"

	"raftscope/engine/internal/fault"
)

// waitingCaller is one of the callers of a client with concurrency. It sends its next call after its answer. The client's lock guards it.
type waitingCaller struct {
	client *backgroundClient
	// stream has the pause after its newest call. Many callers can be answered at one instant, in no fixed order. So each call has
	// its own stream, and it does not matter which caller makes which call.
	stream *fault.RandomStream

	awaited *clientRequest // nil between two calls
	timeout *time.Timer    // of that request; nil without one
}

// turnaround is the time from an answer to the next call. It gives each call an instant of its own.
var turnaround = fault.DurationRange{Lo: time.Microsecond, Hi: 20 * time.Microsecond}

// errorPause is that time after an error. A node that is down fails a call at once, so the clock would hardly advance without it.
var errorPause = backoff(2)

// startCallers starts the client's callers. b.mu is held.
func (b *backgroundClient) startCallers() {
	for range b.cmd.Concurrency {
		c := &waitingCaller{client: b, stream: b.stream}
		c.pause(turnaround)
	}
}

// pause plans the next call. The client's lock is held.
func (c *waitingCaller) pause(length fault.DurationRange) {
	d := c.stream.Draw(length)
	if c.client.world.cfg.Wall && length == turnaround {
		d = 0 // a real timer would add up to a millisecond
	}
	time.AfterFunc(d, c.takeTurn)
}

// takeTurn makes the next call as soon as the client's rate allows it.
func (c *waitingCaller) takeTurn() {
	if wait := c.client.reserve(); wait > 0 {
		time.AfterFunc(wait, c.call)
		return
	}
	c.call()
}

// reserve takes the next moment at which the rate allows a call, and returns the time until then.
func (b *backgroundClient) reserve() time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.cmd.Rate == 0 || b.ended {
		return 0
	}
	wait := max(0, time.Until(b.due))
	b.due = time.Now().Add(wait + time.Second/time.Duration(b.cmd.Rate))
	return wait
}

func (c *waitingCaller) call() {
	if r := c.next(); r != nil {
		r.send(c.client.world.clientNode(c.client.cmd.Node))
	}
}

// next returns the request that the caller now waits for, or nil.
func (c *waitingCaller) next() *clientRequest {
	b := c.client
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.ended {
		return nil
	}
	if b.isSwamped() {
		c.pause(errorPause)
		return nil
	}
	r := b.newRequest()
	if r == nil {
		return nil
	}
	c.awaited, c.stream = r, b.world.stream(fmt.Sprintf("client %d call %d", b.n, b.made))
	r.onFinish = func(last *call, err error) {
		b.finished(r, last, err)
		c.moveOn(r, err != nil && isTemporary(err))
	}
	if b.cmd.Timeout > 0 {
		c.timeout = time.AfterFunc(b.cmd.Timeout, func() { c.moveOn(r, true) })
	}
	return r
}

// moveOn ends the wait for a request, at its answer or its timeout, whichever comes first.
func (c *waitingCaller) moveOn(r *clientRequest, failed bool) {
	c.client.mu.Lock()
	defer c.client.mu.Unlock()
	if c.awaited != r {
		return
	}
	if c.awaited = nil; c.timeout != nil {
		c.timeout.Stop()
	}
	switch {
	case c.client.ended:
	case failed:
		c.pause(errorPause)
	default:
		c.pause(turnaround)
	}
}
