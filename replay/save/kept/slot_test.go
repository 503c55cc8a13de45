package kept

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"
)

func TestSlotGetsItsLockBack(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows cannot remove an open lock")
	}

	k := Dir(filepath.Join(t.TempDir(), "runs"))
	s, err := k.NewSlot()
	if err != nil {
		t.Fatal(err)
	}

	for _, path := range []string{string(k), stem(s.Path) + lockEnd, string(k)} {
		os.RemoveAll(path)
		s.Reclaim()
		os.WriteFile(s.Path, []byte("x"), 0o600)
		if runs, open := k.Runs(); len(runs) != 0 || open != 1 {
			t.Errorf("without %s: got %v and %d open, want only an open one", path, runs, open)
		}
	}

	s.Release(Interrupted)
	if runs, _ := k.Runs(); len(runs) != 1 || !runs[0].Announce() {
		t.Errorf("got %v, want a run that the user has not heard of", runs)
	}
}

func TestStateOutlastsTheCockpit(t *testing.T) {
	for want, failures := range map[State][]bool{Missing: nil, Outdated: {false, true}, Current: {true, false}} {
		s, err := Dir(t.TempDir()).NewSlot()
		if err != nil {
			t.Fatal(err)
		}

		for _, failed := range failures {
			os.WriteFile(s.Path, []byte("x"), 0o600)
			s.SetOutdated(failed)
		}
		s.Release(Crashed)

		if got := StateOf(s.Path); got != want {
			t.Errorf("after the failures %v: got state %d, want %d", failures, got, want)
		}
	}
}
