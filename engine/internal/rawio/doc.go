// Package rawio reads, writes and sleeps without letting other goroutines run.
//
// The goroutine that controls the cluster uses it. It makes plain blocking system calls, and never waits in Go's poller.
// While Go's monitor thread is held, such a call keeps the processor. So the order of goroutines does not depend on how
// long it takes.
package rawio

import _ "unsafe" // for go:linkname

// Now returns the runtime's monotonic clock in nanoseconds. It stays real inside a bubble,
// unlike package time.
//
//go:linkname Now runtime.nanotime
func Now() int64

// Stdin is the process's standard input.
type Stdin struct{}
