//go:build unix

package fsutil

import (
	"os"

	"golang.org/x/sys/unix"
)

// Duplicate opens an open file once more, even if it has no name. Closing either leaves the other open.
func Duplicate(file *os.File) (*os.File, error) {
	fd, err := unix.FcntlInt(file.Fd(), unix.F_DUPFD_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	return os.NewFile(uintptr(fd), file.Name()), nil
}
