//go:build unix

package fsutil

import (
	"errors"
	"io"
	"io/fs"
	"os"

	"golang.org/x/sys/unix"
)

// lockWork locks a folder until it is closed or the process ends. It fails with errTaken, or because the file system has no such locks.
func lockWork(path string) (io.Closer, error) {
	folder, err := os.OpenFile(path, os.O_RDONLY|unix.O_DIRECTORY|unix.O_NOFOLLOW, 0)
	if err == nil {
		if err = Lock(folder.Fd()); err == nil {
			_, err = os.Lstat(path) // the last holder may have removed it
		}
		if err == nil {
			return folder, nil
		}
		folder.Close()
	}
	if errors.Is(err, ErrLocked) || errors.Is(err, fs.ErrNotExist) {
		return nil, errTaken
	}
	return nil, err
}
