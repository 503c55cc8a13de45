package tui

import (
	"context"
	"runtime"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
)

// fakeClock only advances when the driver tells it to, so work takes no time on any computer.
type fakeClock struct {
	elapsed    atomic.Int64 // nanoseconds
	perReading atomic.Int64 // nanoseconds; see slowDown
}

func (f *fakeClock) Now() time.Time { return time.Unix(0, f.elapsed.Add(f.perReading.Load())) }

func (f *fakeClock) After(d time.Duration, msg tea.Msg) tea.Cmd {
	t := tick{due: f.Now().Add(d), msg: msg}
	return func() tea.Msg { return t }
}

// tick is a message that the model wants later.
type tick struct {
	due time.Time
	msg tea.Msg
}

// schedule keeps a tick until it is due.
func (c *cockpit) schedule(t tick) {
	c.ticks = append(c.ticks, t)
	slices.SortStableFunc(c.ticks, func(a, b tick) int { return a.due.Compare(b.due) })
}

// nextTick advances the clock to the first tick, and delivers it.
func (c *cockpit) nextTick() {
	first := c.ticks[0]
	c.ticks = slices.Delete(c.ticks, 0, 1)
	c.clock.elapsed.Add(int64(max(0, first.due.Sub(c.clock.Now()))))
	c.update(first.msg)
}

// elapse lets real time pass, and delivers the ticks that are due. No work in the background finishes meanwhile.
func (c *cockpit) elapse(d time.Duration) *cockpit {
	c.clock.elapsed.Add(int64(d))
	for len(c.ticks) > 0 && !c.ticks[0].due.After(c.clock.Now()) {
		c.nextTick()
	}
	c.refresh()
	return c
}

// slowDown makes time pass whenever the cockpit reads the clock. A slice of a search then covers about 64 events.
func (c *cockpit) slowDown() *cockpit {
	c.clock.perReading.Store(int64(sliceTime / 8))
	return c
}

// deadline returns a channel that is closed shortly before go test gives up, so that a test that hangs can print its screen.
func deadline(tb testing.TB) <-chan struct{} {
	t, ok := tb.(*testing.T)
	if !ok {
		return nil
	}
	end, ok := t.Deadline()
	if !ok {
		return nil
	}
	ctx, cancel := context.WithDeadline(t.Context(), end.Add(-2*time.Second))
	t.Cleanup(cancel)
	return ctx.Done()
}

// collectUntil collects garbage until something is freed. A goroutine that is about to end may still refer to it.
func (c *cockpit) collectUntil(what string, freed func() bool) {
	c.t.Helper()
	for runtime.GC(); !freed(); runtime.GC() {
		select {
		case <-c.deadline:
			c.t.Fatalf("still in memory: %s", what)
		default:
		}
	}
	runtime.KeepAlive(c)
}
