package probe

import (
	"bytes"
	"runtime"
	"strconv"
	"time"
)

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

// goroutineID returns the number of the calling goroutine. It takes about a microsecond. The probe
// needs it for heartbeats. Raft handles them on a goroutine of the transport, where it can write a
// new term while the main goroutine handles another request (raft.go, processHeartbeat).
func goroutineID() int64 {
	var buf [64]byte
	s := bytes.TrimPrefix(buf[:runtime.Stack(buf[:], false)], []byte("goroutine "))
	if i := bytes.IndexByte(s, ' '); i > 0 {
		s = s[:i]
	}
	id, _ := strconv.ParseInt(string(s), 10, 64)
	return id
}
