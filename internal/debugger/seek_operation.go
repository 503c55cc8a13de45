package debugger

import (
	"fmt"
	"time"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// StepSelected advances until the selected machine changes its state.
func (c Cursor) StepSelected() Seek {
	w := c.At.Machine(c.Selected)
	if !w.Known() {
		return Seek{Say: "no operation is selected"}
	}
	if c.Present {
		return stepAtPresent(c.At, w)
	}
	events, ok := c.Part.NextMove(w.Machine, c.At.Events())
	if !ok && !c.hasEnd() {
		return c.follow(w.ID(), Cursor.StepSelected)
	}
	switch {
	case ok:
		return c.Jump(events)
	case c.Live:
		return c.askPresent(w.Machine, stepAtPresent, "this has not changed yet")
	}
	return Seek{Say: nameOf(c.At, w) + " does not change later"}
}

// stepAtPresent is StepSelected for a machine in the newest view.
func stepAtPresent(v replay.View, w replay.MachineView) Seek {
	if !canMove(w) {
		return Seek{Say: fmt.Sprintf("%s has finished, so it will not move again", narrate.LabelOf(v, w.Machine).What)}
	}
	return Seek{Command: grammar.Step{Machine: w.Ref()}, Late: nameOf(v, w) + " does not change", Of: w.ID()}
}

// nameOf names a machine as its row does. Each node has rows with the same words, except for a request.
func nameOf(v replay.View, w replay.MachineView) string {
	what := narrate.LabelOf(v, w.Machine).What
	if model := w.Kind().Model(); catalog.IsCall(model) || model == catalog.Node {
		return what
	}
	return `the row "` + what + `" of ` + w.Node()
}

func canMove(w replay.MachineView) bool {
	return !w.Abandoned() && (w.Open() || len(w.Kind().States()[w.State()].Next) > 0)
}

// fateMax is how long finish waits for the fate of a write, in virtual time.
const fateMax = 30 * time.Second

// pauseAhead is pauseOf for a machine that may have ended already. Then the exact stop does not matter, and is costly under load.
func (c Cursor) pauseAhead(m *replay.Machine, end int) int {
	if end <= c.At.Events() {
		return end
	}
	return c.pauseOf(m, end)
}

// Finish advances until the selected machine has finished. If it is a write whose client has an
// error already, that is when its entry is committed or lost. A committed one finishes when a node has applied it.
func (c Cursor) Finish() Seek {
	w := c.At.Machine(c.Selected)
	if w.Known() && w.Kind().Model() == catalog.Node { // a node never finishes
		if w = c.At.Machine(c.Subject); !w.Known() || w.Kind().Model() == catalog.Node {
			return Seek{Say: "a node does not finish", Obstacle: NodeNeverFinishes}
		}
	}
	if !w.Known() {
		return Seek{Say: "no operation is selected"}
	}
	if c.Present {
		return finishAtPresent(c.At, w)
	}
	events, ok := c.Part.RestOf(w.Machine)
	if !ok && !c.hasEnd() {
		return c.follow(w.ID(), Cursor.Finish)
	}
	if ok {
		events = c.pauseAhead(w.Machine, events)
	}
	if ok && events <= c.At.Events() {
		fate := c.Part.View().Outcome(w.Machine).Fate
		endsInLaterPart := fate == replay.FateUndecided || fate == replay.FateCommitted
		if !c.hasEnd() && endsInLaterPart {
			return c.seekBeyond(1, nil, Cursor.Finish)
		}
		events = c.pauseAhead(w.Machine, Ended(c.Part, w.Machine))
	}

	switch {
	case ok && events > c.At.Events():
		return c.Jump(events)
	case c.Live:
		return c.askPresent(w.Machine, finishAtPresent, "this has not finished yet")
	case ok:
		return alreadyFinished()
	}
	return Seek{Say: nameOf(c.At, w) + " does not finish later"}
}

// finishAtPresent is Finish for a machine in the newest view.
func finishAtPresent(v replay.View, w replay.MachineView) Seek {
	switch {
	case w.Open():
		return Seek{Command: grammar.Finish{Machine: w.Ref()}, Late: nameOf(v, w) + " does not finish", Of: w.ID()}
	case v.Outcome(w.Machine).Fate == replay.FateUndecided:
		return Seek{Command: grammar.RunUntil{Cond: cond.Not{C: cond.Fate{Machine: w.Ref(), Fate: replay.FateUndecided}}, Timeout: fateMax},
			Late: nameOf(v, w) + " is neither committed nor lost", Of: w.ID()}
	case v.Outcome(w.Machine).Fate == replay.FateCommitted:
		return Seek{Command: grammar.RunUntil{Cond: cond.Not{C: cond.Fate{Machine: w.Ref(), Fate: replay.FateCommitted}}, Timeout: fateMax},
			Late: "no node applies " + nameOf(v, w), Of: w.ID()}
	}
	return alreadyFinished()
}

// replay goes to where step, finish or advance would have stopped the cluster.
func (c Cursor) replay(cmd grammar.Command) Seek {
	switch cmd := cmd.(type) {
	case grammar.Step:
		if cmd.N == 0 {
			return c.toMove(cmd, cmd.Machine)
		}
		here := c.At.Events()
		for ; cmd.N > 0; cmd.N-- {
			to, ok := c.Part.NextVisible(here, 1)
			if !ok && !c.hasEnd() {
				return c.seekBeyond(1, nil, func(c Cursor) Seek { return c.replay(cmd) })
			}
			if !ok && c.canRun(cmd) {
				return runAtPresent(cmd)
			}
			if !ok {
				edge := c.Edge(true)
				edge.Moves = true
				edge.To = c.MomentAfter(here)
				return edge
			}
			here = to
		}
		return c.Jump(here)
	case grammar.Finish:
		return c.toMove(cmd, cmd.Machine)
	case grammar.Advance:
		to := c.At.Now() + sm.Time(cmd.Duration)
		cmd.Duration = time.Duration(to - c.End.Now())
		if cmd.Duration >= grammar.DurationMin && c.canRun(cmd) {
			return runAtPresent(cmd)
		}
		return c.ToTime(to)
	}
	return Seek{}
}

// toMove is replay for the step or the finish of a machine.
func (c Cursor) toMove(cmd grammar.Command, which cond.Ref) Seek {
	w, here := c.At.Find(which), c.At.Events()
	if !w.Known() {
		return Seek{Err: fmt.Errorf("%s: there is no such operation at this moment", cmd)}
	}

	var rest grammar.Command = grammar.Step{Machine: w.Ref()} // at the present, which may mean another machine
	events, ok := c.Part.NextMove(w.Machine, here)
	if _, finish := cmd.(grammar.Finish); finish {
		if !w.Open() {
			return Seek{}
		}
		rest = grammar.Finish{Machine: w.Ref()}
		events, ok = c.Part.RestOf(w.Machine)
	}

	if id := w.ID(); !ok && !c.hasEnd() {
		return c.follow(id, func(c Cursor) Seek { return c.toMove(cmd, c.Part.Machine(id).Ref()) })
	}
	if !ok && c.canRun(rest) && canMove(w.Machine.Now()) {
		return runAtPresent(rest)
	}
	if !ok || events <= here {
		return Seek{Err: fmt.Errorf("%s: this does not happen later", cmd)}
	}
	return c.Jump(events)
}

// AfterEvents returns the end of the instant that is a number of events later.
func (c Cursor) AfterEvents(n int) Moment {
	return Moment{Events: instantEnd(c.Part, min(c.At.Events()+n, c.Part.Events()))}
}

// AfterTime returns the moment that is some time later, or that of the last loaded event if that comes first.
func (c Cursor) AfterTime(d time.Duration) Moment {
	if at := c.At.Now() + sm.Time(d); at < c.Last.Now() {
		return Moment{Events: c.Part.AtTime(at).Events(), Later: at}
	}
	return Moment{Events: c.Part.Events()}
}

func alreadyFinished() Seek { return Seek{Say: "this has already finished", Obstacle: AlreadyFinished} }
