package cluster

import (
	"sync/atomic"
	"time"

	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/rawio"
	"raftscope/sm"
)

// runClock measures virtual and real time since the start of the run. Each event reads it. That also
// wakes the root goroutine, so the root can stop at every instant at which something happens.
type runClock struct {
	start     time.Time // virtual
	wallStart int64
	wake      chan struct{}
	read      atomic.Bool  // an event has read it in this instant
	tracer    *peek.Tracer // nil in an ordinary run
}

func newClock() *runClock {
	return &runClock{start: time.Now(), wallStart: rawio.Now(), wake: make(chan struct{}, 1)}
}

// Now implements sm.Clock.
func (c *runClock) Now() (sm.Time, int64) {
	if len(c.wake) == 0 { // cheaper than a send that fails, as most do
		c.read.Store(true)
		select {
		case c.wake <- struct{}{}:
		default:
		}
	}
	if c.tracer != nil {
		return c.now(), c.tracer.Record()
	}
	return c.now(), rawio.Now() - c.wallStart
}

// now returns virtual time without waking the root.
func (c *runClock) now() sm.Time { return sm.Time(time.Since(c.start)) }

// at converts a time of the bubble.
func (c *runClock) at(t time.Time) sm.Time { return sm.Time(t.Sub(c.start)) }
