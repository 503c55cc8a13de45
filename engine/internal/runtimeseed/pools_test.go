//go:build !race

// With the race detector, a pool drops values at random.

package runtimeseed

import (
	"runtime"
	"runtime/debug"
	"sync"
	"testing"
)

func TestCollectKeepingPools(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))

	survives := func(collect func()) bool {
		var pool sync.Pool
		pool.Put(new(int))
		collect()
		collect()
		return pool.Get() != nil
	}

	if !survives(CollectKeepingPools) {
		t.Error("the pool was emptied")
	}
	if survives(runtime.GC) {
		t.Error("ordinary collections no longer empty the pool")
	}
}
