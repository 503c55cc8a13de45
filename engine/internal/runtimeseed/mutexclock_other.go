//go:build !(linux && amd64)

package runtimeseed

import "errors"

// SetMutexClock always fails here. So the machine's load can decide who gets a contended sync.Mutex.
func SetMutexClock(func(function string) (from, to uintptr), bool) error {
	return errors.New("needs linux/amd64")
}
