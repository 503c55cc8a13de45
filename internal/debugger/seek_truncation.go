package debugger

import (
	"raftscope/engine/truncation"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// LateTruncation is what it means if the command truncate times out.
const LateTruncation = "the truncation has not finished for a long time"

// FinishTruncation advances to the end of a truncation, or to the next fault that interrupts it.
func (c Cursor) FinishTruncation(in truncation.Injection) Seek {
	isOver := func(v replay.View) bool { return in.IsFinished(c.At, facts.AfterInstant(c.Last, v.Events()-1)) }
	switch {
	case !c.Present && isOver(c.Last):
		end := facts.FirstView(c.Last, c.At.Events(), isOver)
		hasEnded := func(v replay.View) bool { return in.IsFinished(c.At, v) }
		return c.Jump(c.beforeActions(narrate.EndOfStep(c.Part, end.Events()-1), hasEnded))
	case !c.hasEnd():
		return c.seekBeyond(1, nil, func(c Cursor) Seek { return c.FinishTruncation(in) })
	}

	script := in.Finish(c.End)
	rest := Seek{Command: script(c.End), More: script, Late: "the truncation does not finish"}
	rest.single = true // the script gives up before the truncation's own cut ends, which would save the write
	rest.why = func(v replay.View) string {
		if later := troubleAt(in, v); later != troubleAt(in, c.End) { // the screen has that one
			return later
		}
		return ""
	}
	if held := in.Progress(c.End).Held(c.End); held.Known() {
		rest = Seek{Say: held.Name() + " is held. To continue, type: " + grammar.Release{Machine: held.Ref()}.String()}
	}
	if c.Present {
		return rest
	}
	return c.fromEnd(rest)
}

func troubleAt(in truncation.Injection, v replay.View) string {
	p := in.Progress(v)
	return p.Trouble(StuckOnWay(v, p))
}

// StuckOnWay returns the worst thing that is stuck on a node that a hindered truncation waits for, or "".
func StuckOnWay(v replay.View, p truncation.Progress) string {
	if !p.InProgress() || p.Hindrance == nil || p.Hindrance.Stalemate { // a stalemate has its own sentence
		return ""
	}
	for _, x := range stuck.At(v) {
		if p.Awaits(x.Node) {
			return x.Line
		}
	}
	return ""
}

// fromEnd goes to the end of the run, and takes a seek of the cluster from there if that can be stepped.
func (c Cursor) fromEnd(t Seek) Seek {
	if !c.Live || c.Wall {
		t = c.Edge(true)
	}
	t.Moves = true
	t.To = c.MomentAfter(c.Run.Events())
	t.back = &c.Moment
	return t
}
