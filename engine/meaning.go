package engine

import (
	"context"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// commandOf returns the command of an event in the run of a timeline, or nil if this version does not know it. The event's text
// leaves out some facts: see grammar.EventText. It fails like window.Events.
func commandOf(ctx context.Context, t *replay.Timeline, e window.CommandEvent) (_ grammar.Command, err error) {
	switch c := grammar.Recorded(e.Text).(type) {
	case grammar.Stop:
		c.Abrupt, err = isAbrupt(ctx, t, e.Event)
		return c, err
	case grammar.Cluster:
		if live := window.RunOf(t).Cluster(); live != nil { // it may have come from a share token
			c.Compat, c.SendReads = live.Compat, live.SendReads
		}
		return c, nil
	default:
		return c, nil
	}
}

// isAbrupt reports whether the stop of an event was abrupt. One that was refused counts as abrupt, and is refused again.
func isAbrupt(ctx context.Context, t *replay.Timeline, at int) (bool, error) {
	run := window.NewCursor(ctx, t)
	defer run.Close()
	for i := at + 1; i < t.Events() && run.Err() == nil && run.Event(i).Type != sm.Command; i++ {
		if e := run.Event(i); e.Type == sm.Attributed && e.Key == catalog.AttrStopping {
			return false, nil
		}
	}
	return true, run.Err()
}
