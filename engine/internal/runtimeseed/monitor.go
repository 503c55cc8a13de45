//go:build !go1.28 && (amd64 || arm64) && !goexperiment.staticlockranking

package runtimeseed

import (
	"runtime"
	"strings"
	"sync/atomic"
	_ "unsafe" // for go:linkname

	"raftscope/engine/internal/rawio"
)

// scheduler is the beginning of the runtime's schedt (runtime2.go). The linker drops that type, so its fields cannot be
// found by name. The build constraint names the runtimes for which TestRuntimeLayout has checked these offsets.
type scheduler struct {
	_                [328]byte
	procresizetime   int64
	_                int64
	customGOMAXPROCS uint8 // a bool
	sysmonlock       atomic.Uintptr
}

// Go keeps this symbol for programs that link to it (badlinkname.go).
//
//go:linkname sched runtime.sched
var sched scheduler

// knowsScheduler reports whether sched has the layout that was tested.
func knowsScheduler() bool {
	return !strings.Contains(runtime.Version(), "devel") && sched.isPlausible(rawio.Now())
}

// isPlausible guards against a patched runtime. The fields before the lock must look like a past time and a bool, and no
// thread may wait for the lock unless it is held.
func (s *scheduler) isPlausible(now int64) bool {
	lock := s.sysmonlock.Load()
	isMutex := lock == 0 || lock&mutexLocked != 0
	return 0 < s.procresizetime && s.procresizetime <= now && s.customGOMAXPROCS <= 1 && isMutex
}

// mutexLocked is from the runtime's lock_spinbit.go.
const mutexLocked = 1

// lockMonitor takes the lock that the monitor needs for each round (proc.go, sysmon).
func lockMonitor() {
	for !sched.sysmonlock.CompareAndSwap(0, mutexLocked) {
		continue // the monitor is in a round, which takes microseconds
	}
}
