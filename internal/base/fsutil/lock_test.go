package fsutil_test

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"raftscope/internal/base/fsutil"
)

func TestOneHolderAtATime(t *testing.T) {
	path := filepath.Join(t.TempDir(), "lock")
	open := func() uintptr {
		f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { f.Close() })
		return f.Fd()
	}
	first, second := open(), open()
	if fsutil.IsLocked(second) {
		t.Error("a new file is locked")
	}
	if err := fsutil.Lock(first); err != nil {
		t.Fatalf("asking has left a lock: %v", err)
	}
	if err := fsutil.Lock(second); !errors.Is(err, fsutil.ErrLocked) {
		t.Errorf("the second lock: %v, want %v", err, fsutil.ErrLocked)
	}
	if runtime.GOOS != "windows" && !fsutil.IsLocked(second) {
		t.Error("the lock does not show")
	}
	if err := errors.Join(fsutil.Unlock(first), fsutil.Lock(second)); err != nil {
		t.Errorf("after Unlock: %v", err)
	}
}
