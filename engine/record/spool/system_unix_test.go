//go:build linux || darwin || freebsd

package spool

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"raftscope/engine/record/calls"
)

func TestFilesArePrivate(t *testing.T) {
	bubble(t, func(t *testing.T, dir, path string) {
		check(t, os.WriteFile(path, nil, 0o644))
		s := start(t, path, Options{})
		s.put(1, 100)
		sleep(time.Hour)
		s.put(1, 100)
		s.dump()
		entries, err := os.ReadDir(dir)
		check(t, err)
		for _, e := range entries {
			if info, err := e.Info(); err != nil || info.Mode() != 0o600 {
				t.Errorf("%v, %v", info, err)
			}
		}
		s.stop()
		wantFolder(t, dir, "n1.20000101T010000.000Z.rsc 1", "n1.20000101T010000.001Z.dump.rsc 2", "n1.rsc 2")
	})
}

func TestRefusesWhatIsNoFile(t *testing.T) {
	bubble(t, func(t *testing.T, dir, _ string) {
		in := func(name string) string { return filepath.Join(dir, name) }
		check(t, os.WriteFile(in("target"), []byte(calls.Magic), 0o600))
		check(t, os.Symlink("target", in("link")))
		check(t, os.Symlink("nothing", in("dangling")))
		check(t, os.Symlink("nothing", in(".badlock.lock")))
		check(t, syscall.Mkfifo(in("pipe"), 0o600))
		for _, path := range []string{in("link"), in("dangling"), in("badlock"), in("pipe"), dir, "/dev/null"} {
			s, err := tryStart(t, path, Options{})
			if !errors.Is(err, errOtherFile) {
				t.Errorf("Open(%s): %v", path, err)
			}
			s.put(1, 100)
			if err := s.Close(t.Context()); !errors.Is(err, errOtherFile) {
				t.Errorf("Close(%s): %v", path, err)
			}
		}
		wantFile(t, in("target"), "")
		if _, count := sizeOf(t, dir, "*"); count != 5 {
			t.Errorf("%d files, want 5", count)
		}
	})
}

func TestFileIsTakenAway(t *testing.T) {
	bubble(t, func(t *testing.T, dir, path string) {
		s := start(t, path, Options{})
		s.put(1, 100)
		check(t, os.Rename(path, path+".1"))
		s.put(1, 100)
		wantFolder(t, dir, ".n1.lock", "n1.rsc 2", "n1.rsc.1 1")

		check(t, os.Truncate(path, 0)) // logrotate's copytruncate
		s.put(1, 100)
		wantFile(t, path, "3")

		check(t, os.RemoveAll(dir))
		s.put(1, 100)
		if err := s.Stats().Err; !errors.Is(err, os.ErrNotExist) {
			t.Errorf("without the folder: %v", err)
		}
		check(t, os.Mkdir(dir, 0o700))
		sleep(retryAfter)
		wantFolder(t, dir, ".n1.lock", "n1.rsc 4")
		s.stop()
	})
}

func TestDiskSpace(t *testing.T) {
	if free, size := diskSpace(t.TempDir()); free <= 0 || size < free {
		t.Errorf("%d of %d bytes are free", free, size)
	}
}
