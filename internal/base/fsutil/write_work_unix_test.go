//go:build unix

package fsutil_test

import (
	"os"
	"path/filepath"
	"testing"

	"raftscope/internal/base/fsutil"
)

// TestSweep: a save removes what a killed one has left. It keeps the files of a running one, and does not follow links.
func TestSweep(t *testing.T) {
	root := t.TempDir()
	plant(t, root, ".raftscope-save-1/ .raftscope-save-1/new=half mine/ mine/a=mine")
	link := filepath.Join(root, ".raftscope-save-2")
	if err := os.Symlink("mine", link); err != nil {
		t.Fatal(err)
	}
	err := fsutil.WriteFile(filepath.Join(root, "slow"), false, func(name string) error {
		if err := os.WriteFile(name, []byte("1"), 0o600); err != nil {
			return err
		}
		return fsutil.WriteFile(filepath.Join(root, "quick"), false, func(name string) error { return os.WriteFile(name, []byte("2"), 0o600) })
	})
	os.Remove(link)
	if got, want := planted(root), "mine/ mine/a=mine quick=2 slow=1"; err != nil || got != want {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}

// TestFolderPutsBack: the old files return if a new one cannot be placed.
func TestFolderPutsBack(t *testing.T) {
	root := t.TempDir()
	plant(t, root, "a=old b=old")
	err := fsutil.WriteFolder(root, []string{"a", "b"}, true, func(folder string) error {
		plant(t, folder, "a=new")
		return nil
	})
	if got := planted(root); err == nil || got != "a=old b=old" {
		t.Errorf("got %q, %v", got, err)
	}
}
