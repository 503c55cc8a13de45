package pane

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/sm"
)

// goroutines lists those of a node. It starts on the first one that is in the middle of some work.
func (a *answerBuilder) goroutines(ctx context.Context) error {
	a.lookBack(ctx, a.Node)
	n, err := a.node(ctx, a.At, a.Node)
	if err != nil {
		return err
	}
	if len(n.Goroutines) == 0 {
		return fmt.Errorf("%s has no goroutine in raft", a.Node)
	}
	for _, g := range n.Goroutines {
		a.Places = append(a.Places, parked(a.Node, g))
	}
	a.Parked = true
	a.Start = max(0, slices.IndexFunc(n.Goroutines, func(g source.Goroutine) bool {
		return g.Wait.On != source.Work && g.Job != source.JobCaller && g.Job != source.JobMetrics
	}))
	return nil
}

func parked(node string, g source.Goroutine) SourcePlace {
	p := SourcePlace{Node: node, Name: g.Name(), Note: g.Wait.Words, Stack: g.Stack}
	if g.Count > 1 {
		p.Name += fmt.Sprintf(" (%d)", g.Count)
	}
	who := fmt.Sprintf("%s's %s goroutine", node, g.Job)
	if g.Peer != "" {
		who += " for " + g.Peer
	}
	p.Sentence = fmt.Sprintf("%s is in %s, and %s.", who, function(g.Stack), waits(g))
	return p
}

// function names the innermost function for a sentence. A closure counts as the function around it.
func function(s source.Stack) string {
	name, _, _ := strings.Cut(s[0].Name(), ".func")
	return name
}

// waits says what a goroutine does, beginning with a verb.
func waits(g source.Goroutine) string {
	switch w := g.Wait; {
	case w.On == source.Work && g.Job != source.JobPipeline, w.On == source.Processor:
		return "is " + w.Words
	case w.On == source.Disk, w.On == source.FSM, w.On == source.Network:
		return "waits for the " + w.Words
	}
	return "waits for " + g.Wait.Words
}

// PeekTimers reads the election timer of each node that has one. It leaves out a node whose main goroutine is busy.
func PeekTimers(ctx context.Context, t source.Target, at replay.View) (map[string]facts.TimerReading, error) {
	all := map[string]facts.TimerReading{}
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
				all[name] = facts.TimerReading{At: at.Now(), Fires: at.Now() + sm.Time(g.Wait.Timer), Contact: n.LastContact, Timeout: facts.TimerOf(at, state).Timeout}
			}
		}
	}
	return all, nil
}
