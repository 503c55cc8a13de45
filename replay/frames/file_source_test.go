package frames_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/testing/recordertest"
	"raftscope/recorder"
	"raftscope/replay/frames"
)

func TestReadersShareAnOpenFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a.rsc")
	events := recordertest.Workload(100)
	end := events[len(events)-1].At + 5
	w, err := recorder.Create(path, recorder.FileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	w.SetEnd(end)
	if err := errors.Join(w.Take(events), w.Close()); err != nil {
		t.Fatal(err)
	}

	file, err := fsutil.OpenShared(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if err := os.Rename(path, path+".old"); err != nil {
		t.Fatal(err)
	}

	for range 2 { // closing the first reader leaves the file open
		f, err := frames.NewFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(all(t, f)); got != len(events) || f.End() != end {
			t.Errorf("got %d events and the end %d, want %d and %d", got, f.End(), len(events), end)
		}
		f.Close()
	}
}
