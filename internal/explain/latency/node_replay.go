package latency

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// logReplay is the time in which a life of a node applies its old entries again.
type logReplay struct {
	life   *replay.Machine
	events int // of the tracer's view
	until  sm.Time
}

// replayEnd is facts.ReplaysUntil for the life that a node has at a time. It keeps its last answer, because every write asks.
func (t *pathTracer) replayEnd(node string, at sm.Time) sm.Time {
	lives := t.v.ByKindOn(catalog.Node, node)
	n := facts.BornBy(lives, at)
	if n < 2 {
		return 0
	}

	life := lives[n-1]
	if t.replay.life != life || t.replay.events != t.v.Events() {
		t.replay = logReplay{life, t.v.Events(), facts.ReplaysUntil(t.v, t.v.Of(life))}
	}
	return t.replay.until
}
