package fsutil

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

// TestTakeAndMove: an existing file also stays on a file system without links.
func TestTakeAndMove(t *testing.T) {
	folder := t.TempDir()
	name, path := filepath.Join(folder, "name"), filepath.Join(folder, "path")
	write := func(text string) {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("one")
	if err := takeAndMove(name, path); err != nil {
		t.Fatal(err)
	}
	write("two")
	if err := takeAndMove(name, path); !errors.Is(err, fs.ErrExist) {
		t.Errorf("%v, expected %v", err, fs.ErrExist)
	}
	if b, err := os.ReadFile(path); string(b) != "one" {
		t.Errorf("%q, %v", b, err)
	}
	// If the move fails, the empty file is removed.
	if err := takeAndMove(filepath.Join(folder, "missing"), filepath.Join(folder, "free")); err == nil {
		t.Error("moved nothing")
	}
	if _, err := os.Stat(filepath.Join(folder, "free")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("%v, expected %v", err, fs.ErrNotExist)
	}
}

func TestOverwrites(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := errors.Join(os.Mkdir("runs", 0o700), os.WriteFile("story", nil, 0o600), os.WriteFile("run", nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	for output, want := range map[string]bool{"runs/../story": true, "run": false, "none": false, "runs": false} {
		if got := Overwrites(output, "none", "runs", "story"); got != want {
			t.Errorf("%s: got %t", output, got)
		}
	}
}
