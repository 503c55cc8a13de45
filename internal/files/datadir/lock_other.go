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

// unlock lets this process remove its own folder, unless it works in it. Windows cannot remove that one, and the lock's
// file must stay, so that the next process can tell that the folder is abandoned.
func unlock(dir string) {
	if here, _ := os.Getwd(); filepath.Base(here) == filepath.Base(dir) {
		return
	}
	if f, ok := locks.LoadAndDelete(dir); ok {
		f.(*os.File).Close()
	}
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
