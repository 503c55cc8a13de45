//go:build aix || !(unix || windows)

package fsutil

import "errors"

// Lock fails, because this system has no locks.
func Lock(uintptr) error { return errors.ErrUnsupported }

// Unlock fails like Lock.
func Unlock(uintptr) error { return errors.ErrUnsupported }

// IsLocked returns false.
func IsLocked(uintptr) bool { return false }
