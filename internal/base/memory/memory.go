// Package memory says how much memory raftscope may still take, so that a run can stop before the system ends it.
package memory

import (
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"
	"time"
)

// ErrFull means that a run must not grow any more. What is left is enough to look at it and to save it.
var ErrFull = errors.New("memory is nearly full")

const (
	// assumed is the limit where the system does not say how much is available.
	assumed = 8 << 30
	// reserveMin, and a quarter of what is used, stay free for garbage, for the screen and for saving.
	reserveMin = 32 << 20
	// small is the size up to which a run is never stopped. That would free too little.
	small = 32 << 20
	// fastest is how many bytes a run grows in a millisecond, at most.
	fastest = 1 << 20
)

// Limit is a bound on memory.
type Limit struct {
	Name       string // like "ulimit -v"
	Used, Left int64  // bytes: what counts against it, and how much more it allows
}

// spare returns how far a run may grow before it reaches the reserve.
func (l Limit) spare() int64 { return max(l.Left-reserveMin-l.Used/4, small-l.Used) }

// Room returns how many more bytes a run may take before a Guard stops it. The reserve grows with the run.
func (l Limit) Room() int64 { return max(0, l.spare()*4/5) }

// Tightest returns the limit that a run reaches first. cluster is the number of its cluster's process, or 0.
func Tightest(cluster int) Limit { return thisComputer().tightest(cluster) }

// Resident returns the bytes that this process and its clusters use now. Pages that they share count
// once. It returns 0 on other systems than Linux.
func Resident() int64 { return thisComputer().resident("self") }

// Guard watches a run that grows. The zero value is ready.
type Guard struct {
	next    time.Time // of the next measurement
	err     error     // of the last one
	counted int64     // its part of reported
}

// Own returns the bytes that Go's runtime has taken from the system for this process.
func Own() int64 {
	s := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(s)
	return int64(s[0].Value.Uint64() - s[1].Value.Uint64())
}

// reported is the memory of all clusters' processes, by their own account. Only Linux has files that tell it.
var reported atomic.Int64

// Count sets what Own returns in the process of the run's cluster. Call it with 0 when that process has ended.
func (g *Guard) Count(bytes int64) {
	reported.Add(bytes - g.counted)
	g.counted = bytes
}

// Check fails with ErrFull if the run must stop. cluster is as for Tightest. You can call it often, because it
// only measures when the run may have reached a limit. It also makes Go collect garbage before that limit.
func (g *Guard) Check(cluster int) error {
	if time.Now().Before(g.next) {
		return g.err
	}
	l := Tightest(cluster)
	if l.spare() < 0 {
		debug.FreeOSMemory()
		l = Tightest(cluster)
		l.Left -= l.Used / 16 // if the collection gained less, the next one would be due at once
	}
	debug.SetMemoryLimit(min(goLimit, readHeap().used+max(l.Left*3/4, reserveMin/2)))
	pause := min(max(time.Duration(l.spare()/fastest), 10), 1000) * time.Millisecond
	if g.err = nil; l.spare() < 0 {
		g.err, pause = fmt.Errorf("%w: raftscope uses %s, and %s allows little more", ErrFull, Size(l.Used), l.Name), time.Second
	}
	g.next = time.Now().Add(pause)
	return g.err
}

// Size formats a number of bytes.
func Size(bytes int64) string {
	if bytes < 1<<30 {
		return fmt.Sprintf("%d MiB", bytes>>20)
	}
	return fmt.Sprintf("%.1f GiB", float64(bytes)/(1<<30))
}

// goLimit is GOMEMLIMIT, or none. It is read before a Guard changes it.
var goLimit = debug.SetMemoryLimit(-1)

// none is the value of a limit that is not set.
const none = math.MaxInt64

// heapUsage is the memory of Go's runtime in this process, in bytes.
type heapUsage struct {
	used int64
	idle int64 // still mapped, but free for new objects
}

func readHeap() heapUsage {
	s := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}, {Name: "/memory/classes/heap/free:bytes"}}
	metrics.Read(s)
	idle := int64(s[1].Value.Uint64() + s[2].Value.Uint64())
	return heapUsage{used: int64(s[0].Value.Uint64()) - idle, idle: idle}
}

// computer is what the limits are read from.
type computer struct {
	root      fs.FS
	heap      heapUsage
	goLimit   int64
	clusters  int64 // see reported
	available int64 // bytes, or none unless a system call tells it
}

func thisComputer() computer {
	return computer{os.DirFS("/"), readHeap(), goLimit, reported.Load(), available()}
}
