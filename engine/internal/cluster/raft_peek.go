package cluster

import (
	"raftscope/engine/internal/peek"
	"raftscope/internal/source"
)

// Trace takes the stack of each event from now on. Events then have no real time, so it is only for a throwaway process.
// Call it in virtual time, between commands or from Options.Out.
func (w *World) Trace() *peek.Tracer {
	if w.clock.tracer == nil {
		w.clock.tracer = peek.NewTracer(w.timeline.events, w.clock.now, &w.methods)
	}
	return w.clock.tracer
}

// Peek returns the inside of all running nodes. Call it between instants.
func (w *World) Peek() []source.Node {
	var lives []peek.RunningNode
	for l := range w.running {
		life := peek.RunningNode{Labels: l.labels, App: &w.methods, Paused: l.paused.Load() != nil}
		if !w.cfg.Wall {
			life.Raft = l.raft
		}
		lives = append(lives, life)
	}
	nodes := peek.Nodes(lives, w.clock.start)
	for _, n := range nodes {
		w.nodes[n.Name].life.showYield(n)
	}
	return nodes
}
