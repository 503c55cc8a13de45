//go:build linux || darwin || freebsd

package spool

import (
	"os"
	"syscall"
)

// carefully are the flags for a path that may have become a link or a pipe since it was checked.
const carefully = syscall.O_NOFOLLOW | syscall.O_NONBLOCK

// openLocked opens and locks a file. On a file system without locks, it only opens it.
func openLocked(path string) (*os.File, error) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|carefully, fileMode)
	if err != nil {
		return nil, err
	}
	err = syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) // fsutil.Lock would add x/sys to a recorded program
	if err == syscall.EWOULDBLOCK {
		file.Close()
		return nil, ErrLocked
	}
	return file, nil
}

// removeLocked deletes the file before it unlocks it, so that it cannot delete the lock of the next owner.
func removeLocked(file *os.File) {
	os.Remove(file.Name())
	file.Close()
}

// diskSpace returns the free bytes and the size of a folder's file system, or zeros.
func diskSpace(folder string) (free, size int64) {
	var s syscall.Statfs_t
	if syscall.Statfs(folder, &s) != nil {
		return 0, 0
	}
	return int64(s.Bavail) * int64(s.Bsize), int64(s.Blocks) * int64(s.Bsize)
}
