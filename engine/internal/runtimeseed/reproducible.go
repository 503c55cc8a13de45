package runtimeseed

import (
	"fmt"
	"os"
	"runtime"
)

// Reach is how much of a run follows from its seed.
type Reach int

const (
	// OwnTimeouts means that only math/rand is seeded, through its public API. Election timeouts
	// follow from the seed, but they are not those of a runtime that obeys.
	OwnTimeouts Reach = iota
	// Timeouts means that election timeouts are the usual ones of the seed. Selects and timers of
	// the same instant go their own way.
	Timeouts
	// Everything means that the same seed gives the same run.
	Everything
)

// unseededEnv lets tests act as on a runtime that does not obey. With the value "select", the reach
// is Timeouts. With "monitor", it is Everything. With any other, it is OwnTimeouts. The monitor is never held.
const unseededEnv = "RAFTSCOPE_UNSEEDED"

// Seeded returns the reach of a [Source] in this program.
func Seeded() Reach { return usable().reach() }

// Reproducible returns nil if the same seed gives the same run. Otherwise the error says why this
// system cannot guarantee that. Clusters and recordings work anyway.
func Reproducible() error {
	if Seeded() == Everything {
		return nil
	}
	return fmt.Errorf("runs are not reproducible here: raftscope cannot seed the selects of %s on %s/%s", runtime.Version(), runtime.GOOS, runtime.GOARCH)
}

// CanHoldMonitor reports whether [HoldMonitor] works in this program.
func CanHoldMonitor() bool { return os.Getenv(unseededEnv) == "" && knowsScheduler() }

// HoldMonitor blocks Go's monitor thread for the rest of the process, if it can. That thread takes the processor from a
// goroutine that has run for 10 ms, or that is in a system call. On a busy machine, this changes the order of goroutines.
//
// Afterward, a system call that blocks stops all goroutines of its processor, and runtime/trace hangs. Call it only once.
func HoldMonitor() {
	if CanHoldMonitor() {
		lockMonitor()
	}
}

func usable() places {
	switch os.Getenv(unseededEnv) {
	case "", "monitor":
		return find()
	case "select":
		return places{chacha8: find().chacha8}
	}
	return places{}
}

func (p places) reach() Reach {
	switch {
	case p.cheaprand != 0:
		return Everything
	case p.chacha8 != 0:
		return Timeouts
	}
	return OwnTimeouts
}
