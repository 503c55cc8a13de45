package debugger

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window/overview"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// notable returns the position of the next notable event, or -1. Going back, it skips the step that is on the screen.
func (c Cursor) notable(dir int) int {
	t, here := c.Part, c.At.Events()
	if dir > 0 {
		return NextStop(t, here-1, 1)
	}
	i := NextStop(t, here, -1)
	isInThisStep := i >= 0 && t.EndOfInstant(i) <= here && here <= narrate.EndOfStep(t, i)
	if isInThisStep {
		from, _ := narrate.StepBounds(t, i)
		return NextStop(t, from, -1)
	}
	return i
}

// ToNotable goes to the next notable event. In a long run, it also stops at slow writes.
func (c Cursor) ToNotable(dir int) Seek {
	var slow *overview.Incident
	if o := c.Outline; o != nil {
		if x, ok := o.NextSlow(c.At.Now(), dir); ok {
			slow = &x
		}
	}
	return c.toNearer(c.notable(dir), slow, dir)
}

// toNearer goes to the notable event at position i, or to a slow write if that comes first. i is -1 if the loaded events have none.
func (c Cursor) toNearer(i int, slow *overview.Incident, dir int) Seek {
	reached, found := i, i >= c.Part.FirstEvent()
	if !found {
		reached = c.border(dir, hasNotable)
	}
	switch {
	case slow != nil && (dir > 0 && slow.Event < reached || dir < 0 && slow.Event >= reached):
		return c.ToIncident(*slow)
	case found:
		return c.ToIncident(overview.Incident{Event: firstOfStep(c.Part, i)})
	case !c.goesOn(reached, dir):
		return c.noneYet(dir, "event that matters")
	}
	return c.seekBeyond(dir, hasNotable, func(c Cursor) Seek {
		return c.toNearer(NextStop(c.Part, c.At.Events()-max(0, dir), dir), slow, dir)
	})
}

// ToIncident goes to the end of an incident's step, and makes its machine the root of the tree.
func (c Cursor) ToIncident(x overview.Incident) Seek {
	if !c.Has(x.Event + 1) {
		return c.seekVia(LoadAt(c.whole().At, x.Event+1), func(c Cursor) Seek { return c.ToIncident(x) })
	}
	t := c.Jump(narrate.EndOfStep(c.Part, x.Event))
	if t.Pick = x.Write; t.Pick == 0 {
		t.Pick = SubjectAt(c.Part, x.Event)
	} else {
		t.Say = fmt.Sprintf("this write took %s. Most writes of the run take %s", human.Duration(x.Took), human.Duration(c.Outline.Usual()))
	}
	return t
}

// NextStop is Timeline.NextNotable for a user. It stops at the end of an administrator's request, and skips its progress.
func NextStop(t *replay.Timeline, i, dir int) int {
	for i = t.NextNotable(i, dir); i >= 0 && isProgress(t, i); {
		i = t.NextNotable(i, dir)
	}
	return i
}

// firstOfStep returns the first notable event in the step of the one at position i. That stands for the step, from either direction.
func firstOfStep(t *replay.Timeline, i int) int {
	from, _ := narrate.StepBounds(t, i)
	if first := NextStop(t, max(from, t.FirstEvent())-1, 1); first >= 0 {
		return min(first, i)
	}
	return i
}

// FinishElection advances until the next node wins an election.
func (c Cursor) FinishElection() Seek {
	isWon := cond.And{A: cond.KindIs{Kind: catalog.Election.Name()}, B: cond.StateIs{State: catalog.Won}}
	wait := Seek{Command: grammar.RunUntil{Cond: isWon, Timeout: fateMax}, Late: "nobody wins an election"}
	if c.Present {
		return wait
	}

	t := c.Part
	for i := t.NextNotable(c.At.Events()-1, 1); i >= 0; i = t.NextNotable(i, 1) {
		if wonAt(t, i).Known() {
			return c.Jump(narrate.EndOfStep(t, i))
		}
	}
	switch {
	case !c.hasEnd():
		return c.seekBeyond(1, hasNotable, Cursor.FinishElection)
	case c.Live && !c.Wall:
		return c.fromEnd(wait)
	}
	return c.noneYet(1, "election with a winner")
}

