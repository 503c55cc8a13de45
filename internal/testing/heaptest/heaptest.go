// Package heaptest measures memory in ways that depend neither on GOGC nor on when the collector last ran. It sees the whole
// process, so a test that uses it must not be parallel.
package heaptest

import (
	"runtime"
	"runtime/debug"
)

// Live returns the size of all reachable objects, in bytes.
func Live() int64 {
	collect()
	return int64(stats().HeapAlloc)
}

// Allocated returns how many bytes do allocates, including garbage. The collector is off meanwhile, because it empties
// pools, which then allocate again.
func Allocated(do func()) uint64 {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	collect()
	before := stats().TotalAlloc
	do()
	return stats().TotalAlloc - before
}

// collect frees all garbage. The contents of a sync.Pool survive the first collection.
func collect() {
	runtime.GC()
	runtime.GC()
}

func stats() (m runtime.MemStats) {
	runtime.ReadMemStats(&m)
	return m
}
