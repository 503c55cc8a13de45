package fsutil

import (
	"errors"
	"os"
	"runtime"
)

// Claim tells other processes that a file is being written or replaced, until release is called. It fails with ErrLocked if
// somebody else has claimed the file. release is never nil.
//
// Without locks, every claim succeeds. So it does on Windows, where a lock would keep readers out. There, a file counts as claimed
// while it is open for writing.
func Claim(file *os.File) (release func(), err error) {
	release = func() {}
	if runtime.GOOS == "windows" {
		return release, nil
	}

	switch err := Lock(file.Fd()); {
	case errors.Is(err, ErrLocked):
		return release, err
	case err != nil:
		return release, nil
	}
	return func() { Unlock(file.Fd()) }, nil
}

// ClaimPath is Claim for a file that is not open. It also fails if the path has just got another file. A file that cannot be opened
// cannot be claimed, and that is no failure.
func ClaimPath(path string) (release func(), err error) {
	if hasWriter(path) {
		return func() {}, ErrLocked
	}
	if runtime.GOOS == "windows" { // there is no lock to hold
		return func() {}, nil
	}
	file, opened, err := OpenRegular(path)
	if err != nil {
		return func() {}, nil
	}

	unlock, err := Claim(file)
	if now, _ := os.Stat(path); err == nil && !os.SameFile(opened, now) {
		err = ErrLocked
	}
	return func() {
		unlock()
		file.Close()
	}, err
}
