package runtimeseed

import (
	"runtime"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// TestIdleMutexes fails if a new Go release has its tables elsewhere.
func TestIdleMutexes(t *testing.T) {
	if !CanHoldMonitor() {
		t.Skip("this runtime is not known")
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	if mutexesAreIdle() {
		t.Fatal("the check passes without a change")
	}
	if !IdleMutexes() {
		t.Fatalf("it has not worked, with %d flags found", len(idleFlags()))
	}
	defer setIdleFlags(0)
	synctest.Test(t, func(t *testing.T) {
		var (
			plain sync.Mutex
			rw    sync.RWMutex
			once  sync.Once
			all   sync.WaitGroup
		)
		start, cond := time.Now(), sync.NewCond(&plain)
		hold := func(l sync.Locker) {
			l.Lock()
			defer l.Unlock()
			time.Sleep(time.Second)
			cond.Broadcast()
		}
		plain.Lock()
		for range 3 {
			all.Go(func() { once.Do(func() { time.Sleep(time.Second) }); hold(&plain) })
			all.Go(func() { hold(&rw); hold(rw.RLocker()) })
		}
		cond.Wait()
		plain.Unlock()
		all.Wait()
		if took := time.Since(start); took < 4*time.Second {
			t.Errorf("took %s, expected the holders to take turns", took)
		}
	})
}
