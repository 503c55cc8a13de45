package fsutil

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

func TestFailedSyncChangesNothing(t *testing.T) {
	t.Cleanup(func() { fsync = (*os.File).Sync })
	fill := func(folder string) error { return os.WriteFile(filepath.Join(folder, "old"), []byte("new"), 0o600) }

	for name, write := range map[string]func() error{
		"a new file":    func() error { return WriteBytes("new", false, []byte("new")) },
		"an old file":   func() error { return WriteBytes("old", true, []byte("new")) },
		"a new folder":  func() error { return WriteFolder("new", nil, false, fill) },
		"an old folder": func() error { return WriteFolder(".", []string{"old"}, true, fill) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			if err := os.WriteFile("old", []byte("old"), 0o600); err != nil {
				t.Fatal(err)
			}

			fsync = func(*os.File) error { return syscall.ENOSPC }
			err := write()
			files, _ := os.ReadDir(".")
			old, _ := os.ReadFile("old")
			if !errors.Is(err, syscall.ENOSPC) || len(files) != 1 || string(old) != "old" {
				t.Errorf("on a full disk: got %v, the files %v and %q", err, files, old)
			}

			fsync = func(*os.File) error { return syscall.EINVAL }
			if err := write(); err != nil {
				t.Errorf("on a file system that cannot sync: %v", err)
			}
		})
	}
}
