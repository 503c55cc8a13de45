package outcome

import (
	"slices"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
)

// linkedTo returns the events that are linked to an item, in order.
func (r *Run) linkedTo(x *Item) []periods.Event {
	known := &r.Calls.examples
	found := []blame.Causes{x.Causes}
	for _, e := range known.all {
		if r.isExampleOf(x, e) {
			found = append(found, e.causes)
		}
	}
	for _, e := range r.Table.Events {
		if x.includes(e) {
			found = append(found, blame.Causes{e.Position})
		}
	}

	// The error of a request says what became of its command.
	linked := known.withRoots(blame.Join(found...))
	for _, e := range r.Table.Events {
		if e.Kind == periods.Failure && slices.ContainsFunc(known.requests[e.Position], linked.Has) {
			found = append(found, blame.Causes{e.Position})
		}
	}
	return r.eventsOf(blame.Join(found...))
}

// eventsOf returns the events of the table for some causes and their roots.
func (r *Run) eventsOf(causes blame.Causes) (all []periods.Event) {
	causes = r.Calls.examples.withRoots(causes)
	for _, e := range r.Table.Events {
		isCause := causes.Has(e.Position) || e.CutBy > 0 && causes.Has(e.CutBy)
		if isCause && (e.Disturbs() || e.Effect == periods.Loads || beginsShutdown(e)) {
			all = append(all, e)
		}
	}
	return all
}

// beginsShutdown reports whether an event is a command whose shutdown ends later.
func beginsShutdown(e periods.Event) bool { return e.Kind == periods.Command && e.Until > e.At }

// isExampleOf reports whether an example has suffered the harm of an item.
func (r *Run) isExampleOf(x *Item, e example) bool {
	took := e.To - e.From
	isSlow := e.kind == Slow && r.Table.IsSlow(took)
	if len(x.Writes) > 0 && (x.Kind == Failed || x.Kind == Slow) {
		return (isSlow || e.kind == Failed) && slices.ContainsFunc(x.Writes, func(w Write) bool { return w.first == e.call })
	}

	endsIn := x.From <= e.To && e.To <= x.To
	waitsIn := x.Overlap(e.Span) > min(took, x.To-x.From)/2
	switch x.Kind {
	case Stall:
		if e.kind == Failed {
			return endsIn || waitsIn
		}
		return isSlow && waitsIn && took >= periods.StallMin/2
	case Slow:
		if e.kind == Failed {
			fillsIt := x.Overlap(e.Span) > (x.To-x.From)/2
			waitsOn := e.isRetried && endsIn && e.To < x.To
			return fillsIt || waitsOn
		}
		return isSlow && waitsIn
	case Failed:
		return e.kind == Failed && !e.isRetried && endsIn
	case Lag:
		return e.kind == Lag && e.node == x.Period.Behind[0].Node && endsIn
	}
	return e.kind == x.Kind
}

// includes reports whether an event is a part of an item's harm.
func (x *Item) includes(e periods.Event) bool {
	switch x.Kind {
	case Lost, Violation:
		return e.Kind == periods.Violation && e.At == x.From
	case Stall:
		endsLeadership := e.Led && e.Kind != periods.Unrecorded
		return endsLeadership && x.From <= e.At && e.At <= x.To
	}
	return false
}

// quote sets After and During. An event that is later than the harm has not caused it, whatever links the two.
func (x *Item) quote(linked []periods.Event) {
	begins := x.From
	ends := x.To
	switch {
	case x.Kind == Lag:
		begins = x.Moment()
		ends = begins
	case x.Kind == Stuck, len(x.Writes) > 0: // the words are about the end
		begins = x.To
	}

	// The end of a quick shutdown stands for its command, unless a write has failed in between.
	isToldByItsEnd := func(e periods.Event) bool { return beginsShutdown(e) && !e.Disturbs() && e.Until <= ends }
	linked = slices.DeleteFunc(slices.Clone(linked), isToldByItsEnd)

	x.After = where(linked, func(e periods.Event) bool { return e.At <= begins })
	x.During = where(linked, func(e periods.Event) bool { return begins < e.At && e.At <= ends })
}

