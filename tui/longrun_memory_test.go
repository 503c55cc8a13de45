package tui

import (
	"testing"

	"raftscope/internal/base/memory"
	"raftscope/replay/window"
)

func TestFullMemoryPauses(t *testing.T) {
	t.Chdir(t.TempDir()) // the suggested name depends on the files there
	c := newCockpit(t, fillingUp(memory.ErrFull, sevenSource(t)), 120, 36)
	c.command("pace max")
	c.keys("space").shows("paused  memory is nearly full", "paused, because memory is nearly full: the reason", "Press q to save", "run-7.rsc")
	c.keys("q").shows("save it as run-7.rsc and quit")
}

func TestFullDiskPauses(t *testing.T) {
	c := newCockpit(t, fillingUp(window.ErrDisk, sevenSource(t)), 120, 36)
	c.command("pace max")
	c.keys("space").shows("paused  the past is not on disk", "paused: cannot keep the past of this long run on disk: the reason. Nothing is lost")
}
