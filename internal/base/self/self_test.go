package self

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestPathsLeadToThisProgram(t *testing.T) {
	for _, find := range []func() (string, error){Path, SharedPath} {
		path, err := find()
		info, _ := os.Stat(path)
		if err != nil || !os.SameFile(info, atStart.info) {
			t.Errorf("got %s and %v, want a path of %s", path, err, atStart.path)
		}
	}
}

func TestChangedProgramIsRefused(t *testing.T) {
	write := func(path, text string) {
		if err := os.WriteFile(path, []byte(text), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	for name, change := range map[string]func(path string) error{
		"deleted": os.Remove,
		"replaced": func(path string) error {
			write(path+".new", "release 10")
			return os.Rename(path+".new", path)
		},
		"overwritten": func(path string) error {
			write(path, "release 2")
			return os.Chtimes(path, time.Time{}, time.Now().Add(time.Hour))
		},
	} {
		path := filepath.Join(t.TempDir(), "raftscope")
		write(path, "release 1")
		p := programAt(path, nil)
		if got, err := p.intactPath(); got != path || err != nil {
			t.Errorf("before it is %s: got %q and %v", name, got, err)
		}

		if err := change(path); err != nil {
			t.Fatal(err)
		}
		if _, err := p.intactPath(); err == nil || !strings.Contains(err.Error(), path+" has changed since it started") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
