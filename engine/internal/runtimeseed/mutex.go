package runtimeseed

import (
	"errors"
	"runtime"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
)

// ErrNoMprotect means that the system forbids [SetMutexClock] to change the program's code.
var ErrNoMprotect = errors.New("needs mprotect to make code writable")

// mutexReasons are the runtime's names for the waits that [IdleMutexes] is about.
var mutexReasons = []string{"sync.Mutex.Lock", "sync.RWMutex.Lock", "sync.RWMutex.RLock"}

var idleFlags = sync.OnceValue(lookForIdleFlags)

// CanIdleMutexes reports whether [IdleMutexes] is expected to work in this program.
//
// Go stops virtual time for a mutex because a goroutine outside the bubble may hold it. With one processor and the monitor held,
// such a goroutine is never preempted, not even in a system call. So the bubble only finds its mutex locked if it blocks under it.
func CanIdleMutexes() bool { return CanHoldMonitor() && idleFlags() != nil }

// IdleMutexes lets virtual time pass while goroutines wait for a sync.Mutex or sync.RWMutex, for the rest of the process.
// It reports whether that has worked, and changes nothing otherwise. Call it once, while there is no bubble.
func IdleMutexes() bool {
	if !CanIdleMutexes() {
		return false
	}
	setIdleFlags(1)
	if !mutexesAreIdle() {
		setIdleFlags(0)
		return false
	}
	return true
}

func setIdleFlags(to byte) {
	for _, flag := range idleFlags() {
		*flag = to
	}
}

// mutexesAreIdle lets a goroutine wait for each of mutexReasons in a bubble, and asks the runtime whether they are durably blocked.
func mutexesAreIdle() (idle bool) {
	synctest.Test(&testing.T{}, func(*testing.T) {
		var plain sync.Mutex
		var read, written sync.RWMutex
		for _, pair := range [][2]sync.Locker{{&plain, &plain}, {read.RLocker(), &read}, {&written, written.RLocker()}} {
			pair[0].Lock()
			defer pair[0].Unlock()
			go pair[1].Lock()
		}
		const tries = 10 // one is enough, unless the race detector shuffles the goroutines
		for try := 0; try < tries && !idle; try++ {
			runtime.Gosched()
			idle = allWaitDurably()
		}
	})
	return idle
}

func allWaitDurably() bool {
	var stacks string
	for size := 32 << 10; len(stacks) == 0; size *= 4 {
		buf := make([]byte, size)
		if n := runtime.Stack(buf, true); n < size {
			stacks = string(buf[:n])
		}
	}
	for _, reason := range mutexReasons {
		if !strings.Contains(stacks, "["+reason+" (durable)") {
			return false
		}
	}
	return true
}
