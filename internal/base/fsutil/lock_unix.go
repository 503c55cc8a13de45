//go:build unix && !aix

package fsutil

import (
	"errors"

	"golang.org/x/sys/unix"
)

func flock(fd uintptr, how int) error {
	switch err := unix.Flock(int(fd), how); err {
	case unix.EWOULDBLOCK:
		return ErrLocked
	case unix.ENOLCK: // some volumes on a network
		return errors.ErrUnsupported
	default:
		return err
	}
}

// Lock takes an exclusive lock. It fails with ErrLocked, with errors.ErrUnsupported if the file system cannot lock, or with an
// error of the system.
func Lock(fd uintptr) error { return flock(fd, unix.LOCK_EX|unix.LOCK_NB) }

// Unlock releases a lock at once. Closing the file may not: a child that is just starting shares it.
func Unlock(fd uintptr) error { return flock(fd, unix.LOCK_UN) }

// IsLocked reports whether somebody else has an exclusive lock. Only Unix can tell, and other systems return false.
// The only way to ask is to take a shared lock, so a Lock in that instant fails.
func IsLocked(fd uintptr) bool {
	err := flock(fd, unix.LOCK_SH|unix.LOCK_NB)
	if err == nil {
		Unlock(fd)
	}
	return err == ErrLocked
}
