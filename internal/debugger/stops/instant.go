package stops

import (
	"slices"
	"time"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// stepInstant is the events of one step, divided by who caused them.
type stepInstant struct {
	t       *replay.Timeline
	end     int
	own     Stop // before the first command of the user
	actions Stop // from the first command that changes something to the effects of the last one. Without any, it is empty, and at the end
}

// instantBefore returns the instant that ends after a number of events.
func instantBefore(t *replay.Timeline, end int) stepInstant {
	from, _ := narrate.StepBounds(t, end-1)
	at := t.At(end).Now()
	in := stepInstant{t: t, end: end, own: Stop{from, end, at}, actions: Stop{end, end, at}}

	for _, position := range slices.Backward(t.At(end).Commands()) {
		event := int(position)
		if event < from {
			break
		}
		if !t.IsGiven(event) {
			continue
		}

		next := in.own.To
		in.own.To = event
		c := t.CommandAt(event)
		if isIdle := (c.Class.Passive() || c.Refused) && !hasNews(t, event+1, next); isIdle {
			continue
		}
		if in.actions.From == end {
			in.actions.To = next
		}
		in.actions.From = event
	}

	// On a real clock, time passes within a step.
	in.actions.At = t.At(in.actions.To).Now()
	if in.own.From < in.own.To {
		in.own.At = t.At(in.own.To).Now()
	}
	return in
}

// isVisible reports whether the cluster has done something by itself. That includes ending a fault.
func (in stepInstant) isVisible() bool { return hasNews(in.t, in.own.From, in.own.To) }

// isAboutNothing reports whether there is nothing to say about what the cluster has done. On a real clock, a link or an attribute
// can have a time of its own. A simulation keeps all its stops, because the live cluster pauses there.
func (in stepInstant) isAboutNothing() bool {
	if isVirtual := !in.t.WallClock() && !in.t.Joined() && !in.t.Traced(); isVirtual {
		return false
	}

	endsFault := len(in.t.At(in.own.To).Commands()) > len(in.t.At(in.own.From).Commands())
	return !endsFault && narrate.TellInstant(in.t, in.own.From, in.own.To) == ""
}

// hasNews reports whether some events are more than lines of raft's log.
func hasNews(t *replay.Timeline, from, to int) bool {
	for i := from; i < to; i++ {
		if t.Event(i).Type != sm.Log {
			return true
		}
	}
	return false
}

// pauseKind is how the cluster came to an instant from which it has then stepped.
type pauseKind uint8

const (
	noPause pauseKind = iota // it has not stepped from there, or it was playing
	afterStep
	afterOtherWait
)

func (in stepInstant) pause() pauseKind {
	commands := in.t.At(in.end).Commands()
	earlier := in.t.At(in.own.From).Commands()
	if len(commands) == len(earlier) {
		return noPause
	}
	if last, _ := lastGiven(in.t, commands); !isSingleStep(last) {
		return noPause
	}

	wait, earlier := lastGiven(in.t, earlier)
	previous, _ := lastGiven(in.t, earlier)
	switch {
	case isSingleStep(wait):
		return afterStep
	case isSlice(wait, previous):
		return noPause
	}
	return afterOtherWait
}

// lastGiven returns the last of some commands that the user gave, or nil, and the positions before it.
func lastGiven(t *replay.Timeline, commands []uint32) (_ grammar.Command, earlier []uint32) {
	for i, event := range slices.Backward(commands) {
		if t.IsGiven(int(event)) {
			return t.CommandAt(int(event)).Typed, commands[:i]
		}
	}
	return nil, nil
}

func isSingleStep(c grammar.Command) bool {
	step, _ := c.(grammar.Step)
	return step.N == 1
}

// isSlice reports whether a wait looks like a frame of playing. To show a timer run out, the cockpit advances by less than a
// millisecond, then by growing slices, and then it steps. Nobody has paused in between.
func isSlice(wait, previous grammar.Command) bool {
	slice, ok := wait.(grammar.Advance)
	_, continues := previous.(grammar.Advance)
	return ok && (slice.Duration < time.Millisecond || continues && slice.Duration < 100*time.Millisecond)
}

// nextInstant returns the end of the first instant from a position on that has a visible event or a command.
func nextInstant(t *replay.Timeline, from int) (end int, ok bool) {
	end, ok = t.NextVisible(from, 1)
	later := t.View().Commands()[len(t.At(from).Commands()):]
	if len(later) > 0 && (!ok || int(later[0]) < end) {
		return narrate.EndOfStep(t, int(later[0])), true
	}
	return narrate.EndOfStep(t, end-1), ok
}

// previousInstant is nextInstant in the other direction.
func previousInstant(t *replay.Timeline, to int) (end int, ok bool) {
	before, _ := t.NextVisible(to, -1) // it skips the last visible instant
	if last, ok := t.NextVisible(before, 1); ok && last <= to {
		end = narrate.EndOfStep(t, last-1)
	}
	if earlier := t.At(to).Commands(); len(earlier) > 0 {
		end = max(end, narrate.EndOfStep(t, int(earlier[len(earlier)-1])))
	}
	return end, end > 0 && end <= to
}
