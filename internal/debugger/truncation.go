package debugger

import (
	"raftscope/engine/truncation"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// LateTruncation is what it means if the wait for a truncation times out.
const LateTruncation = "the truncation has not finished for a long time"

// FinishTruncation advances to the end of a truncation, or to the next fault that interrupts it.
func (c Cursor) FinishTruncation(in truncation.Injection) Seek {
	isOver := func(v replay.View) bool { return in.IsFinished(c.At, facts.AfterInstant(c.Last, v.Events()-1)) }
	switch {
	case !c.Present && isOver(c.Last):
		end := facts.First(c.Last, c.At.Events(), isOver)
		hasEnded := func(v replay.View) bool { return in.IsFinished(c.At, v) }
		return c.Jump(c.beforeActions(narrate.EndOfStep(c.Part, end.Events()-1), hasEnded))
	case !c.hasEnd():
		return c.beyond(1, nil, func(c Cursor) Seek { return c.FinishTruncation(in) })
	}

	script := in.Finish(c.End)
	rest := Seek{Command: script(c.End), More: script, Late: LateTruncation}
	if held := in.Progress(c.End).Held(c.End); held.Known() {
		rest = Seek{Say: held.Name() + " is held. To continue, type: " + grammar.Release{Machine: held.Ref()}.String()}
	}
	if c.Present {
		return rest
	}
	return c.fromEnd(rest)
}

// fromEnd goes to the end of the run, and takes a seek of the cluster from there if that can be stepped.
func (c Cursor) fromEnd(t Seek) Seek {
	if !c.Live || c.Wall {
		t = c.Edge(true)
	}
	t.Moves = true
	t.To = c.MomentAfter(c.Run.Events())
	return t
}
