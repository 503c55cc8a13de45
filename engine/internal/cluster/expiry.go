package cluster

import (
	"cmp"
	"slices"
	"time"

	"raftscope/replay/grammar"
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
