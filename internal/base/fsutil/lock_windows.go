package fsutil

import (
	"errors"

	"golang.org/x/sys/windows"
)

// Lock takes an exclusive lock. It fails with ErrLocked, or with an error of the system.
func Lock(fd uintptr) error {
	err := windows.LockFileEx(windows.Handle(fd), windows.LOCKFILE_EXCLUSIVE_LOCK|windows.LOCKFILE_FAIL_IMMEDIATELY, 0, 1, 0, new(windows.Overlapped))
	if errors.Is(err, windows.ERROR_LOCK_VIOLATION) {
		return ErrLocked
	}
	return err
}

// Unlock releases a lock at once.
func Unlock(fd uintptr) error {
	return windows.UnlockFileEx(windows.Handle(fd), 0, 1, 0, new(windows.Overlapped))
}

// IsLocked returns false, because only Unix can tell.
func IsLocked(uintptr) bool { return false }
