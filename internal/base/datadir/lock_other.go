//go:build !unix

package datadir

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"
)

// locks has the open *os.File of each folder of this process.
var locks sync.Map

// lock keeps a file in the folder open. Windows lets nobody remove it meanwhile.
func lock(dir string) error {
	f, err := os.Create(filepath.Join(dir, LockName))
	if err == nil {
		locks.Store(dir, f)
	}
	return err
}

// remove leaves the working directory to the parent or to the next process, because Windows cannot remove it.
func remove(dir string) error {
	if here, _ := os.Getwd(); filepath.Base(here) == filepath.Base(dir) {
		return nil
	}
	if f, ok := locks.LoadAndDelete(dir); ok {
		f.(*os.File).Close()
	}
	// The files of a process can stay open for a moment after its end, for example in a virus scanner.
	err := os.RemoveAll(dir)
	for pause := time.Millisecond; err != nil && pause < 2*time.Second; pause *= 2 {
		time.Sleep(pause)
		err = os.RemoveAll(dir)
	}
	return err
}

func isAbandoned(dir string, age time.Duration) bool {
	err := os.Remove(filepath.Join(dir, LockName))
	if errors.Is(err, fs.ErrNotExist) {
		return age > unlockedAge
	}
	return err == nil
}

// unlockedAge is the age at which a folder without a lock is removed. An earlier release may still be using it.
const unlockedAge = 7 * 24 * time.Hour
