package tui

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"raftscope/internal/debugger"
	"raftscope/replay/save"
	"raftscope/replay/save/kept"
)

func TestAFailingAutosaveStaysInTheHeader(t *testing.T) {
	t.Parallel()
	src := liveSource(t, "cluster seed=7", "run until leader")
	c := newCockpit(t, src, 60, 16).keys("w", "enter")
	c.hides(autosaveFails)

	autosaveInto(t, src, noSlot("no space left"))
	c.keys("M").shows(autosaveFails)
	c.keys("a note", "enter").says("no space left")
	for _, key := range []string{"s", "[", "3", "u"} {
		c.keys(key).shows(autosaveFails)
	}
}

// autosaveInto starts the automatic copy. stop ends it as a signal does.
func autosaveInto(t *testing.T, src Source, reserve func() (*kept.Slot, error)) (stop func() debugger.AutosaveResult) {
	autosaver := src.Saver.Autosave(reserve)
	stop = sync.OnceValue(func() debugger.AutosaveResult { return autosaver.Stop(kept.Interrupted) })
	t.Cleanup(func() { stop() })
	return stop
}

func noSlot(why string) func() (*kept.Slot, error) {
	return func() (*kept.Slot, error) { return nil, errors.New(why) }
}

func TestQuestionSaysWhyTheRunCannotBeKept(t *testing.T) {
	t.Parallel()
	for _, size := range [][2]int{{60, 16}, {80, 24}} {
		src := liveSource(t, "cluster seed=7", "run until leader")
		stop := autosaveInto(t, src, noSlot("no space left on device: "+strings.Repeat("/a long path", 40)))
		c := newCockpit(t, src, size[0], size[1])
		c.command("note elm")

		for range 2 { // a new question tries again
			c.keys("esc", "ctrl+c").shows("keep the run")
			c.press("ctrl+c", "d")
			c.settle()
			c.shows("The run cannot be kept.", "✗ no space left on device", "save it as", "quit anyway")
			c.hides("keep the run")
			if c.quitting() {
				t.Fatal("the cockpit quits without the run")
			}
		}

		c.keys("ctrl+c")
		left := stop()
		if !c.quitting() || left.Copy != kept.Missing || !left.Lost.Events || len(left.Lost.Notes) != 1 {
			t.Errorf("it quits: %t, and leaves %+v", c.quitting(), left)
		}
	}
}

func TestKeepingWritesTheCopyBeforeItQuits(t *testing.T) {
	t.Parallel()
	runs := filepath.Join(t.TempDir(), "runs")
	src := liveSource(t, "cluster seed=7", "run until leader")
	autosaveInto(t, src, kept.Dir(runs).NewSlot)
	c := newCockpit(t, src, 80, 24)
	c.command("crash n1")

	c.keys("ctrl+c").shows("This run is not saved")
	os.RemoveAll(runs)
	c.keys("ctrl+c")

	copies, _ := filepath.Glob(filepath.Join(runs, "*.rsc"))
	if !c.quitting() || len(copies) != 1 {
		t.Fatalf("it quits: %t, with the copies %q", c.quitting(), copies)
	}
	file, err := save.Open(copies[0])
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if file.Last() != c.run().LastSeq() {
		t.Errorf("the copy ends with event %d, want %d", file.Last(), c.run().LastSeq())
	}
}

func TestEscStaysWhileTheRunIsBeingKept(t *testing.T) {
	t.Parallel()
	src := liveSource(t, "cluster seed=7", "run until leader")
	autosaveInto(t, src, kept.Dir(t.TempDir()).NewSlot)
	c := newCockpit(t, src, 80, 24)
	c.command("crash n1")
	c.keys("ctrl+c").shows("keep the run")

	work := c.pressWithoutWork("ctrl+c")
	c.press("esc")
	c.resume(work).hides("keep the run")
	if c.quitting() || src.Saver.IsLeftUnsaved() {
		t.Error("the cockpit quits after esc")
	}
}
