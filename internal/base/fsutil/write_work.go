package fsutil

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
)

const tempPrefix = ".raftscope-save-"

// IsTemporary reports whether WriteFile and WriteFolder use such a name while they write.
func IsTemporary(name string) bool { return strings.HasPrefix(name, tempPrefix) }

// errTaken means that another process has locked a work folder, or has removed it.
var errTaken = errors.New("another process has taken the temporary directory")

// withWorkFolder calls do with a hidden folder in parent, and then removes it. The folder is locked meanwhile. So one without a lock
// is from a killed process, and the next call removes it.
func withWorkFolder(parent string, do func(work string) error) error {
	Sweep(parent)
	for {
		work := filepath.Join(parent, fmt.Sprintf("%s%016x", tempPrefix, rand.Uint64()))
		if err := os.Mkdir(work, FolderMode); err != nil {
			return WhyNotCreated(work, err)
		}
		switch held, err := lockWork(work); {
		case errors.Is(err, errTaken): // by a sweep that came before our lock
			continue
		case err == nil: // without locks, nobody can sweep either
			defer held.Close()
		}
		err := do(work)
		if gone := os.RemoveAll(work); gone != nil {
			err = errors.Join(err, gone)
		}
		return reason(err, work)
	}
}

// Sweep removes the work folders of killed processes. One that stays only takes space, so it ignores errors.
func Sweep(parent string) {
	entries, _ := os.ReadDir(parent)
	for _, e := range entries {
		if !IsTemporary(e.Name()) {
			continue
		}
		work := filepath.Join(parent, e.Name())
		if held, err := lockWork(work); err == nil {
			os.RemoveAll(work)
			held.Close()
		}
	}
}
