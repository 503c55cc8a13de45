package periods

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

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