// ToNeighbor is ToWrite from the request that was born at a position, wherever the cursor is.
func (c Cursor) ToNeighbor(born, dir int) Seek {
	if !c.Has(born + 1) {
		return c.seekVia(LoadAt(c.whole().At, born+1), func(c Cursor) Seek { return c.ToNeighbor(born, dir) })
	}
	c.At = c.Part.At(born + 1)
	return c.ToWrite(dir)
}

// isProgress reports whether the event at position i is only a step of an administrator's request.
func isProgress(t *replay.Timeline, i int) bool {
	e := t.Event(i)
	switch m := t.Machine(e.Machine); {
	case m == nil || e.Type != sm.Born && e.Type != sm.Moved || len(t.BrokenAt(i)) > 0:
		return false
	case catalog.IsAdminRequest(m.Kind().Model()):
		return !m.Kind().Is(e.State, sm.Final)
	case m.Kind().Model() == catalog.Node && (e.Type == sm.Born || m.Kind().Is(e.State, sm.Final)):
		return false
	case m.Kind().Model() == catalog.Node, m.Kind().Model() == catalog.AppendFollower:
		// Before a transfer ends, the others may reject the old leader, and the new one may even win.
		transfer := t.At(i).Newest(catalog.Transfer, "")
		return transfer.Known() && transfer.Open() && !transfer.Interrupted()
	}
	return false
}

// SubjectAt returns the machine to show for the notable event at position i. If an administrator's request moves in the
// same instant, it is that request: a leader that steps down, or a write that fails, is only its effect. For a new leader, it is the
// election that made it one.
func SubjectAt(t *replay.Timeline, i int) sm.ID {
	from, to := narrate.StepBounds(t, i)
	for k := t.NextNotable(from-1, 1); k >= 0 && k < to && len(t.BrokenAt(i)) == 0; k = t.NextNotable(k, 1) {
		e := t.Event(k)
		if m := t.Machine(e.Machine); m != nil && catalog.IsAdminRequest(m.Kind().Model()) && e.Type != sm.Born {
			return m.ID()
		}
	}
	if won := wonAt(t, i); won.Known() && len(t.BrokenAt(i)) == 0 {
		return won.ID()
	}
	return t.Event(i).Machine
}

// wonAt returns the election of a node that becomes leader with the event at position i, or the zero view.
func wonAt(t *replay.Timeline, i int) replay.MachineView {
	e := t.Event(i)
	life := t.Machine(e.Machine)
	if life == nil || life.Kind().Model() != catalog.Node || e.Type != sm.Moved || life.Kind().StateName(e.State) != catalog.Leader {
		return replay.MachineView{}
	}
	if election := t.At(t.EndOfInstant(i)).Newest(catalog.Election, life.Node()); facts.IsIn(election, catalog.Won) {
		return election
	}
	return replay.MachineView{}
}

// openingEvents is how many notable events opening checks.
const openingEvents = 100

// Opening goes to the first leader of a new recording, because there is little to see before. One that does not say who
// leads begins at its end. final is false if events that are not read yet may change that.
func (c Cursor) Opening() (_ Seek, final bool) {
	t := c.Part
	if t.FirstEvent() > 0 {
		return c.Jump(0), false
	}
	for i, n := t.NextNotable(-1, 1), 0; i >= 0 && n < openingEvents && !t.Traced(); i, n = t.NextNotable(i, 1), n+1 {
		// The node's own state counts. The others may learn of the leader much later.
		v := t.At(t.EndOfInstant(i))
		if w := v.Machine(t.Event(i).Machine); w.Known() && w.Kind().Model() == catalog.Node && w.StateName() == catalog.Leader {
			return c.Jump(v.Events()), true
		}
	}
	if c.Reading {
		return Seek{}, false
	}
	if !t.Records().Raft {
		return c.Jump(t.Events()), true
	}
	to, ok := t.NextVisible(0, 1)
	return Seek{Moves: ok, To: c.MomentAfter(to)}, true
}
