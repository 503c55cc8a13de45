// Package awake has timers that only count the time in which this process runs.
//
// A timer of package time also counts a pause: Ctrl-Z, a stopped container, or a laptop's sleep on Windows. It has then expired when
// the process continues, before the work that it limits has had a chance. So each limit that ends work in real time comes from here.
//
// No system reports all of these pauses. A timer therefore counts short ticks, and a pause of any length is one tick:
//
//	real time   0    50ms  100ms   ...paused...   1m    1m50ms
//	counted     0    50ms  100ms                  150ms 200ms
package awake

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

// Tick is the unit of counted time. Limits are rounded up to it.
const Tick = 50 * time.Millisecond

// Stopwatch counts time for a goroutine that also waits for other things. That goroutine calls Count for each value of Ticks.
type Stopwatch struct {
	timer   *time.Timer
	set     time.Time // when the timer was last set
	counted time.Duration
}

// Start returns a stopwatch at zero. The caller must stop it.
func Start() *Stopwatch { return &Stopwatch{timer: time.NewTimer(Tick), set: time.Now()} }

// Ticks returns the channel that is ready when a tick has passed.
func (s *Stopwatch) Ticks() <-chan time.Time { return s.timer.C }

// pauseMin is the shortest wait for a tick that Count calls a pause. A busy computer delays a tick by less.
const pauseMin = 10 * Tick

// Count adds the tick that has passed, and returns the time so far. paused means that this process has stood still during that
// tick, while others may have run.
func (s *Stopwatch) Count() (total time.Duration, paused bool) {
	paused = time.Since(s.set) >= pauseMin
	s.counted += Tick
	s.await()
	return s.counted, paused
}

// Reset starts again at zero.
func (s *Stopwatch) Reset() {
	s.counted = 0
	s.await()
}

func (s *Stopwatch) await() {
	s.set = time.Now()
	s.timer.Reset(Tick)
}

// Stop ends the ticks.
func (s *Stopwatch) Stop() { s.timer.Stop() }

// AfterFunc calls f on its own goroutine once this process has run for d, unless stop is called first. stop does not wait for f,
// and may be called more than once.
func AfterFunc(d time.Duration, f func()) (stop func()) {
	var due atomic.Pointer[func()] // stop clears it, so that a goroutine which has not ended yet keeps nothing in memory
	due.Store(&f)

	stopped := make(chan struct{})
	go func() {
		if !runsFor(d, stopped) {
			return
		}
		if call := due.Swap(nil); call != nil {
			(*call)()
		}
	}()

	return sync.OnceFunc(func() {
		due.Store(nil)
		close(stopped)
	})
}

// runsFor waits until this process has run for d. It returns false if stopped is closed first.
func runsFor(d time.Duration, stopped <-chan struct{}) bool {
	watch := Start()
	defer watch.Stop()

	for total := time.Duration(0); total < d; {
		select {
		case <-stopped:
			return false
		case <-watch.Ticks():
			total, _ = watch.Count()
		}
	}
	return true
}

// WithTimeout returns a context that is canceled once this process has run for d. Its context.Cause is then
// context.DeadlineExceeded. The caller must call cancel.
func WithTimeout(parent context.Context, d time.Duration) (_ context.Context, cancel context.CancelFunc) {
	ctx, end := context.WithCancelCause(parent)
	stop := AfterFunc(d, func() { end(context.DeadlineExceeded) })
	return ctx, func() {
		stop()
		end(nil)
	}
}
