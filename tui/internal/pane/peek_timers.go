package pane

import (
	"context"
	"errors"

	"raftscope/internal/explain/facts"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/sm"
)

// PeekTimers reads the election timer of each node that has one. It leaves out a node whose main goroutine is busy.
func PeekTimers(ctx context.Context, t source.Target, at replay.View) (map[string]facts.Reading, error) {
	all := map[string]facts.Reading{}
	for _, name := range at.Nodes() {
		state := at.Node(name)
		if !facts.CanTimeOut(at, state) || !at.HasStarted(name) {
			continue
		}
		n, err := t.Node(ctx, at, name)
		if err != nil && !errors.Is(err, source.ErrDown) {
			return nil, err
		}
		for _, g := range n.Goroutines {
			if g.Job == source.JobMain && g.Wait.On == source.Work && g.Wait.Timer > 0 {
				all[name] = facts.Reading{At: at.Now(), Fires: at.Now() + sm.Time(g.Wait.Timer), Contact: n.LastContact, Timeout: facts.TimerOf(at, state).Timeout}
			}
		}
	}
	return all, nil
}
