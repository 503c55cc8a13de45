package outcome

import (
	"math"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

// This file chooses the events that an item quotes. A bad choice makes an item less useful, but never false.

// recent is how long an event that is over at once stays worth quoting. It covers an election.
const recent sm.Time = 2500e6

// quote sets After and During.
func (x *Item) quote(t *periods.Table) {
	shown := x.From
	if len(x.Writes) > 0 && (x.Kind == Failed || x.Kind == Slow) { // the words are about their answers
		shown = x.Writes[0].To
	}
	lacksEvents := t.Unlisted > 0 && (len(t.Events) == 0 || t.Events[len(t.Events)-1].At < shown)
	hasNoStart := x.Kind == Undecided || x.Kind == Unjoined || x.Kind == WrongData // the words of wrong data have its cause
	if hasNoStart || lacksEvents {
		return
	}

	var before []periods.Event
	for _, e := range t.Events {
		if e.At < shown || e.At == shown && e.Position < x.answered() {
			before = append(before, e)
		} else if e.Disturbs() && x.lastsUntil(e) {
			x.During = append(x.During, e)
		}
	}

	for _, isRelevant := range [...]func(periods.Event) bool{x.isUnder, x.followsSoon} {
		x.After = where(before, isRelevant)
		if len(x.After) > 0 {
			break
		}
	}

	// Something can be stuck for most of a run. What happens meanwhile belongs to the other items.
	if len(x.After) > 0 && (x.Kind == Stuck || x.Kind == Lag) {
		x.During = nil
	}
}

// lastsUntil reports whether an event belongs to the time of an item. A step-down or a failed request often ends it.
func (x *Item) lastsUntil(e periods.Event) bool {
	switch e.Kind {
	case periods.StepDown:
		return e.At <= x.To
	case periods.Failure:
		return e.At < x.To+periods.StallMin
	}
	return e.At < x.To
}

// answered returns the position from which the events of an item's first instant come after it. A command can follow an answer at once.
func (x *Item) answered() int {
	switch {
	case len(x.Writes) > 0 && x.Kind != Lost:
		return x.Writes[0].Events
	case x.Kind == Failed:
		return x.Period.FirstFailed.Position
	}
	return math.MaxInt
}

// isUnder reports whether an earlier event still had its effect when an item began.
func (x *Item) isUnder(e periods.Event) bool {
	isAboutData := x.Kind == Lost || x.Kind == Violation || x.Kind == WrongData
	switch {
	case !e.Disturbs():
		return false
	case isAboutData && (e.Effect == periods.Edits || e.Lasts && e.Until >= x.onset):
		return true
	case e.Lasts && !isRestart(e):
		return e.Until > max(x.onset, e.At)
	case e.Effect == periods.Asks && !isAboutData: // most of these are done within a round trip
		return e.At >= x.onset-periods.StallMin
	}
	return e.At >= x.onset-recent
}

// followsSoon reports whether an item began soon after a fault had ended, or after more load had come.
func (x *Item) followsSoon(e periods.Event) bool {
	if e.Effect == periods.Loads {
		return e.At >= x.onset-periods.StallMin && slices.Contains([]Kind{Stuck, Stall, Failed, Slow}, x.Kind)
	}
	return e.Disturbs() && e.Until >= x.onset-recent
}

// unquoted returns items for the crashes, step-downs and errors that no item quotes.
func unquoted(events []periods.Event, items []Item) (all []Item) {
	var quoted told
	for i := range items {
		quoted.add(items[i].After...)
		quoted.add(items[i].During...)
	}
	rest := slices.DeleteFunc(quoted.without(events), func(e periods.Event) bool {
		followsPanic := e.Kind == periods.Crash && slices.ContainsFunc(items, func(x Item) bool { return x.panickedBefore(e) })
		return followsPanic || !e.Disturbs() || e.Kind == periods.Command || e.Kind == periods.Stop
	})

	for _, alike := range grouped(rest) {
		first := alike[0]
		x := Item{Kind: Other, Count: len(alike), Place: Place{first.Position + 1, first.Operation}, During: alike, onset: first.At}
		x.Span = latency.Span{From: first.At, To: alike[len(alike)-1].At}
		if !isPlain(first) {
			x.weight = 1
			x.After = where(events, func(e periods.Event) bool { return e.Position < first.Position && isPlain(e) && x.isUnder(e) })
		}
		all = append(all, x)
	}
	return all
}

// isRestart reports whether a node went down, and started again at once.
func isRestart(e periods.Event) bool { return e.Kind != periods.Command && e.Lasts && e.Until == e.At }

// panickedBefore reports whether an item is a panic on the node of an event, just before it.
func (x *Item) panickedBefore(e periods.Event) bool {
	isOnNode := x.Subject.Node == e.Node || slices.Contains(x.Fault.Others, e.Node)
	return x.Kind == Panic && isOnNode && x.From <= e.At && e.At <= x.To+recent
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
			return e.Kind == other.Kind && e.Text == other.Text && e.Why.Cause == other.Why.Cause && e.Operation.Kind == other.Operation.Kind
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
