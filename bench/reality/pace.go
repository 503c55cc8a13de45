package main

import (
	"sync"
	"time"

	"raftscope/internal/base/quantity"
)

// pace limits the rate of real bytes. All who pass bytes through it wait in one line.
type pace struct {
	rate quantity.Rate // zero is without limit

	mu   sync.Mutex
	free time.Time // when the last bytes will have passed
}

// queueTime is how far ahead of the rate a caller may be, as with a router's queue. Without it, the line would be idle whenever a
// sleep takes too long.
const queueTime = 20 * time.Millisecond

// pass returns when some bytes will have passed. It blocks until the queue has room for more.
func (p *pace) pass(bytes int) time.Time {
	if p.rate == 0 {
		return time.Now()
	}
	p.mu.Lock()
	passed := time.Now().Add(max(0, time.Until(p.free)) + timeFor(int64(bytes), p.rate))
	p.free = passed
	p.mu.Unlock()
	time.Sleep(time.Until(passed) - queueTime)
	return passed
}

// timeFor does not call Rate.Time, so that a mistake there shows as a difference.
func timeFor(bytes int64, bitsPerSecond quantity.Rate) time.Duration {
	if bitsPerSecond == 0 {
		return 0
	}
	return time.Duration(float64(8*bytes) / float64(bitsPerSecond) * float64(time.Second))
}
