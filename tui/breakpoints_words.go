package tui

import (
	"cmp"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/tui/internal/search"
)

// tellStop says which breakpoints have stopped time, and why.
func (m *Model) tellStop(stop debugger.Stop) {
	if len(stop.Met) > 0 {
		stop.Why = m.scene.Alias.In(hitWords(m.dbg.Window().Part(), stop))
	}
	m.message.say(stop.String())
}

// hitWords says what has met the first breakpoint of a stop: the event, or else what has become true. The stop's own reason is
// in the notation of transcripts.
func hitWords(t *replay.Timeline, stop debugger.Stop) string {
	i, c := stop.Event, stop.Met[0].Cond
	if isLoaded := t.FirstEvent() <= i && i < t.Events(); !isLoaded {
		return narrate.Condition(t.View(), c)
	}

	v := t.At(i + 1)
	c = metPart(v, c)
	if watch, ok := c.(cond.Changed); ok {
		_, text, hasChanged := changeTarget{node: watch.Node, field: replay.NodeField(watch.Field)}.lastChange(v)
		if hasChanged {
			return text
		}
	}

	if wanted, ok := c.(cond.Violation); ok {
		return cmp.Or(brokenWords(t, i, wanted), stop.Why) // a stall breaks an invariant without any event
	}

	// A command can reach its goal in the step of a hit. The stop's event is then that of the goal.
	if isEventOfHit := cond.AboutEvent(c) && v.Holds(c); !isEventOfHit {
		return narrate.Condition(v, c)
	}
	return cmp.Or(moveWords(t, i), search.EventWords(t, i))
}

// metPart returns the first alternative of a condition that holds, or else the whole condition.
func metPart(v replay.View, c cond.Cond) cond.Cond {
	either, ok := c.(cond.Or)
	switch {
	case ok && v.Holds(either.A):
		return metPart(v, either.A)
	case ok && v.Holds(either.B):
		return metPart(v, either.B)
	}
	return c
}

// brokenWords says how the event at position i has broken a wanted invariant, or returns "".
func brokenWords(t *replay.Timeline, i int, wanted cond.Violation) string {
	for _, b := range t.BrokenAt(i) {
		if wanted.Rule == "" || wanted.Rule == b.Rule {
			return narrate.SpelledOut(b).Sentence
		}
	}
	return ""
}

// moveWords tells what the operation that moves at position i does in that step. Under load, the whole step would bury it.
// It returns "" for other events, and for a move that the narrator skips.
func moveWords(t *replay.Timeline, i int) string {
	e := t.Event(i)
	if e.Type != sm.Born && e.Type != sm.Moved && e.Type != sm.Failed {
		return ""
	}

	onlyIt := narrate.WriteFocus{Omits: func(m replay.MachineView) bool { return m.ID() != e.Machine }}
	from, to := narrate.StepBounds(t, i)
	for part := range narrate.InstantParts(t, from, to) {
		if i < part.To {
			return narrate.TellAbout(t, part.From, part.To, onlyIt)
		}
	}
	return ""
}
