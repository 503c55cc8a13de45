package cluster

import (
	"cmp"
	"slices"
	"time"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Faults compose by one rule: each part of the cluster obeys the newest command whose time is not up.

// faultExpiry is the planned end of one effect of a command with for= or until=.
type faultExpiry struct {
	faultEffect
	of  *timedCommand
	due time.Time
}

// doGiven runs a command that the cluster was given. With for= or until=, it plans the end of its effects. Without, they last.
func (w *World) doGiven(cmd grammar.Command) error {
	timed, ends := cmd.(grammar.Timed)
	if ends {
		cmd = timed.Command
	}

	end := &timedCommand{Timed: timed}
	effects := w.effectsOf(cmd)
	due := time.Now().Add(cmp.Or(timed.For, forever))
	if err := w.do(cmd); err != nil {
		return err
	}
	for _, e := range effects {
		if ends {
			w.expiries = append(w.expiries, faultExpiry{e, end, due})
		} else {
			w.expiries = slices.DeleteFunc(w.expiries, func(older faultExpiry) bool { return older.part == e.part })
		}
	}
	return nil
}

// isReady reports whether an effect can be undone. A node only restarts once it has stopped.
func (w *World) isReady(e faultExpiry) bool {
	if len(w.unpowered) > 0 && w.isLosingPower(w.nodes[grammar.NodeOf(e.undo)]) {
		return false
	}

	c, restarts := e.undo.(grammar.Restart)
	if !restarts {
		return true
	}
	n := w.nodes[c.Node]
	return !w.awaitsStop && n.up() == nil && n.standaloneDisk() == nil
}

func (w *World) isDue(e faultExpiry) bool { return !e.due.After(time.Now()) && w.isReady(e) }

// nextExpiry returns when the next one is due, or end if that is earlier.
func (w *World) nextExpiry(end time.Time) time.Time {
	for _, e := range w.expiries {
		if e.due.Before(end) && w.isReady(e) {
			end = e.due
		}
	}
	return end
}

// pruneExpiries forgets the effects that have ended early. Otherwise their expiry would end a later fault.
func (w *World) pruneExpiries() {
	w.expiries = slices.DeleteFunc(w.expiries, func(e faultExpiry) bool { return !e.lasts() })
}

// takeExpiry removes an expiry, and returns the command to run now, or nil. If a newer effect on the same part lasts longer,
// that one inherits the command.
func (w *World) takeExpiry(i int) grammar.Command {
	e := w.expiries[i]
	for i < len(w.expiries) {
		switch other := &w.expiries[i]; {
		case other.part != e.part:
			i++
		case other.due.After(e.due):
			other.undo = e.undo
			return nil
		default:
			w.expiries = slices.Delete(w.expiries, i, i+1)
		}
	}
	return e.undo
}

// expire ends what is due. Call it directly after time has passed, so that no interrupt can come between the two.
func (w *World) expire() {
	for slices.ContainsFunc(w.expiries, w.isDue) {
		w.pruneExpiries()
		if i := slices.IndexFunc(w.expiries, w.isDue); i >= 0 {
			w.endFault(i)
		}
	}
}

// endFault ends the command whose expiries begin at i.
func (w *World) endFault(i int) {
	fault := w.expiries[i].of
	var undo []grammar.Command
	for i < len(w.expiries) && w.expiries[i].of == fault {
		if c := w.takeExpiry(i); c != nil {
			undo = append(undo, c)
		}
	}
	for _, c := range w.shortenUndo(fault.Command, undo) {
		w.buffer.Command(c.String() + fault.mark())
		w.flush()
		if err := w.do(c); err != nil { // it is no error of the command that lets the time pass
			w.buffer.Note(c.String() + ": " + err.Error())
		}
		w.settle()
		w.visible = true
	}
}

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
