package spool

import (
	"io/fs"
	"os"
)

// pathLock keeps other spools away from a path. It is a file of its own, because the recording is renamed when it rotates.
// The system releases it when the process dies.
type pathLock struct {
	file *os.File
	info fs.FileInfo

	touched bool // held has seen its time change, see RequestBatch
}

// newLock fails with ErrLocked if another spool has the lock.
func newLock(path string) (*pathLock, error) {
	if err := checkRegular(path); err != nil {
		return nil, err
	}
	file, err := openLocked(path)
	if err != nil {
		return nil, err
	}
	l := &pathLock{file: file}
	if l.info, err = file.Stat(); err == nil && !l.held() {
		err = ErrLocked // the last owner has just deleted this file, and the next one may have made a new one
	}
	if err != nil {
		file.Close()
		return nil, err
	}
	return l, nil
}

// held reports whether others still find the locked file at its path. It also updates touched.
func (l *pathLock) held() bool {
	info, err := os.Lstat(l.file.Name())
	if err != nil || !os.SameFile(info, l.info) {
		return false
	}

	l.touched = l.touched || !info.ModTime().Equal(l.info.ModTime())
	l.info = info
	return true
}

func (l *pathLock) release() {
	if l.held() {
		removeLocked(l.file)
	} else {
		l.file.Close()
	}
}
