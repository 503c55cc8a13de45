//go:build !(linux && amd64)

package runtimeseed

// SetMutexClock does nothing here. So the machine's load can decide who gets a contended sync.Mutex.
func SetMutexClock(func(function string) (from, to uintptr)) {}
