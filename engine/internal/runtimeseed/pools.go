package runtimeseed

import (
	"runtime"
	_ "unsafe" // for go:linkname
)

// CollectKeepingPools is runtime.GC, but leaves each sync.Pool as it is. A pool that has been emptied can draw when it is used
// again. Automatic collections must be off.
func CollectKeepingPools() {
	registerPoolCleanup(nil)
	defer registerPoolCleanup(poolCleanup)
	runtime.GC()
}

//go:linkname registerPoolCleanup sync.runtime_registerPoolCleanup
func registerPoolCleanup(cleanup func())

//go:linkname poolCleanup sync.poolCleanup
func poolCleanup()
