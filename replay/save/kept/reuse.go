package kept

import (
	"context"
	"errors"
	"fmt"
	"sort"

	"raftscope/internal/base/fsutil"
	"raftscope/replay"
	"raftscope/replay/save"
	"raftscope/replay/window"
)

// A copy starts again after each undo, and most events stay the same. So the new file takes their frames from the old one.

// copyMark is a place in the file of a Copy.
type copyMark struct {
	save.Mark
	events, commands int
}

// markEvery is the least number of events between two marks.
const markEvery = 1 << 13

// addMark marks the end of the file, if that is due.
func (c *Copy) addMark() {
	due := markEvery
	if n := len(c.marks); n > 0 {
		due += c.marks[n-1].events
	}
	if c.events < due {
		return
	}

	if m, ok := c.to.Mark(); ok {
		c.marks = append(c.marks, copyMark{m, c.events, c.commands})
	}
}

// marksIn returns the marks up to which the file has the events of a run.
func (c *Copy) marksIn(ctx context.Context, run replay.View) []copyMark {
	differs := func(i int) bool {
		m := c.marks[i]
		if m.events > run.Events() {
			return true
		}
		digest, err := window.Digest(ctx, run.Timeline().At(m.events))
		return err != nil || digest != m.Digest
	}
	return c.marks[:sort.Search(len(c.marks), differs)]
}

var errNotReused = errors.New("cannot take the events from the old copy")

// reuse gives a new file the events of the old one up to the last mark. It fails with errNotReused.
func (c *Copy) reuse() error {
	if len(c.marks) == 0 {
		return nil
	}

	old, err := fsutil.OpenShared(c.Path + previous)
	if err != nil {
		return fmt.Errorf("%w: %w", errNotReused, err)
	}
	defer old.Close()

	last := c.marks[len(c.marks)-1]
	if err := c.to.CopyEvents(old, last.Mark); err != nil {
		return fmt.Errorf("%w: %w", errNotReused, err)
	}
	c.events, c.commands = last.events, last.commands
	return nil
}