// unquoted returns items for the crashes, step-downs and errors that no item quotes.
func (r *Run) unquoted(items []Item) (all []Item) {
	events := r.Table.Events
	var quoted told
	for i := range items {
		quoted.add(items[i].After...)
		quoted.add(items[i].During...)
	}
	rest := slices.DeleteFunc(quoted.without(events), func(e periods.Event) bool {
		followsPanic := e.Kind == periods.Crash && slices.ContainsFunc(items, func(x Item) bool { return x.panickedBefore(e, events) })
		return followsPanic || !e.Disturbs() || e.Kind == periods.Command || e.Kind == periods.Stop
	})

	for _, alike := range grouped(rest) {
		first := alike[0]
		x := Item{Kind: Other, Count: len(alike), Place: Place{first.Position + 1, first.Operation}, During: alike}
		x.Span = latency.Span{From: first.At, To: alike[len(alike)-1].At}
		if !isPlain(first) {
			x.weight = 1
		}
		x.After = where(r.eventsOf(r.Calls.examples.events[first.Position]), isPlain)
		all = append(all, x)
	}
	return all
}

// looksLikeCause reports whether an item only has injected crashes or step-downs. Next to a harm, it would read as its cause.
func (x Item) looksLikeCause() bool {
	if x.Kind != Other {
		return false
	}
	e := x.During[0]
	isInjectedCrash := e.Kind == periods.Crash && isPlain(e) && !e.IsOfServer
	return isInjectedCrash || e.Kind == periods.StepDown
}

// panickedBefore reports whether an item is a panic in the life that a crash ends.
func (x *Item) panickedBefore(crash periods.Event, events []periods.Event) bool {
	isOnNode := x.Subject.Node == crash.Node || slices.Contains(x.Fault.Others, crash.Node)
	isRestart := func(e periods.Event) bool {
		return e.Kind == periods.Start && e.Node == crash.Node && e.At > x.To && e.Position < crash.Position
	}
	return x.Kind == Panic && isOnNode && x.From <= crash.At && !slices.ContainsFunc(events, isRestart)
}

// isPlain reports whether an event has no reason that a text should give.
func isPlain(e periods.Event) bool {
	return e.Kind == periods.Command || e.Kind == periods.Stop || e.Kind == periods.Crash && e.Text == ""
}

// grouped puts events that are alike together, in the order of their first ones.
func grouped(events []periods.Event) (all [][]periods.Event) {
	for _, e := range events {
		i := slices.IndexFunc(all, func(group []periods.Event) bool {
			other := group[0]
			if e.IsPlanned || other.IsPlanned {
				return e.IsPlanned == other.IsPlanned
			}
			if e.StopsSyncs() != "" && other.StopsSyncs() != "" {
				return true
			}
			isSameKind := e.Kind == other.Kind && e.IsPowerCut == other.IsPowerCut
			return isSameKind && e.Text == other.Text && e.Why.Cause == other.Why.Cause && e.Operation.Kind == other.Operation.Kind
		})
		if i < 0 {
			all = append(all, []periods.Event{e})
		} else {
			all[i] = append(all[i], e)
		}
	}
	return all
}

// told is a set of events. The zero value is ready.
type told struct{ positions map[int]bool }

func (t *told) add(events ...periods.Event) {
	if t.positions == nil {
		t.positions = map[int]bool{}
	}
	for _, e := range events {
		t.positions[e.Position] = true
	}
}

// without returns the events that are not in the set.
func (t *told) without(events []periods.Event) []periods.Event {
	return slices.DeleteFunc(slices.Clone(events), func(e periods.Event) bool { return t.positions[e.Position] })
}
