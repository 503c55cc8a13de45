//go:build slow

package fsutil_test

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tier"
)

// forOthers matches a call that creates a file or a folder with rights for other users.
var forOthers = regexp.MustCompile(`os\.Create\(|\b(WriteFile|OpenFile|Open|Mkdir|MkdirAll)\(.*\b0o?[0-7]([1-7][0-7]|0[1-7])\b`)

func TestNoCodeCreatesFilesForOthers(t *testing.T) {
	tier.Slow(t)
	for line, want := range map[string]bool{"os.WriteFile(name, text, 0o666)": true, "os.MkdirAll(dir, 0750)": true, "os.Mkdir(dir, 0o700)": false} {
		if forOthers.MatchString(line) != want {
			t.Errorf("the pattern is wrong about %s", line)
		}
	}

	skipped := []string{
		".git", "bench", "internal/testing", "testdata", // they are not in the program
		"engine/internal/cluster/data.go", "internal/base/datadir/lock_other.go", // only in the private folder of a run's nodes
	}
	source := os.DirFS(repo.Root)
	err := fs.WalkDir(source, ".", func(path string, entry fs.DirEntry, err error) error {
		switch isSkipped := slices.Contains(skipped, path); {
		case err != nil:
			return err
		case entry.IsDir() && (isSkipped || entry.Name() == "testdata"):
			return fs.SkipDir
		case isSkipped || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go"):
			return nil
		}
		code, err := fs.ReadFile(source, path)
		if found := forOthers.Find(code); found != nil {
			t.Errorf("%s has %s, expected fsutil.FileMode or fsutil.FolderMode", path, found)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
