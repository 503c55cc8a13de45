package kept

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/fsutil"
)

// Limits of the kept runs. Each open cockpit can take BytesMax in addition.
const (
	RunsMax  = 5
	BytesMax = 512 << 20
)

// The files of a slot differ in their ends.
const (
	unsavedEnd = ".rsc"
	savedEnd   = ".saved.rsc" // the user has quit, and needs nothing that is only here
	lockEnd    = ".lock"      // locked while the cockpit is open. It stays until the user has heard of an unsaved run
	warnedEnd  = ".warned"    // the user has heard that the run will be deleted
)

// Exit says how a cockpit has ended.
type Exit uint8

// The exits.
const (
	Quit        Exit = iota // the user chose to
	Interrupted             // by a signal, a hang-up or an error
	Crashed
	Discarded
)

// Dir is the folder with the runs of the last cockpits. It is empty if the user has no home.
type Dir string

// Slot is the place of one cockpit's run.
type Slot struct {
	Path string
	in   Dir // empty in the temporary folder
	lock *os.File
}

// NewSlot reserves a place for a run. If the folder is unusable, that is in the temporary one.
func (k Dir) NewSlot() (*Slot, error) {
	name := time.Now().Format("20060102-150405") + "-*" + lockEnd
	os.MkdirAll(string(k), 0o700) // CreateTemp notices a failure
	k.prune()
	lock, err := os.CreateTemp(string(k), name)
	if err != nil {
		if lock, err = os.CreateTemp("", "raftscope-"+name); err != nil {
			return nil, err
		}
		k = ""
	}
	fsutil.Lock(lock.Fd()) // without locks, the run counts as the newest kept one
	return &Slot{Path: strings.TrimSuffix(lock.Name(), lockEnd) + unsavedEnd, in: k, lock: lock}, nil
}

// Release turns the run into a kept one, or removes it.
func (s *Slot) Release(exit Exit) {
	switch {
	case exit == Discarded, exit == Quit && s.in == "":
		os.Remove(s.Path)
	case exit == Quit:
		os.Rename(s.Path, stem(s.Path)+savedEnd)
	}
	fsutil.Unlock(s.lock.Fd())
	if s.lock.Close(); !exists(s.Path) {
		os.Remove(s.lock.Name())
	}
	s.in.prune()
}

// Run is the run of a cockpit that has ended.
type Run struct {
	Path  string
	Ended time.Time
	size  int64
}

// Runs returns the kept runs, the newest first, and the number of those whose cockpits are still open.
func (k Dir) Runs() (runs []Run, open int) {
	for _, old := range k.files(unsavedEnd + previous) {
		if !isOpen(old) {
			RestoreBackup(strings.TrimSuffix(old, previous))
		}
	}
	for _, path := range k.files(unsavedEnd) {
		if isOpen(path) {
			open++
		} else if info, err := os.Stat(path); err == nil && info.Size() > 0 {
			runs = append(runs, Run{path, info.ModTime(), info.Size()})
		}
	}
	slices.SortFunc(runs, func(a, b Run) int { return b.Ended.Compare(a.Ended) })
	return runs, open
}

// Announce reports whether a run is unsaved and the user has not heard of it. It is true only once.
func (r Run) Announce() bool { return os.Remove(stem(r.Path)+lockEnd) == nil }

// files returns the files of all slots with one end. It leaves out those that the user has put there.
func (k Dir) files(end string) (paths []string) {
	entries, _ := os.ReadDir(string(k))
	for _, e := range entries {
		if ours, _ := filepath.Match("[0-9]???????-??????-[0-9]*"+end, e.Name()); ours && e.Type().IsRegular() {
			paths = append(paths, filepath.Join(string(k), e.Name()))
		}
	}
	return paths
}

// stem returns the path of a slot's file without its end.
func stem(path string) string {
	folder, name := filepath.Split(path)
	name, _, _ = strings.Cut(name, ".")
	return folder + name
}

// isOpen reports whether a file belongs to a cockpit that is still open.
func isOpen(path string) bool {
	lock, err := os.OpenFile(stem(path)+lockEnd, os.O_RDWR, 0)
	if err != nil {
		return false
	}
	defer lock.Close()
	defer fsutil.Unlock(lock.Fd())
	return errors.Is(fsutil.Lock(lock.Fd()), fsutil.ErrLocked)
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}
