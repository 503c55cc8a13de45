package probe

import "time"

// Runtime is what a probe asks Go's runtime. If calls are repeated from a recording, the recording has the answers.
type Runtime interface {
	Now() time.Time
	// AfterFunc calls f once, after d. No lock of the probe is held then.
	AfterFunc(d time.Duration, f func())
	// Goroutine returns a number for the goroutine of the current call.
	Goroutine() int64
}

type goRuntime struct{}

func (goRuntime) Now() time.Time                      { return time.Now() }
func (goRuntime) AfterFunc(d time.Duration, f func()) { time.AfterFunc(d, f) }
func (goRuntime) Goroutine() int64                    { return goroutineID() }

func (p *Probe) since(t time.Time) time.Duration { return p.opt.Runtime.Now().Sub(t) }
