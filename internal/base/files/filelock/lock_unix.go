//go:build unix && !aix

package filelock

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

func lock(fd uintptr) error   { return flock(fd, unix.LOCK_EX|unix.LOCK_NB) }
func unlock(fd uintptr) error { return flock(fd, unix.LOCK_UN) }

func isLocked(fd uintptr) bool {
	err := flock(fd, unix.LOCK_SH|unix.LOCK_NB)
	if err == nil {
		unlock(fd)
	}
	return err == ErrLocked
}
