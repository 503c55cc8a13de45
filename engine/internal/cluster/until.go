package cluster

import (
	"slices"
	"time"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// A fault with until= has ordinary expiries, which become due when its condition holds. The condition is only asked after new
// events, because a repetition stops at other times in between.

// forever is how long a fault lasts that has no for=.
const forever = 200 * 365 * 24 * time.Hour

// timedCommand is a command that ends by itself. All its expiries share it.
type timedCommand struct {
	grammar.Timed
	checked int  // the number of events when Until was last asked; 0: never
	met     bool // Until has held
}

func (e *timedCommand) mark() string {
	if e.met {
		return grammar.ConditionMark
	}
	return grammar.ExpiryMark
}

// checkEndings makes the expiries due whose condition has held since the last call.
func (w *World) checkEndings() {
	if len(w.expiries) == 0 {
		return
	}

	now := time.Now()
	for i, e := range w.expiries {
		if end := e.of; end.Until != nil && !end.met && end.checked < w.timeline.events {
			end.met = w.hasHeld(end)
			end.checked = w.timeline.events
		}
		if e.of.met && e.due.After(now) {
			w.expiries[i].due = now
		}
	}
}

// hasHeld asks a condition after each new event, like run until. The first time, the newest events are the command's own, so only
// the state of the cluster counts.
func (w *World) hasHeld(end *timedCommand) bool {
	// A truncation waits for this one. Catching up with the timeline would stall a loaded cluster for seconds.
	if c, ok := end.Until.(cond.CommitTerm); ok {
		return cond.Compare(w.commitTerm(), c.Op, c.N)
	}

	t := w.Timeline()
	if end.checked == 0 {
		return isAtAnyEvent(t.View(), end.Until, true)
	}
	for events := end.checked + 1; events <= t.Events(); events++ {
		w.alive()
		if t.At(events).Holds(end.Until) && !end.isRestatedBy(t.Event(events-1)) {
			return true
		}
	}
	return false
}

// isRestatedBy reports whether an event is a command with the same condition about events. One line can give several of these,
// like "freeze followers until=...", and each has the text that the others wait for.
func (e *timedCommand) isRestatedBy(event sm.Event) bool {
	if event.Type != sm.Command || !cond.AboutEvent(e.Until) {
		return false
	}
	other, _ := grammar.Recorded(event.Text).(grammar.Timed)
	return other.Until != nil && other.Until.String() == e.Until.String()
}

// isAtAnyEvent reports whether a condition has a value no matter what the newest event is. While n1 leads,
// "leader n1 or kind:append" is true in that way, and "leader n1 and kind:append" is neither true nor false.
func isAtAnyEvent(v replay.View, c cond.Cond, value bool) bool {
	var a, b cond.Cond
	var oneDecides bool
	switch c := c.(type) {
	case cond.Not:
		return isAtAnyEvent(v, c.C, !value)
	case cond.And:
		a, b = c.A, c.B
		oneDecides = !value
	case cond.Or:
		a, b = c.A, c.B
		oneDecides = value
	default:
		return !cond.AboutEvent(c) && v.Holds(c) == value
	}

	if oneDecides {
		return isAtAnyEvent(v, a, value) || isAtAnyEvent(v, b, value)
	}
	return isAtAnyEvent(v, a, value) && isAtAnyEvent(v, b, value)
}

func (w *World) commitTerm() (term uint64) {
	for l := range w.running {
		term = max(term, l.probe.CommitTerm())
	}
	return term
}

// expireMet ends the faults whose condition a command has met without letting time pass.
func (w *World) expireMet() {
	if slices.ContainsFunc(w.expiries, func(e faultExpiry) bool { return e.of.met }) {
		w.expire()
	}
}

// watchedMachines returns the machines that breakpoints and the conditions of faults ask about.
func (w *World) watchedMachines() []cond.Ref {
	all := w.breakWatcher.namedMachines()
	for _, e := range w.expiries {
		all = append(all, window.NamedIn(e.of.Until)...)
	}
	return all
}
