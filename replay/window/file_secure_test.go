package window_test

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"raftscope/internal/testing/savetest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/recorder"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Without an index, the loader may still be reading when the file is overwritten.
func TestSecuredFileLoadsAfterItIsOverwritten(t *testing.T) {
	tier.Slow(t)
	run := savetest.Run(t, strings.Repeat("a", 400))
	want, _ := window.Digest(t.Context(), run)
	path := windowtest.Save(t, run.Timeline())
	windowtest.Tiny(t, run.Events()/16)

	r, err := window.Open(path, window.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	if err := errors.Join(r.File().Secure(), os.Truncate(path, 0), r.Read(t.Context())); err != nil {
		t.Fatal(err)
	}

	if got, err := window.Digest(t.Context(), r.Timeline().View()); err != nil || got != want || !r.Run().Long() {
		t.Errorf("got %s and %v, want %s of a long run", got, err, want)
	}
	named, _ := filepath.Glob(filepath.Join(os.Getenv("XDG_CACHE_HOME"), "raftscope", "raftscope-*"))
	if len(named) > 0 && runtime.GOOS != "windows" { // which removes them when they are closed
		t.Errorf("the copy has a name, so it can outlive the process: %q", named)
	}
}

func TestSecuredCopyGrowsWithItsRecording(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	path := filepath.Join(t.TempDir(), "run.rsc")
	rec, err := recorder.Create(path, recorder.FileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer rec.Close()
	file, err := window.OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()

	if err := errors.Join(file.Secure(), rec.Take([]sm.Event{{Seq: 1, Type: sm.Note, Text: "later"}}), rec.Flush()); err != nil {
		t.Fatal(err)
	}
	file.CatchUp()

	other := filepath.Join(t.TempDir(), "other.rsc")
	save.Write(t.Context(), other, savetest.Run(t, "abc"), save.Options{})
	longer, _ := os.ReadFile(other)
	os.WriteFile(path, longer, 0o600)

	listed, err := file.Frames()
	if err != nil || listed.Last() != 1 || listed.Size() != rec.Size() {
		t.Errorf("got %v, want the %d bytes with one event", err, rec.Size())
	}
}
