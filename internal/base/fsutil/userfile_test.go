package fsutil

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestState(t *testing.T) {
	home, other := t.TempDir(), t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home) // for Windows
	usual := filepath.Join(home, ".local", "state")
	for state, want := range map[string]string{other: other, "": usual, "relative": usual} {
		t.Setenv("XDG_STATE_HOME", state)
		if got := StatePath("history"); got != filepath.Join(want, "raftscope", "history") {
			t.Errorf("%q: %s", state, got)
		}
	}
	t.Setenv("HOME", "")
	t.Setenv("USERPROFILE", "")
	t.Setenv("XDG_STATE_HOME", "")
	if got := StatePath("history"); got != "" {
		t.Error(got)
	}
}

func TestRelativeFoldersAreIgnored(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	for variable, path := range map[string]func(string) string{"XDG_STATE_HOME": StatePath, "XDG_CONFIG_HOME": ConfigPath, "XDG_CACHE_HOME": CachePath} {
		t.Setenv(variable, "")
		want := path("file")
		t.Setenv(variable, "relative")
		if got := path("file"); got != want || !filepath.IsAbs(got) {
			t.Errorf("%s: got %q, want %q", variable, got, want)
		}
	}
}

// A file is read whole or not at all, and replaced through a link.
func TestReadWrite(t *testing.T) {
	file := filepath.Join(t.TempDir(), "new", "file")
	if err := WriteUserFile(file, []string{"one", "two", "three"}); err != nil {
		t.Fatal(err)
	}
	link := file + "-link"
	err := os.Symlink(file, link)
	if _, missing := os.Lstat(link); err != nil || missing != nil { // Wine 8 reports success without making one
		t.Logf("this system makes no link, so the file is written directly: %v", cmp.Or(err, missing))
		link = file
	}
	if err := WriteUserFile(link, []string{"four", "five\t", "six"}); err != nil {
		t.Fatal(err)
	}
	if got, err := ReadUserFile(file, 100); err != nil || strings.Join(got, " ") != "four five six" {
		t.Errorf("got %q and %v", got, err)
	}
	if got, err := ReadUserFile(file, 8); err == nil {
		t.Errorf("a part of the file was read as all of it: %q", got)
	}
	if _, err := ReadUserFile(t.TempDir(), 10); err == nil {
		t.Error("a folder was read")
	}
}

func TestErrorNamesTheFile(t *testing.T) {
	folder, err := filepath.EvalSymlinks(t.TempDir()) // a file cannot replace it
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(folder, "x"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := WriteUserFile(folder, nil); err == nil || err.Error() != "write "+folder+": not a regular file" {
		t.Errorf("got %v, expected an error without the temporary name", err)
	}
}
