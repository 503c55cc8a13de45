package kept

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

func TestKeptRuns(t *testing.T) {
	k, clock := Dir(t.TempDir()), time.Now()
	begin := func(size int64) *Slot {
		s, err := k.NewSlot()
		if err != nil {
			t.Fatal(err)
		}
		clock = clock.Add(time.Minute)
		os.WriteFile(s.Path, nil, 0o600)
		os.Truncate(s.Path, size)
		os.Chtimes(s.Path, clock, clock)
		return s
	}
	expect := func(when string, want ...int64) {
		t.Helper()
		var sizes []int64
		runs, open := k.Runs()
		for _, r := range runs {
			sizes = append(sizes, r.size)
		}
		if !slices.Equal(sizes, want) || open != 1 {
			t.Errorf("%s: got the sizes %v and %d open, want %v and 1", when, sizes, open, want)
		}
	}
	own := filepath.Join(string(k), "mine.rsc")
	os.WriteFile(own, []byte("x"), 0o600)
	defer begin(99).Release(Discarded)
	for size := range int64(7) {
		begin(1 + size).Release(Interrupted)
	}
	expect("after hang-ups", 7, 6, 5, 4, 3, 2, 1)
	begin(8).Release(Quit)
	begin(9).Release(Quit)
	begin(10).Release(Discarded)
	expect("after quitting", 9, 7, 6, 5, 4, 3, 2, 1)
	if runs, _ := k.Runs(); runs[0].Announce() || !runs[1].Announce() || runs[1].Announce() {
		t.Error("want one announcement, and only of an unsaved run")
	}
	begin(smallBytes).Release(Interrupted)
	begin(BytesMax - 7).Release(Interrupted)
	if expect("after large runs", BytesMax-7, 7, 6, 5, 4, 3, 2, 1); !exists(own) {
		t.Error("the user's own file is gone")
	}
}

func TestRunsWithoutAWritableHome(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	os.WriteFile(file, nil, 0o600) // even root cannot create a folder in it

	for name, k := range map[string]Dir{"no home": "", "unwritable": Dir(filepath.Join(file, "runs"))} {
		t.Run(name, func(t *testing.T) {
			temporary := t.TempDir()
			t.Setenv("TMPDIR", temporary)
			t.Setenv("TMP", temporary)

			const made = 3
			newest := ""
			for i := range made {
				s, err := k.NewSlot()
				if err != nil {
					t.Fatal(err)
				}
				ended := time.Now().Add(time.Duration(i) * time.Minute)
				os.WriteFile(s.Path, []byte("x"), 0o600)
				os.Chtimes(s.Path, ended, ended)
				s.Release(Interrupted)
				newest = s.Path
			}

			if runs, _ := k.Runs(); len(runs) != made || runs[0].Path != newest || !k.Has(newest) {
				t.Errorf("got %v, want %d runs that begin with %s", runs, made, newest)
			}
			if k.Has(filepath.Join(temporary, "mine.rsc")) {
				t.Error("the user's own file counts as a kept run")
			}

			if err := os.Chown(newest, os.Geteuid()+1, -1); err != nil {
				return // only root may give a file away
			}
			if runs, _ := k.Runs(); len(runs) != made-1 {
				t.Errorf("got %v, although another user owns %s", runs, newest)
			}
		})
	}
}
