package kept

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"raftscope/internal/testing/savetest"
	"raftscope/internal/testing/tier"
)

// flip changes one byte of a file, and moves its modification time.
func flip(t *testing.T, path string, offset int64, later time.Duration) {
	t.Helper()
	info, _ := os.Stat(path)
	data, _ := os.ReadFile(path)
	data[offset] ^= 0xff
	if err := errors.Join(os.WriteFile(path, data, 0o600), os.Chtimes(path, time.Time{}, info.ModTime().Add(later))); err != nil {
		t.Fatal(err)
	}
}

func TestChangedCopyIsWrittenAgain(t *testing.T) {
	tier.Slow(t)
	work := savetest.Investigation(t, 2, "ab", "ac")
	for _, keepsTime := range []bool{false, true} {
		for tenth := range int64(11) {
			c := newCopy(t, t.TempDir())
			if err := c.Update(t.Context(), work); err != nil {
				t.Fatal(err)
			}

			update, later := c.Update, time.Second
			if keepsTime {
				update, later = c.UpdateVerified, 0
			}
			flip(t, c.Path, (c.file.Size()-1)*tenth/10, later)
			if err := update(t.Context(), work); err != nil || !c.isIntact() || !has(t, c.Path, "ab") || !has(t, c.Path, "ac") {
				t.Errorf("after damage at %d/10, with the same time: %t, the copy lacks something: %v", tenth, keepsTime, err)
			}
		}
	}
}

func TestVerifyFindsDamage(t *testing.T) {
	c := newCopy(t, t.TempDir())
	if err := c.Update(t.Context(), savetest.Investigation(t, 1, "a")); err != nil || Verify(c.Path) != Current {
		t.Fatalf("got %v and state %d", err, Verify(c.Path))
	}
	if flip(t, c.Path, c.file.Size()-1, 0); Verify(c.Path) != Damaged {
		t.Errorf("got state %d, want Damaged", Verify(c.Path))
	}
}

func TestCopyMovesAndIsFound(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows cannot remove an open lock")
	}
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	k := Dir(t.TempDir())
	older := keepRun(t, k, copyOf(t, nil, "crash n1"))
	ageBy(t, time.Hour, older)

	s, err := k.NewSlot()
	if err != nil {
		t.Fatal(err)
	}
	first, c := s.Path, Copy{Path: s.Path, From: wholeFiles{}, BytesMax: BytesMax}
	if err := c.Update(t.Context(), savetest.Investigation(t, 1, "a")); err != nil {
		t.Fatal(err)
	}

	work := savetest.Investigation(t, 1, "b")
	os.Remove(temporary)
	os.WriteFile(temporary, nil, 0o600)
	if err := s.Move(t.Context(), &c, work); err == nil || s.Path != first || !has(t, first, "a") {
		t.Fatalf("a move that cannot work gives %v and %s", err, s.Path)
	}

	os.Remove(temporary)
	if err := s.Move(t.Context(), &c, work); err != nil || filepath.Dir(s.Path) != temporary || exists(first) {
		t.Fatalf("got %v and %s, and the first copy exists: %t", err, s.Path, exists(first))
	}
	if runs, open := k.Runs(); len(runs) != 1 || open != 1 {
		t.Errorf("got %v and %d open, want one of each", runs, open)
	}

	c.Close()
	s.Release(Interrupted)
	if runs, _ := k.Runs(); len(runs) != 2 || runs[0].Path != s.Path || k.Recover(first) != s.Path || !has(t, s.Path, "b") {
		t.Errorf("got %v and %s, want %s first", runs, k.Recover(first), s.Path)
	}
	if runs, _ := Dir(t.TempDir()).Runs(); len(runs) > 0 {
		t.Errorf("another folder has the runs %v", runs)
	}
}
