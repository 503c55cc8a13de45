//go:build !(linux || darwin || freebsd)

package spool

import (
	"errors"
	"io/fs"
	"os"
)

const carefully = 0

// openLocked relies on Windows, which cannot delete a file that is open. On other systems, the newest spool takes the lock.
func openLocked(path string) (*os.File, error) {
	os.Remove(path)
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_EXCL, fileMode)
	if errors.Is(err, fs.ErrExist) {
		return nil, ErrLocked
	}
	return file, err
}

func removeLocked(file *os.File) {
	file.Close()
	os.Remove(file.Name())
}

func diskSpace(string) (free, size int64) { return 0, 0 }
