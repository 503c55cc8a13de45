package datadir

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestMakeDataDir(t *testing.T) {
	dir := NewName().Of(os.Getpid())
	if err := Make(dir); err != nil {
		t.Fatal(err)
	}
	defer Remove(dir)
	if info, err := os.Stat(dir); err != nil || info.Mode().Perm() != 0o700 {
		t.Errorf("the folder is %v, %v, want one for this user only", info, err)
	}
	if !strings.HasPrefix(filepath.Base(dir), prefix) {
		t.Errorf("%s does not begin with %s", dir, prefix)
	}
	other := NextTo(dir).Of(os.Getpid())
	if err := Make(other); err != nil {
		t.Fatal(err)
	}
	defer Remove(other)
	ClearLeftovers(filepath.Dir(dir)) // but both are in use
	if !exists(dir) || dir == other {
		t.Errorf("the second folder is %s, the first, %s, is there: %v", other, dir, exists(dir))
	}
	for range 2 { // the second time, there is nothing to remove
		if err := Remove(dir); err != nil || exists(dir) {
			t.Errorf("removed: %v, still there: %v", err, exists(dir))
		}
	}
}

// A wrong path must not remove a user's files.
func TestRemoveDataDirRemovesNothingElse(t *testing.T) {
	base := t.TempDir()
	for _, name := range []string{"data", "raftscop", "home"} {
		dir := filepath.Join(base, name)
		if err := os.Mkdir(dir, 0o700); err != nil {
			t.Fatal(err)
		}
		if err := Remove(dir); err != nil || !exists(dir) {
			t.Errorf("%s: %v, still there: %v", name, err, exists(dir))
		}
	}
	if err := Remove(""); err != nil {
		t.Error(err)
	}
}

func TestClearLeftovers(t *testing.T) {
	base := t.TempDir()
	mkdir := func(name string) string {
		dir := filepath.Join(base, name)
		if err := os.Mkdir(dir, 0o700); err != nil {
			t.Fatal(err)
		}
		return dir
	}
	old := func(path string) {
		if err := os.Chtimes(path, time.Time{}, time.Now().Add(-8*24*time.Hour)); err != nil {
			t.Fatal(err)
		}
	}
	live := mkdir(prefix + "1-live")
	if err := lock(live); err != nil {
		t.Fatal(err)
	}
	begun := mkdir(prefix + "2-begun") // created but not locked yet
	unclaimed := mkdir(prefix + "3-unclaimed")
	old(unclaimed)
	foreign := mkdir("somebody-4-else")
	old(foreign)
	odd := mkdir(prefix + "notes-5")
	old(odd)
	target := mkdir("target")
	link := filepath.Join(base, prefix+"6-link")
	if err := os.Symlink(target, link); err != nil {
		t.Skip(err)
	}
	file := filepath.Join(base, prefix+"7-file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	old(file)

	ClearLeftovers(base)
	for path, stays := range map[string]bool{
		live: true, begun: true, unclaimed: false, foreign: true, odd: true, target: true, link: true, file: true,
	} {
		if exists(path) != stays {
			t.Errorf("%s is there: %v, want %v", filepath.Base(path), exists(path), stays)
		}
	}
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}
