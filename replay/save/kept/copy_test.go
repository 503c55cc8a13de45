package kept

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"

	"raftscope/internal/testing/savetest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/save"
)

// wholeFiles is the Source of a cockpit without --payload.
type wholeFiles struct{}

func (wholeFiles) Allowed(v save.Investigation) save.Investigation { return v }
func (wholeFiles) Origin(save.Branch) save.Options                 { return save.Options{} }
func (wholeFiles) Options(v save.Investigation) save.Options       { return save.Options{Investigation: v} }

func newCopy(t *testing.T, dir string) *Copy {
	c := &Copy{Path: filepath.Join(dir, "run.rsc"), From: wholeFiles{}, BytesMax: BytesMax}
	t.Cleanup(c.Close)
	return c
}

// has reports whether a file has all events of the run of a story.
func has(t *testing.T, path, story string) bool {
	t.Helper()
	file, err := save.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()

	wanted := savetest.Investigation(t, 1, story).Branches
	got, err := file.Has(t.Context(), wanted, "")
	if err != nil {
		t.Fatal(err)
	}
	return got[0] == wanted[0].End.Seq
}

func TestCopyFollowsTheBranch(t *testing.T) {
	c := newCopy(t, t.TempDir())
	for _, letter := range []string{"a", "b"} {
		run := savetest.Run(t, letter+"xy").Timeline()
		for _, story := range []string{letter + "x", letter + "xy"} {
			err := c.Update(t.Context(), save.InvestigationOf(run.At(savetest.Run(t, story).Events())))
			if err != nil || !has(t, c.Path, story) {
				t.Errorf("the copy lacks %q: %v", story, err)
			}
		}
	}

	if has(t, c.Path, "ax") {
		t.Error("the copy mixes both branches")
	}
}

func TestOpenCopyHasAllBranches(t *testing.T) {
	c := newCopy(t, t.TempDir())
	if err := c.Update(t.Context(), savetest.Investigation(t, 2, "ab", "ac")); err != nil {
		t.Fatal(err)
	}
	if !has(t, c.Path, "ab") || !has(t, c.Path, "ac") {
		t.Error("a kill would lose a branch")
	}
}

// interruption is a context that calls a function while a branch is copied.
type interruption struct {
	context.Context
	err func() error
}

func (i interruption) Err() error { return i.err() }

func TestCopyWhileTheBranchChanges(t *testing.T) {
	dir, crashed := t.TempDir(), t.TempDir()
	c := newCopy(t, dir)
	change := func(story string, meanwhile func() error) {
		c.Update(interruption{t.Context(), meanwhile}, savetest.Investigation(t, 1, story))
	}

	change("a", func() error {
		if _, err := os.Stat(c.Path); err != nil {
			t.Errorf("the open copy lacks its final name, and Windows cannot rename it: %v", err)
		}
		return nil
	})
	change("b", func() error {
		if err := os.CopyFS(crashed, os.DirFS(dir)); err != nil {
			t.Error(err)
		}
		return context.Canceled
	})

	restoreBackup(filepath.Join(crashed, "run.rsc"))
	for after, dir := range map[string]string{"canceling": dir, "a crash": crashed} {
		if files, _ := os.ReadDir(dir); len(files) != 1 || !has(t, filepath.Join(dir, "run.rsc"), "a") {
			t.Errorf("after %s: got %v, want only the first branch", after, files)
		}
	}
}

func TestFailedFirstCopyLeavesNoFile(t *testing.T) {
	c := newCopy(t, t.TempDir())
	c.BytesMax = 100
	if err := c.Update(t.Context(), savetest.Investigation(t, 1, "a")); err == nil || exists(c.Path) {
		t.Errorf("got the error %v, and a file: %v", err, exists(c.Path))
	}
}

func TestKillLeavesNoFirstCopyWithoutItsBranches(t *testing.T) {
	dir := t.TempDir()
	killed := filepath.Join(t.TempDir(), "killed")
	path := filepath.Join(killed, "run.rsc")
	c := newCopy(t, dir)
	kill := func() error {
		if !exists(c.Path) || exists(killed) {
			return nil
		}
		return os.CopyFS(killed, os.DirFS(dir))
	}

	err := c.Update(interruption{t.Context(), kill}, savetest.Investigation(t, 2, "ab", "ac"))
	if err != nil || !exists(path) {
		t.Fatalf("nothing was interrupted: %v", err)
	}

	restoreBackup(path)
	if exists(path) {
		t.Error("a part of the run counts as kept")
	}
}

func TestCopyComesBack(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows cannot remove or rename a file that is being written")
	}

	for name, lose := range map[string]func(path string) error{
		"removed":        os.Remove,
		"without folder": func(path string) error { return os.RemoveAll(filepath.Dir(filepath.Dir(path))) },
		"moved":          func(path string) error { return os.Rename(path, path+".mine") },
		"cut":            func(path string) error { return os.Truncate(path, 10) },
		"replaced": func(path string) error {
			info, _ := os.Stat(path)
			return errors.Join(os.Remove(path), os.WriteFile(path, make([]byte, info.Size()), 0o600))
		},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			c := newCopy(t, filepath.Join(t.TempDir(), "state", "runs"))
			work := savetest.Investigation(t, 2, "ab", "ac")
			for round := range 3 {
				if err := c.Update(t.Context(), work); err != nil || !has(t, c.Path, "ab") || !has(t, c.Path, "ac") {
					t.Fatalf("after %d losses, the copy lacks a branch: %v", round, err)
				}
				if err := lose(c.Path); err != nil {
					t.Fatal(err)
				}
			}
		})
	}
}

func TestCopyThatIsRemovedMeanwhileIsNotKept(t *testing.T) {
	c := newCopy(t, t.TempDir())
	remove := func() error {
		os.Remove(c.Path)
		return nil
	}

	err := c.Update(interruption{t.Context(), remove}, savetest.Investigation(t, 1, "a"))
	if err == nil && !exists(c.Path) {
		t.Error("the update has succeeded without a file")
	}
}

func TestFailureBeginsWithItsReason(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	os.WriteFile(file, nil, 0o600)

	err := newCopy(t, filepath.Join(file, "runs")).Update(t.Context(), savetest.Investigation(t, 1, "a"))
	if want := syscall.ENOTDIR.Error() + ": " + file; err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}
