package cluster

import (
	"testing"
	"testing/synctest"
)

// Bubble runs f in virtual time. For f and all goroutines that it starts, package time is fake: the
// clock only advances when all of them are durably blocked. A system call is not durably blocked,
// so the clock stops while f is in one. That is how a cluster is paused.
//
// testing/synctest is made for tests, but works in any program. Only this file depends on that, and
// TestBubble fails if a Go release changes it. f must not return while other goroutines of the
// bubble are alive. The debuggee exits the process instead.
func Bubble(f func()) {
	synctest.Test(&testing.T{}, func(*testing.T) { f() })
}

// quiesce waits until all other goroutines of the bubble are durably blocked.
func quiesce() { synctest.Wait() }
