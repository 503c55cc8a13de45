package join

import (
	"cmp"
	"slices"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/sm"
)

// retraceClock is the time of the current step. It is the tracker's clock, and the runtime of the probes.
type retraceClock struct {
	now     sm.Time
	stretch *Stretch       // of the last step
	at      sm.Time        // of the last step, according to the source
	timers  []retraceTimer // the first one is due first

	heartbeat calls.Op // that the current call is for, or zero; it stands for the goroutine
}

type retraceTimer struct {
	due sm.Time
	f   func()
}

// advance moves the clock to a step, and reports whether that begins a new instant. Two servers never share an instant: the
// tracker would order them by name, and so an answer could come before its request.
func (c *retraceClock) advance(step Step) bool {
	if step.Stretch == c.stretch && step.At == c.at {
		return false
	}
	for len(c.timers) > 0 && c.timers[0].due < step.At {
		t := c.timers[0]
		c.timers = c.timers[1:]
		c.now = max(c.now, t.due)
		t.f()
	}
	if c.stretch != nil {
		c.now++
	}
	c.now, c.stretch, c.at = max(c.now, step.At), step.Stretch, step.At
	return true
}

// Now implements sm.Clock.
func (c *retraceClock) Now() (sm.Time, int64) { return c.now, int64(c.now) }

// probeRuntime implements probe.Runtime.
type probeRuntime struct{ *retraceClock }

func (r probeRuntime) Now() time.Time   { return time.Unix(0, int64(r.now)) }
func (r probeRuntime) Goroutine() int64 { return int64(r.heartbeat) }

func (r probeRuntime) AfterFunc(d time.Duration, f func()) {
	t := retraceTimer{r.now + sm.Time(d), f}
	i, _ := slices.BinarySearchFunc(r.timers, t.due, func(t retraceTimer, due sm.Time) int { return cmp.Compare(t.due, due) })
	r.timers = slices.Insert(r.timers, i, t)
}
