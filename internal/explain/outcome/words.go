package outcome

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
)

// Lines returns what a summary begins with: at most some items, and then the totals. It has at least one text, and all are safe to print.
func (o *Outcome) Lines(items int) []string {
	all := o.Texts()
	if len(all) == 0 {
		return []string{narrate.JoinSentences(o.Totals(), o.Usual())}
	}

	all = all[:min(len(all), items)]
	return append(all, narrate.JoinSentences(o.Totals(), leftOut(o.Items[len(all):])))
}

// Texts words each item. A later one does not repeat the events that those before it have quoted.
func (o *Outcome) Texts() (all []string) {
	var earlier told
	for i := range o.Items {
		all = append(all, o.Items[i].text(&earlier))
	}
	return all
}

// Headline returns the Harm of the worst item, or else the Totals.
func (o *Outcome) Headline() string {
	if worst, ok := o.Worst(); ok {
		return worst.Harm()
	}
	return o.Totals()
}

// Totals counts the writes in a sentence, and says what became of the failed ones.
func (o *Outcome) Totals() string {
	c := o.Counts
	switch {
	case c.All() == 0 && o.isReal:
		return "These recordings have no write. Only the leader records writes."
	case c.All() == 0:
		return "The run has no writes."
	case c.OK == c.All() && !o.Has(Lost, Violation, WrongData, Stuck, Undecided, Twice):
		return human.Count(c.OK, "write") + human.Pick(c.OK, ": ok.", ": all ok.")
	}

	var parts []string
	add := func(n int, what string) {
		if n > 0 {
			parts = append(parts, human.Thousands(n)+" "+what)
		}
	}
	lostLater := ""
	if lost, ok := o.Worst(Lost); ok {
		lostLater = " (" + human.Thousands(lost.Count) + " lost later)"
	}
	add(c.OK, "ok"+lostLater)
	add(c.Failed, "failed"+narrate.Around(" (", c.fates(), ")"))
	add(c.Unseen, "not recorded")
	add(c.Never, "never answered")
	add(c.Pending, "pending")
	return human.Count(c.All(), "write") + ": " + strings.Join(parts, ", ") + "."
}

// fates counts the failed writes by what became of them.
func (c Counts) fates() string {
	var parts []string
	for fate, n := range c.Fates {
		switch n {
		case 0:
		case c.Failed:
			return latency.FateNames[fate]
		default:
			parts = append(parts, human.Thousands(n)+" "+latency.FateNames[fate])
		}
	}
	return strings.Join(parts, ", ")
}

// Usual says how long writes took, for a run without harm. It can be empty.
func (o *Outcome) Usual() string {
	done := slices.DeleteFunc(slices.Clone(o.Writes), func(w Write) bool { return !w.OK })
	if len(done) == 0 {
		return o.busiest
	}
	return names(done) + " took " + durations(done) + "."
}

// topics has a noun for the items of each kind.
var topics = map[Kind]string{
	Lost: "lost writes", Violation: "broken invariants", WrongData: "wrong data", Stuck: "what is stuck", Undecided: "missing events",
	Stall: "stalls", Failed: "failed writes", Slow: "slow writes", Twice: "writes applied twice", FailedReads: "failed reads",
	StaleReads: "stale reads", Lag: "lagging followers", Other: "other events",
}

// leftOut says what a text has no room for.
func leftOut(items []Item) string {
	if len(items) == 0 {
		return ""
	}

	var nouns []string
	for i := range items {
		nouns = append(nouns, topics[items[i].Kind])
	}
	return fmt.Sprintf("There is more on %s.", human.JoinAnd(slices.Compact(nouns)))
}
