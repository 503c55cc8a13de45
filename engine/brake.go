package engine

import (
	"context"
	"sync/atomic"
	"time"
)

// brakeFor is how long a brake holds. It bridges the gaps of a key that repeats.
const brakeFor = 200 * time.Millisecond

// readerBrake delays the reader of a process, which then stops at its full pipe. A lower priority would not do: the process may become a
// branch, and on Unix only root can raise a priority again.
type readerBrake struct {
	until   atomic.Pointer[time.Time] // may be nil
	lifted  atomic.Bool
	changed chan struct{}
}

func newBrake() *readerBrake { return &readerBrake{changed: make(chan struct{}, 1)} }

func (b *readerBrake) press() { b.until.Store(new(time.Now().Add(brakeFor))) }

// lift turns the brake off, until restore is called.
func (b *readerBrake) lift() (restore func()) {
	b.lifted.Store(true)
	notify(b.changed)
	return func() { b.lifted.Store(false) }
}

// wait returns once the brake no longer holds, or ctx has ended. One goroutine may call it at a time.
func (b *readerBrake) wait(ctx context.Context) {
	for ctx.Err() == nil && !b.lifted.Load() {
		until := b.until.Load()
		if until == nil || !time.Now().Before(*until) {
			return
		}

		select {
		case <-time.After(time.Until(*until)):
		case <-b.changed:
		case <-ctx.Done():
		}
	}
}
