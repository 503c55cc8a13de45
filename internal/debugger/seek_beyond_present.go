package debugger

import (
	"context"

	"raftscope/replay"
	"raftscope/replay/grammar"
)

// This file has the waits that begin in the past, and may end after the present.

// Replay goes from the past to where a command that waits would have stopped the cluster. If a live cluster has not come that far,
// the seek ends at the present, and its last leg sets rest to the command that the caller must run there.
func (d *Debugger) Replay(cmd grammar.Command, rest *grammar.Command) Seek {
	switch cmd := cmd.(type) {
	case grammar.Run: // a walk through the hits ends at the present
		return d.Continue(nil, nil)
	case grammar.RunUntil:
		return d.Continue(cmd.Cond, cmd).leaving(rest)
	}
	return d.Cursor().replay(cmd).leaving(rest)
}

// leaving moves the command of a seek's last leg to rest.
func (t Seek) leaving(rest *grammar.Command) Seek {
	if leg := t.Far; leg != nil {
		t.Far = func(ctx context.Context) Seek { return leg(ctx).leaving(rest) }
		return t
	}

	*rest = t.Command
	t.Command = nil
	return t
}

// canRun reports whether there is a cluster that accepts a command.
func (c Cursor) canRun(cmd grammar.Command) bool {
	return c.Live && (!c.Wall || grammar.NotOnWallClock(cmd) == nil)
}

func runAtPresent(cmd grammar.Command) Seek {
	return Seek{Moves: true, To: Moment{End: true}, Command: cmd}
}

// askPresent returns the seek of a wish about a machine that has no later events. It only leaves the past if there is something to
// run. The wall clock could not stop at the goal, so there it says notYet.
func (c Cursor) askPresent(m *replay.Machine, wish func(replay.View, replay.MachineView) Seek, notYet string) Seek {
	end := c.Part.View()
	t := wish(end, end.Of(m))
	switch {
	case t.Command == nil:
		return t
	case c.Wall:
		return Seek{Say: notYet}
	}

	t.Moves = true
	t.To = Moment{End: true}
	t.back = &c.Moment
	return t
}
