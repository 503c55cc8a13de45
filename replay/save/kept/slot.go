package kept

import (
	"os"
	"path/filepath"

	"raftscope/internal/base/fsutil"
	"raftscope/replay/window"
)

// Slot is the place of one cockpit's run.
type Slot struct {
	Path string
	of   Dir
	lock *os.File
}

// Dir returns the folder that the slot was reserved in.
func (s *Slot) Dir() Dir { return s.of }

// Reclaim makes the lock again, with its folder, if somebody has removed it. Otherwise other cockpits would take the run for one
// that has ended. If that fails, the copy can still be intact, so only [Copy.Update] reports errors.
func (s *Slot) Reclaim() {
	path := s.lock.Name()
	if held, err := s.lock.Stat(); err == nil && isAt(path, held) {
		return
	}

	if lock, err := takeLock(path); err == nil {
		s.unlock()
		s.lock = lock
	}
}

// takeLock makes the lock of a slot whose name is chosen, with its folder.
func takeLock(path string) (*os.File, error) {
	os.MkdirAll(filepath.Dir(path), 0o700)
	os.Remove(path) // another file may have taken the name
	lock, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return nil, err
	}

	fsutil.Lock(lock.Fd())
	return lock, nil
}

// isAt reports whether a path leads to a file.
func isAt(path string, file os.FileInfo) bool {
	now, err := os.Stat(path)
	return err == nil && os.SameFile(now, file)
}

// SetOutdated tells other processes whether the copy lacks some work: see [StateOf]. The sign is a lock that is not empty.
// A hole takes no room, so that also works on a full disk.
func (s *Slot) SetOutdated(outdated bool) {
	size := int64(0)
	if outdated {
		size = 1
	}

	if info, err := s.lock.Stat(); err == nil && info.Size() != size {
		s.lock.Truncate(size)
	}
}

// Release turns the run into a kept one, or removes it.
func (s *Slot) Release(exit Exit) {
	if exit == Discarded || exit == Quit {
		s.RemoveOutline()
	}
	switch {
	case exit == Discarded, exit == Quit && s.of.IsTemporary(s.Path):
		fsutil.Remove(s.Path)
	case exit == Quit:
		fsutil.Rename(s.Path, stem(s.Path)+savedEnd)
	}

	s.unlock()
	if !exists(s.Path) {
		os.Remove(s.lock.Name())
	}
	s.of.prune()
}

func (s *Slot) unlock() {
	fsutil.Unlock(s.lock.Fd())
	s.lock.Close()
}

// State says how much of a run its copy has.
type State uint8

// The states.
const (
	Missing  State = iota
	Damaged        // only Verify finds that
	Outdated       // the last update has failed
	Current
)

// StateOf returns the state in which a cockpit has left the copy at a path.
func StateOf(path string) State {
	if !exists(path) {
		return Missing
	}
	if lock, err := os.Stat(stem(path) + lockEnd); err == nil && lock.Size() > 0 {
		return Outdated
	}
	return Current
}

// Verify is StateOf, and also reads all of the copy.
func Verify(path string) State {
	state := StateOf(path)
	if _, intact := window.Fingerprint(path, true); state != Missing && !intact {
		return Damaged
	}
	return state
}
