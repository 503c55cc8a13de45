//go:build unix

package datadir

import (
	"path/filepath"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// A FIFO is not our lock, and opening it would block.
func TestLockIsAFIFO(t *testing.T) {
	dir := t.TempDir()
	if err := unix.Mkfifo(filepath.Join(dir, LockName), 0o600); err != nil {
		t.Fatal(err)
	}
	if isAbandoned(dir, 8*24*time.Hour) {
		t.Error("a folder counts as abandoned although its lock is a FIFO")
	}
}
