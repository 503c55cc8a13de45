package tui

import (
	"context"
	"fmt"
	"testing"

	"raftscope/internal/base/memory"
	"raftscope/internal/grammar"
	"raftscope/internal/window"
)

// crowded is a cluster that fills the memory or the disk with its first command.
type crowded struct {
	Controller
	err error
}

func (c crowded) Do(ctx context.Context, cmd grammar.Command) Report {
	r := c.Controller.Do(ctx, cmd)
	r.Err, r.Full = fmt.Errorf("%w: the reason", c.err), true
	return r
}

func TestFullMemoryPauses(t *testing.T) {
	t.Chdir(t.TempDir()) // the suggested name depends on the files there
	src := liveSource(t, "cluster seed=7", "run until leader")
	src.Controller = crowded{src.Controller, memory.ErrFull}
	c := newCockpit(t, src, Options{}, 120, 36)
	c.command("pace max")
	c.keys("space").shows("paused  memory is nearly full", "paused, because memory is nearly full: the reason", "Press q to save", "run-7.rsc")
	c.keys("q").shows("save it as run-7.rsc and quit")
}

func TestFullDiskPauses(t *testing.T) {
	src := liveSource(t, "cluster seed=7", "run until leader")
	src.Controller = crowded{src.Controller, window.ErrDisk}
	c := newCockpit(t, src, Options{}, 120, 36)
	c.command("pace max")
	c.keys("space").shows("paused  the past is not on disk", "paused: cannot keep the past of this long run on disk: the reason. Nothing is lost")
}
