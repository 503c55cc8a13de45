package engine

import (
	"context"
	"errors"
	"fmt"

	"raftscope/engine/cluster"
	"raftscope/engine/grammar"
	"raftscope/replay"
	"raftscope/sm"
)

// ErrDiverged: the commands of a run gave other events than before.
var ErrDiverged = errors.New("the commands give another run")

// Journal has the commands that lead to a moment of a run.
type Journal struct {
	Cluster  grammar.Cluster
	Commands []grammar.Command

	// ends says where each command ended. A run does not say which commands were interrupted, but
	// time only passes during commands. So each one ends where the next one begins.
	ends []cluster.Moment
	past replay.View
}

// JournalOf returns the journal up to a moment. It fails if events are missing, or if the run did
// not come from commands that this version knows.
func JournalOf(v replay.View) (*Journal, error) {
	if v.Missing() > 0 {
		return nil, errors.New("events are missing")
	}
	var all []grammar.Command
	var starts []cluster.Moment
	for i := range v.Events() {
		e := v.Timeline().Event(i)
		if e.Type != sm.Command {
			continue
		}
		cmds, err := grammar.ParseLine(1, e.Text)
		if err != nil || len(cmds) != 1 {
			return nil, fmt.Errorf("event %d is an unknown command, %q", e.Seq, replay.Clip(e.Text, 60))
		}
		all, starts = append(all, cmds[0]), append(starts, cluster.Moment{At: e.At, Events: i})
	}
	if len(all) == 0 {
		return nil, errors.New("the run has no commands")
	}
	c, ok := all[0].(grammar.Cluster)
	if !ok {
		return nil, errors.New("the run does not begin with the command cluster")
	}
	starts = append(starts, cluster.Moment{At: v.Now(), Events: v.Events()})
	return &Journal{Cluster: c, Commands: all[1:], ends: starts[2:], past: v}, nil
}

// Resume runs a journal in a new session, and returns the session at the journal's moment. It
// compares each event with the first run, and fails with ErrDiverged at the first one that differs.
func Resume(ctx context.Context, j *Journal, opt SessionOptions) (*Session, error) {
	same := &comparison{past: j.past, out: opt.Out}
	opt.Out = same
	s, err := Start(j.Cluster, opt)
	if err != nil {
		return nil, err
	}
	stop := context.AfterFunc(ctx, s.Kill)
	for i := 0; i < len(j.Commands) && err == nil; i++ {
		err = s.doUntil(j.Commands[i], j.ends[i])
		if errors.Is(err, ErrInterrupted) || errors.As(err, new(*CommandError)) {
			err = nil // the events show whether it ended like this before
		}
	}
	switch {
	case !stop():
		err = ctx.Err()
	case err == nil && same.events < j.past.Events():
		err = same.diverged()
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	s.opt.Out = same.out
	return s, nil
}

// comparison is a sink that expects the events of an earlier run.
type comparison struct {
	past   replay.View
	events int     // how many were equal
	out    sm.Sink // gets them next; may be nil
}

// Take implements sm.Sink.
func (c *comparison) Take(events []sm.Event) error {
	for _, e := range events[:min(len(events), c.past.Events()-c.events)] {
		if !sm.SameEvent(e, c.past.Timeline().Event(c.events)) {
			return c.diverged()
		}
		c.events++
	}
	if c.out == nil {
		return nil
	}
	return c.out.Take(events)
}

func (c *comparison) diverged() error {
	return fmt.Errorf("%w from event %d on", ErrDiverged, c.past.Timeline().Event(c.events).Seq)
}
