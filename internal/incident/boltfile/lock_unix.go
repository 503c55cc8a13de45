//go:build linux || darwin || freebsd || netbsd || openbsd

package boltfile

import "golang.org/x/sys/unix"

// InUse reports whether a process has the database open for writing.
//
// The only way to ask is to take a shared lock, which is released at once. A server that starts in
// this instant tries again after 50 ms (bbolt's flockRetryTimeout).
func (f *File) InUse() bool {
	fd := int(f.file.Fd())
	err := unix.Flock(fd, unix.LOCK_SH|unix.LOCK_NB)
	if err == nil {
		unix.Flock(fd, unix.LOCK_UN)
	}
	return err == unix.EWOULDBLOCK
}
