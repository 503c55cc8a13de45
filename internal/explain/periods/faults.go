package periods

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
)

// Effect says what a Command does to a run.
type Effect uint8

// The effects.
const (
	Injects Effect = 1 + iota // a fault
	Edits                     // the files of a node
	Asks                      // raft for a change, a snapshot or a large write
	Loads                     // starts a client, or makes many writes at once
	Undoes                    // ends a fault or a client
)

// IsFault reports whether an event is a crash, or a command that damages the cluster.
func (e Event) IsFault() bool { return e.Kind == Crash || e.Effect == Injects || e.Effect == Edits }

// Disturbs reports whether an event can lead to harm.
func (e Event) Disturbs() bool {
	if hasOwnEvent := is[grammar.Stop](e.command) && e.Until-e.At < Step; hasOwnEvent || e.isStep {
		return false
	}
	return e.IsFault() || e.Effect == Asks || slices.Contains([]Kind{Stop, StepDown, Deadlock, Failure}, e.Kind)
}

// commandEvent returns the event for the command at a position. rules has the positions of all fault rules.
func commandEvent(t *replay.Timeline, position uint32, rules []uint32) Event {
	raw := t.Event(int(position))
	c := recorded.At(t, int(position))
	e := Event{At: raw.At, Position: int(position), Kind: Command, Text: raw.Text, Effect: effectOf(c), command: grammar.Lenient(detached(raw.Text))}
	if i, isRule := slices.BinarySearch(rules, position); isRule {
		e.rule = i + 1
	}

	if timed, ok := e.command.(grammar.Timed); ok {
		e.command = timed.Command
	}
	if grammar.IsExpiry(raw.Text) {
		e.Effect = Undoes
	}

	fault, _ := e.command.(grammar.Fault)
	hitsOnce := (fault.Machine.Form != 0 || fault.Count == 1) && fault.Verb != grammar.Hold
	e.Lasts = e.Effect == Injects && !hitsOnce && !is[grammar.Truncate](e.command)
	return e
}

func effectOf(c recorded.Command) Effect {
	switch {
	case grammar.Undoes(c.Done()):
		return Undoes
	case c.Class == grammar.FaultClass:
		return Injects
	case c.Class == grammar.EditClass:
		return Edits
	case c.Class == grammar.AdminClass || is[grammar.Snapshot](c.Done()) || isLargeWrite(c.Done()):
		return Asks
	}
	return Loads
}

func isLargeWrite(c grammar.Command) bool {
	const large = 1e6 // bytes
	write, _ := c.(grammar.Write)
	return write.Size >= large
}

// endFaults sets the Until of the events that a new one ends.
func (l *Log) endFaults(by Event) {
	if by.Kind != Start && by.Kind != Stop && by.Effect != Undoes {
		return
	}
	for i := range l.Events {
		if e := &l.Events[i]; e.Until == facts.Forever && by.ends(e) {
			e.Until = by.At
		}
	}
}

// ends reports whether an event ends a fault, or a part of it.
func (e Event) ends(fault *Event) bool {
	switch c := e.command.(type) {
	case nil:
		if e.Kind == Stop { // it takes the place of its command
			return is[grammar.Stop](fault.command)
		}
		return fault.Kind != Command && fault.Node == e.Node
	case grammar.Bandwidth:
		return is[grammar.Bandwidth](fault.command)
	case grammar.Clear:
		return fault.rule > 0 && (c.All || c.Rule == fault.rule)
	case grammar.Release:
		held, isFault := fault.command.(grammar.Fault)
		return isFault && (fault.rule == 0 || held.Count > 0)
	case grammar.Heal:
		return is[grammar.Cut](fault.command)
	case grammar.Thaw:
		return is[grammar.Freeze](fault.command)
	case grammar.Disk:
		return is[grammar.Disk](fault.command)
	}
	return false
}

func is[C grammar.Command](c grammar.Command) bool {
	_, ok := c.(C)
	return ok
}
