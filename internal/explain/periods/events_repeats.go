package periods

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
)

// seriesMin is the number of events from which a view only has the first.
const seriesMin = 3

// repeatKey is what repeated events have in common.
type repeatKey struct {
	after               int // counts the earlier events that never fold
	kind                EventKind
	node, text, request string
	stall               facts.HeldStall
}

// Folded returns events as a view lists them: the first of a series has the others as its Repeats. Only violations, installs and
// failed requests fold. Any other event ends all series, so a reader sees whether they outlast a repair or an election.
func Folded(events []Event) []Event {
	all := make([]repeatKey, len(events))
	lengths := map[repeatKey]int{}
	after := 0
	for i := range events {
		e := &events[i]
		if e.Kind != Violation && e.Kind != Install && e.Kind != Failure {
			after++
			continue
		}
		all[i] = repeatKey{after, e.Kind, e.Node, e.Text, e.Operation.Kind, e.HeldStall}
		lengths[all[i]]++
	}
	if len(lengths) == 0 {
		return events
	}

	var kept []Event
	firsts := map[repeatKey]int{}
	for i, e := range events {
		first, hasBegun := firsts[all[i]]
		if hasBegun && lengths[all[i]] >= seriesMin {
			kept[first].Repeats++
			kept[first].LastAt = e.At
			continue
		}
		firsts[all[i]] = len(kept)
		kept = append(kept, e)
	}
	return kept
}

// repeatsText returns what follows the words of an event that has Repeats.
func (e Event) repeatsText() string {
	if e.Repeats == 0 {
		return ""
	}
	noun := "more time"
	if e.Kind == Install { // they can differ in their index
		noun = "more install"
	}
	return " (" + human.Count(e.Repeats, noun) + " until " + Seconds(e.LastAt) + " s)"
}
