package kept

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/replay/save"
)

// A slot has two places, which can be found from each other. So a process that only knows the first one finds a copy that has moved:
//
//	~/.local/state/raftscope/runs/20260101-120000-123.rsc
//	/tmp/raftscope-5f1c09ab-20260101-120000-123.rsc

// temporaryPrefix begins the names of the folder's slots in the temporary one, which all folders share.
func (k Dir) temporaryPrefix() string {
	return fmt.Sprintf("%s%.4x-", untaggedPrefix, sha256.Sum256([]byte(k)))
}

// IsTemporary reports whether a path is that of a slot's file in the temporary folder.
func (k Dir) IsTemporary(path string) bool {
	name := filepath.Base(path)
	isSlot := isSlotName(name, k.temporaryPrefix(), ".*") || isSlotName(name, untaggedPrefix, ".*")
	return isSlot && filepath.Dir(fsutil.Absolute(path)) == fsutil.Absolute(os.TempDir())
}

// otherPlace returns where a slot's file is after a move, or "" if the user has no home.
func (k Dir) otherPlace(path string) string {
	name, isTemporary := strings.CutPrefix(filepath.Base(path), k.temporaryPrefix())
	switch {
	case k == "":
		return ""
	case isTemporary:
		return filepath.Join(string(k), name)
	}
	return filepath.Join(os.TempDir(), k.temporaryPrefix()+name)
}

// Recover returns the copy of a cockpit that was killed, from the path that its slot had at any time. It may have ended in the
// middle of a write or a move.
func (k Dir) Recover(path string) string {
	restoreBackup(path)
	other := k.otherPlace(path)
	if other == "" || isOfAnotherUser(stem(other)+lockEnd) {
		return path
	}

	restoreBackup(other)
	if exists(other) && StateOf(path) != Current {
		return other
	}
	return path
}

// Move writes the work into the slot's other place, and then gives up the present one. If it fails, slot and copy stay as they are.
func (s *Slot) Move(ctx context.Context, c *Copy, work save.Investigation) error {
	path := s.of.otherPlace(s.Path)
	if path == "" {
		return errors.New("there is no other directory")
	}
	lock, err := takeLock(stem(path) + lockEnd)
	if err != nil {
		return err
	}

	next := Slot{Path: path, of: s.of, lock: lock}
	moved := Copy{Path: path, From: c.From, BytesMax: c.BytesMax}
	standIn(path + previous)
	if err := moved.Update(ctx, work); err != nil {
		moved.end()
		next.vacate()
		return err
	}

	c.end()
	s.vacate()
	*s, *c = next, moved
	return nil
}

// vacate removes the slot's files.
func (s *Slot) vacate() {
	fsutil.Remove(s.Path)
	s.RemoveOutline()
	s.unlock()
	os.Remove(s.lock.Name())
}
