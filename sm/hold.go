package sm

import "sync"

// Hold begins an instant on a clock that runs by itself (Options.Running). Everything that is recorded
// until Release happens at that instant, and no flush splits it. Readers rely on that: they judge a
// birth together with its attributes. Other goroutines wait: if they shared the instant, one preempted
// holder could make a whole fsync take no time.
//
// A tracker has one hold at a time, so a hold must be short and must not block or nest. On other
// clocks, Hold and Release do nothing.
func (b *Buffer) Hold() {
	if b != nil && b.tracker.running != nil {
		b.tracker.running.hold()
	}
}

// Release ends the instant that Hold began.
func (b *Buffer) Release() {
	if b != nil && b.tracker.running != nil {
		b.tracker.running.release()
	}
}

// runningClock makes instants from a clock that never stops. A record outside of a hold is an instant
// of its own. No two instants have the same time, even if the clock is coarse.
type runningClock struct {
	clock Clock
	turn  sync.Mutex // locked during a hold; taken before the tracker's and the buffers' locks

	mu    sync.Mutex
	held  bool
	fixed bool // the hold has a record, and so a time
	at    Time
	wall  int64
}

// Now implements Clock.
func (c *runningClock) Now() (Time, int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.fixed {
		at, wall := c.clock.Now()
		c.at, c.wall, c.fixed = max(at, c.at+1), wall, c.held
	}
	return c.at, c.wall
}

func (c *runningClock) hold() {
	c.turn.Lock()
	c.setHeld(true)
}

func (c *runningClock) release() {
	c.setHeld(false)
	c.turn.Unlock()
}

func (c *runningClock) setHeld(held bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.held, c.fixed = held, false
}
