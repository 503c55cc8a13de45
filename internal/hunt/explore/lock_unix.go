//go:build unix

package explore

import (
	"errors"
	"os"

	"golang.org/x/sys/unix"
)

// lock locks a file until unlock, or until the process ends.
func lock(f *os.File) error {
	err := unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB)
	switch {
	case errors.Is(err, unix.EWOULDBLOCK):
		return errLocked
	case hasNoLocks(err):
		return nil
	}
	return err
}

// unlock does not wait for the file to close: a child that is just starting may share it.
func unlock(f *os.File) error {
	if err := unix.Flock(int(f.Fd()), unix.LOCK_UN); !hasNoLocks(err) {
		return err
	}
	return nil
}

// hasNoLocks reports whether the file system cannot lock, like some volumes on a network.
func hasNoLocks(err error) bool {
	return errors.Is(err, unix.ENOLCK) || errors.Is(err, errors.ErrUnsupported)
}
