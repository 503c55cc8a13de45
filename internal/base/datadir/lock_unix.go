//go:build unix

package datadir

import (
	"errors"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sys/unix"

	"raftscope/internal/base/fsutil"
)

// lock locks the folder until the process ends: the descriptor is never closed. The file gets its
// name only once it is locked, so another process never finds it unlocked.
func lock(dir string) error {
	name := filepath.Join(dir, LockName)
	fd, err := unix.Open(name+".new", unix.O_CREAT|unix.O_RDWR|unix.O_CLOEXEC, 0o600)
	if err != nil {
		return err
	}
	if err := fsutil.Lock(uintptr(fd)); err != nil {
		return err
	}
	return os.Rename(name+".new", name)
}

// isAbandoned reports whether nobody has locked the folder. If the lock is not a regular file, it
// is not ours: opening a FIFO, for example, would block.
func isAbandoned(dir string, age time.Duration) bool {
	fd, err := unix.Open(filepath.Join(dir, LockName), unix.O_RDONLY|unix.O_NONBLOCK|unix.O_NOFOLLOW|unix.O_CLOEXEC, 0)
	if err != nil {
		return errors.Is(err, unix.ENOENT) && age > unclaimedAge
	}
	defer unix.Close(fd)
	var st unix.Stat_t
	if err := unix.Fstat(fd, &st); err != nil || st.Mode&unix.S_IFMT != unix.S_IFREG {
		return false
	}
	return fsutil.Lock(uintptr(fd)) == nil
}

func remove(dir string) error { return os.RemoveAll(dir) }
