// Package filelock takes advisory locks on files. It never waits. A lock lasts until Unlock, or until the file is closed or its
// process ends.
//
// It works on descriptors, because an os.File makes further system calls, and closes itself when it is collected.
package filelock

import "errors"

// ErrLocked means that somebody else has the lock, in this process or in another one.
var ErrLocked = errors.New("locked")

// Lock takes an exclusive lock. It fails with ErrLocked, with errors.ErrUnsupported if the file system cannot lock, or with an
// error of the system.
func Lock(fd uintptr) error { return lock(fd) }

// Unlock releases a lock at once. Closing the file may not: a child that is just starting shares it.
func Unlock(fd uintptr) error { return unlock(fd) }

// IsLocked reports whether somebody else has an exclusive lock. Only Unix can tell, and other systems return false.
// The only way to ask is to take a shared lock, so a Lock in that instant fails.
func IsLocked(fd uintptr) bool { return isLocked(fd) }
