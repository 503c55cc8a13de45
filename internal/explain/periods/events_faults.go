package periods

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// CommandEffect says what a Command does to a run.
type CommandEffect uint8

// The effects.
const (
	Injects CommandEffect = 1 + iota // a fault
	Edits                            // the files of a node
	Asks                             // raft for a change, a snapshot or a large write
	Loads                            // starts a client, or makes many writes at once
	Undoes                           // ends a fault or a client
)

// IsFault reports whether an event is a crash, or a command that damages the cluster.
func (e Event) IsFault() bool { return e.Kind == Crash || e.Effect == Injects || e.Effect == Edits }

// Disturbs reports whether an event can lead to harm.
func (e Event) Disturbs() bool {
	if hasOwnEvent := is[grammar.Stop](e.command) && e.Until-e.At < Step; hasOwnEvent {
		return false
	}
	return e.IsFault() || e.Effect == Asks || slices.Contains([]EventKind{Stop, StepDown, Deadlock, Failure}, e.Kind)
}

// Slows reports whether an event is a command that only makes work take longer.
func (e Event) Slows() bool {
	rule, _ := e.command.(grammar.Fault)
	return rule.Verb == grammar.Delay || is[grammar.Bandwidth](e.command)
}

// faultsIn returns the events for the newest faults. A crash or a shutdown is the end of a life, because that is what harm leads to.
// It can also come from a rule or a panic.
func faultsIn(v replay.View) []Event {
	var found []Event
	for _, position := range slices.Backward(v.Commands()) {
		c := v.Timeline().CommandAt(int(position))
		if isListed(c) && effectOf(c) == Injects && len(found) < eventsMax {
			found = append(found, commandEvent(v.Timeline(), position))
		}
	}
	for _, m := range v.ByKind(catalog.Node) {
		if life := v.Of(m); facts.IsIn(life, catalog.Crashed) || facts.IsIn(life, catalog.Stopped) {
			e := Event{At: life.Since(), Position: facts.LastMove(life), Node: m.Node(), Operation: m.Ref()}
			e.describeNode(v, life, e.Position)
			found = append(found, e)
		}
	}
	found = appendPowerCuts(found, v, 0)
	slices.SortStableFunc(found, inOrder)

	var l EventLog
	for _, e := range found[max(0, len(found)-eventsMax):] {
		l.add(e)
	}
	return l.Events
}

// commandEvent returns the event for the command at a position.
func commandEvent(t *replay.Timeline, position uint32) Event {
	raw := t.Event(int(position))
	c := t.CommandAt(int(position))
	e := Event{At: raw.At, Position: int(position), Kind: Command, Text: raw.Text, Effect: effectOf(c), command: grammar.Lenient(cloneText(raw.Text))}
	e.Words = narrate.ClausesOf(t, int(position))
	if timed, ok := e.command.(grammar.Timed); ok {
		e.command = timed.Command
	}
	if transfer, ok := e.command.(grammar.Transfer); ok {
		e.IsToNonvoter = t.At(int(position)).Suffrage(transfer.Node) == replay.Nonvoter
	}
	if grammar.IsExpiry(raw.Text) {
		e.Effect = Undoes
	}
	return e
}

func effectOf(c grammar.RecordedCommand) CommandEffect {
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

// endShutdowns sets the Until of the events that a new one ends.
func (l *EventLog) endShutdowns(by Event) {
	if by.Kind != Start && by.Kind != Stop {
		return
	}
	for i := range l.Events {
		e := &l.Events[i]
		isDone := by.Kind == Stop && e.Kind == Command
		isUndone := by.Kind == Start && e.Node == by.Node
		if e.Until == facts.Forever && (isDone || isUndone) {
			e.Until = by.At
		}
	}
}

func is[C grammar.Command](c grammar.Command) bool {
	_, ok := c.(C)
	return ok
}

// markPlanned sets IsPlanned in the events of a part, which has some commands. A run does not record the command truncate, but a
// note with its plan, and then the commands of that.
func (l *EventLog) markPlanned(t *replay.Timeline, commands []uint32, events []Event) {
	planned := make([]*catalog.Plan, len(commands))
	for i, position := range commands {
		if plan, ok := t.CommandAt(int(position)).Plan(); ok {
			l.plan = plan
			l.plan.Loser = cloneText(plan.Loser)
		} else if len(l.plan.Lines) > 0 && l.plan.Lines[0] == t.Event(int(position)).Text {
			l.plan.Lines = l.plan.Lines[1:]
			if !breaksAssumption(t.CommandAt(int(position)).Typed) {
				planned[i] = new(l.plan)
			}
		}
	}

	for i := range events {
		e := &events[i]
		next, _ := slices.BinarySearch(commands, uint32(e.Position+1))
		followsPlan := next > 0 && planned[next-1] != nil && t.Event(int(commands[next-1])).At == e.At
		e.IsPlanned = followsPlan && (e.Kind == Command || e.Kind == Crash)
		if e.IsPlanned {
			e.loser = planned[next-1].Loser
			e.lost = planned[next-1].Lost.Index
		}
	}
}

// breaksAssumption reports whether a command takes from raft what it relies on. That is the cause of an acknowledged write's
// loss, so it keeps its name although it belongs to a plan.
func breaksAssumption(c grammar.Command) bool {
	switch c := c.(type) {
	case grammar.Crash:
		return c.Power
	case grammar.Disk:
		return c.State == grammar.DiskNoSync
	case grammar.Forge:
		return true
	}
	return false
}

// WithoutFailedPlans returns a copy of some events in which only those are IsPlanned whose truncation has happened. The others are
// ordinary faults.
func WithoutFailedPlans(events []Event) []Event {
	events = slices.Clone(events)
	for i := range events {
		e := &events[i]
		e.IsPlanned = e.IsPlanned && slices.ContainsFunc(events[i:], e.isFulfilledBy)
	}
	return events
}

// isFulfilledBy reports whether a later event is the truncation of an event's plan. A plan that waits for it does not name it.
func (e *Event) isFulfilledBy(later Event) bool {
	hasEntry := later.Node == e.loser && later.Index <= e.lost && e.lost < later.Index+later.Entries
	return later.Kind == Truncation && (e.loser == "" || hasEntry)
}

// StopsSyncs returns the node of a Command that is "disk NODE nosync", or else "".
func (e Event) StopsSyncs() (node string) {
	if c, ok := e.command.(grammar.Disk); ok && c.State == grammar.DiskNoSync {
		return c.Node
	}
	return ""
}

// appendPowerCuts appends those that have taken writes, from a position on.
func appendPowerCuts(all []Event, v replay.View, from int) []Event {
	for _, cut := range v.PowerCuts() {
		if cut.Event < from {
			continue
		}
		o := facts.OutageOf(v, cut)
		all = append(all, Event{At: o.At, Position: cut.Event, Kind: Crash, Node: o.Node, IsPowerCut: true, Outage: o, CutBy: cut.Command})
	}
	return all
}

// crashBy returns the event in which a power cut has crashed its node, or nil if the node was down already.
func (l *EventLog) crashBy(cut Event) *Event {
	if cut.CutBy == 0 {
		return nil
	}

	for i, e := range slices.Backward(l.Events) {
		if e.At != cut.At {
			break
		}
		if e.IsPowerCut && e.Position > cut.CutBy {
			return &l.Events[i]
		}
	}
	return nil
}
