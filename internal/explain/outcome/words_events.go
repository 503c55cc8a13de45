package outcome

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/periods"
	"raftscope/replay/rules"
)

// listOf lists plain events in their order: `"cut n1" and the crash of n2 and n3`. Of many, it has the newest.
func (x Item) listOf(events []periods.Event) string {
	const nounsMax = 4
	groups := groupAlike(events)
	older := 0
	for len(groups) > nounsMax {
		// Raft survives all other faults, so these two must stay.
		oldest := slices.IndexFunc(groups, func(alike []periods.Event) bool { return !alike[0].IsPowerCut && alike[0].StopsSyncs() == "" })
		older += len(where(groups[oldest], periods.Event.IsFault))
		groups = slices.Delete(groups, oldest, oldest+1)
	}

	wordsOf := nounOf
	olderWords := human.Count(older, "earlier fault")
	if x.needsClauses(slices.Concat(groups...)) {
		wordsOf = clauseOf
		olderWords += was(older) + " injected"
	}

	var all []string
	for _, alike := range groups {
		all = append(all, wordsOf(alike))
	}
	if older > 0 { // in front, it would seem to introduce the next one
		all = append(all, olderWords)
	}
	return human.JoinAnd(all)
}

func nounOf(alike []periods.Event) string {
	if alike[0].IsPlanned {
		return "an injected truncation"
	}
	if alike[0].IsPowerCut {
		return "the power cut of " + nodesOf(alike)
	}
	if len(alike) > 1 && alike[0].StopsSyncs() != "" {
		return `"nosync" on ` + unsyncedNodes(alike)
	}

	const commandMax = 60
	switch e := alike[0]; e.Kind {
	case periods.Crash:
		return "the crash of " + nodesOf(alike)
	case periods.Stop:
		return "the shutdown of " + nodesOf(alike)
	default:
		quote := `"` + human.Clip(e.Text, commandMax) + `"`
		if e.IsToNonvoter {
			return quote + " (to a nonvoter)"
		}
		return quote
	}
}

// nodesOf lists the nodes of some events. A leader comes last, so that its title cannot seem to cover the others.
func nodesOf(events []periods.Event) string {
	var followers, leaders []string
	for _, e := range events {
		if slices.ContainsFunc(events, func(other periods.Event) bool { return other.Node == e.Node && other.Led }) {
			leaders = append(leaders, "the leader "+e.Node)
		} else {
			followers = append(followers, e.Node)
		}
	}

	slices.Sort(followers)
	slices.Sort(leaders)
	return human.JoinAnd(slices.Compact(append(followers, leaders...)))
}

// mostTelling returns the groups of events that say most, in their order.
func mostTelling(events []periods.Event) [][]periods.Event {
	const sentencesMax = 2
	rank := func(alike []periods.Event) int {
		return slices.Index([]periods.EventKind{periods.Crash, periods.Deadlock, periods.StepDown, periods.Failure, periods.Stop, periods.Command}, alike[0].Kind)
	}
	groups := groupAlike(events)
	slices.SortStableFunc(groups, func(a, b []periods.Event) int { return rank(a) - rank(b) })
	groups = groups[:min(len(groups), sentencesMax)]
	slices.SortFunc(groups, func(a, b []periods.Event) int { return cmp.Compare(a[0].Position, b[0].Position) })
	return groups
}

// sentenceOf words the first of some events that are alike, and counts the others.
func (x Item) sentenceOf(alike []periods.Event) string {
	e := alike[0]
	if e.IsPlanned {
		return "At " + moment(e.At) + ", a truncation was injected."
	}

	first := alike[:1]
	if isPlain(e) {
		first = slices.DeleteFunc(slices.Clone(alike), func(other periods.Event) bool { return other.At != e.At })
	}

	var clause string
	switch e.Kind {
	case periods.Crash:
		clause = nodesOf(first) + " crashed" + narrate.Around(": ", e.Detail(), "")
		if e.IsPowerCut {
			clause = lostPower(first)
		}
	case periods.Stop:
		clause = nodesOf(first) + " shut down"
	case periods.StepDown:
		clause = e.Node + " stepped down" + narrate.Around(": ", e.Detail(), "")
	case periods.Deadlock:
		clause = e.Node + "'s replication to " + e.Text + " deadlocked"
	case periods.Failure:
		clause = e.Request() + " failed" + e.WithError()
	default:
		clause = nounOf(alike) + " followed"
		if x.isForScreen {
			clause = clauseOf(alike)
		}
	}

	preposition := "At "
	if e.Kind == periods.Crash && e.IsAbrupt {
		preposition = "After "
	}
	return narrate.JoinSentences(human.Sentence(preposition+moment(e.At)+", "+clause), repeats(alike[len(first):]))
}

// repeats counts some events that are like an earlier one. It is empty if there are none.
func repeats(alike []periods.Event) string {
	if len(alike) == 0 {
		return ""
	}

	noun := eventNouns[alike[0].Kind]
	if alike[0].IsPowerCut {
		noun = "power cut"
	}
	return human.Count(len(alike), "more "+noun) + " followed."
}

// Truncations words the last one in a trace of dqlite, or returns "". A trace rarely shows whose writes they took, so no item has them.
func (o *Outcome) Truncations() string {
	all := where(o.Events, func(e periods.Event) bool { return e.IsTraced && e.Kind == periods.Truncation })
	if len(all) == 0 {
		return ""
	}

	last := all[len(all)-1]
	return "At " + moment(last.At) + ", a truncation removed " + last.Removed() + " from " + human.Clean(last.Node) + "'s log."
}

// lostPower returns a clause for the power cuts of one instant.
func lostPower(cuts []periods.Event) string {
	var all rules.Outages
	for _, e := range cuts {
		all = append(all, e.Outage)
	}
	return nodesOf(cuts) + " lost power" + narrate.Around(", and forgot ", all.Forgotten(), "")
}

// unsyncedNodes lists the nodes of some commands that stop syncs.
func unsyncedNodes(commands []periods.Event) string {
	var all []string
	for _, e := range commands {
		all = append(all, e.StopsSyncs())
	}
	slices.Sort(all)
	return human.JoinAnd(slices.Compact(all))
}

// eventNouns has one for each kind.
var eventNouns = map[periods.EventKind]string{
	periods.Crash: "crash", periods.Stop: "shutdown", periods.StepDown: "step-down", periods.Deadlock: "deadlock",
	periods.Failure: "failure", periods.Command: "command",
}
