// Package rawio reads, writes and sleeps without letting other goroutines run.
//
// The goroutine that controls the cluster uses it. On Linux, it makes raw system calls. Package
// os would tell Go's scheduler that a system call begins. Then other goroutines would run until
// it ends, and their order would depend on how long it takes.
package rawio

import _ "unsafe" // for go:linkname

// Now returns the runtime's monotonic clock in nanoseconds. It stays real inside a bubble,
// unlike package time.
//
//go:linkname Now runtime.nanotime
func Now() int64
