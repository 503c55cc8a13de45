package outcome

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/periods"
)

// Lines returns what a summary begins with: at most some items, and then the totals. It has at least one text, and all are safe to print.
// The failure of a test comes first.
func (o *Outcome) Lines(items int) []string {
	if o.Failure == nil {
		return o.wholeLines(items)
	}

	all := o.Failure.Lines(items)
	if o.exceedsFailure() {
		all = append(all, "In the whole run: "+narrate.JoinSentences(o.Terse().wholeLines(items)...))
	}
	return all
}

func (o *Outcome) wholeLines(items int) []string {
	all := o.Texts()
	if len(all) == 0 {
		return []string{narrate.JoinSentences(o.Totals(), o.Usual(), o.Truncations(), o.atTestEnd())}
	}

	all = all[:min(len(all), items)]
	return append(all, narrate.JoinSentences(o.Totals(), o.Truncations(), o.leftOut(len(all))))
}

// Texts words each item.
func (o *Outcome) Texts() []string { return textsOf(o.Items) }

func textsOf(items []Item) (all []string) {
	for i := range items {
		all = append(all, items[i].Text())
	}
	return all
}

// Lead returns the first of the Lines. Even if something else is worse, it also says whose data is wrong, and why one of a handful of
// writes has failed.
func (o *Outcome) Lead() string {
	if len(o.Items) == 0 || o.Failure != nil {
		return o.Lines(1)[0]
	}

	var shown []Item
	failed := slices.IndexFunc(o.Items, func(x Item) bool { return x.Kind == Failed && len(x.Writes) > 0 })
	for i := range o.Items {
		if i == 0 || i == failed || o.Items[i].Kind == WrongData {
			shown = append(shown, o.Items[i])
		}
	}
	return narrate.JoinSentences(textsOf(withoutRepeats(shown))...)
}

// Headline returns the Harm of the worst item, or else the Totals.
func (o *Outcome) Headline() string {
	if worst, ok := o.Worst(); ok {
		return worst.Harm()
	}
	return o.Totals()
}

// Totals counts the writes in a sentence, and says what became of the failed ones. It also says what the outcome does not cover.
func (o *Outcome) Totals() string {
	all := []string{o.counted()}
	if o.isIncomplete {
		all = append(all, "The run has too many incidents, so this summary can lack some, or their causes. Use slow with --from and --to.")
	}
	if !o.isTerse {
		all = append(all, o.Omissions.Texts()...)
	}
	return strings.Join(all, " ")
}

func (o *Outcome) counted() string {
	c := o.Counts
	isAllRead := !o.lacksRefusals && !o.mayLackWrites && !o.mayHideAnswers() && !o.Omissions.MayLackEvents()
	switch {
	case c.All() == 0 && o.isReal && o.Test == nil:
		return "These recordings have no write. Only the leader records writes."
	case c.All() == 0 && o.isTrace: // it can still have proposals
		return "The trace has no SQL statement."
	case c.All() == 0 && o.Omissions.MayLackEvents():
		return "No write can be read."
	case c.All() == 0:
		return "There were no writes."
	case c.OK == c.All() && isAllRead && !o.Has(Lost, Violation, WrongData, NotLinearizable, Panic, Stuck, Undecided, Answers, ApplyError, Twice):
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
	add(c.OK-c.Rejected, "ok"+lostLater)
	add(c.Rejected, "with an error from the FSM")
	add(c.Failed, "failed"+narrate.Around(" (", c.fates(), ")"))
	add(c.UnseenLost, "lost without a recorded response")
	add(c.Unseen-c.UnseenLost, "not recorded")
	add(c.Never, "never answered")
	add(c.Pending, "pending")

	text := human.Count(c.All(), "write") + ": " + strings.Join(parts, ", ") + "."
	if o.mayLackWrites {
		text = "At least " + text
	}
	if o.lacksRefusals {
		text += " Refused writes are not recorded."
	}
	if o.mayHideAnswers() && c.OK > 0 && c.Rejected == 0 { // else nobody takes the count for an all-clear
		text += " The FSM's answers were not fully read."
	}
	return text
}

// fates counts the failed writes by what became of them.
func (c AnswerCounts) fates() string {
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
	all := []string{o.busiest}
	if done := where(o.Writes, func(w NamedWrite) bool { return w.OK }); len(done) > 0 {
		all = append(all, names(done)+" took "+durations(done)+".")
	}
	if open := where(o.Writes, func(w NamedWrite) bool { return !w.OK && w.Error == "" }); len(open) > 0 {
		all = append(all, "There is no response to "+names(open)+".")
	}
	return narrate.JoinSentences(all...)
}

// Topic returns a noun for the items of a kind.
func (k ItemKind) Topic() string { return topics[k] }

var topics = map[ItemKind]string{
	Lost: "lost writes", Violation: "broken invariants", WrongData: "wrong data", Stuck: "stuck operations", Undecided: "missing events",
	Stall: "stalls", Failed: "failed writes", Slow: "slow writes", Twice: "writes applied twice", FailedReads: "failed reads",
	StaleReads: "stale reads", Lag: "lagging followers", Other: "crashes, step-downs or errors",
	Unjoined: "nodes that never joined", Answers: "different answers", NotLinearizable: "responses that are not linearizable",
	Panic: "panics", ApplyError: "errors of the FSM", StoreError: "errors of stores or snapshots",
}

// leftOut names the harm after the first items.
func (o *Outcome) leftOut(shown int) string {
	var nouns []string
	for _, x := range o.Items[shown:] {
		noun := x.Kind.Topic()
		isMore := slices.ContainsFunc(o.Items[:shown], func(other Item) bool { return other.Kind == x.Kind })
		if isMore {
			noun = "more " + noun
		}

		isElsewhere := x.Kind == Failed || x.Kind == Lag || x.Kind == Other // the totals and the table have these
		if (isMore || !isElsewhere) && !slices.Contains(nouns, noun) {
			nouns = append(nouns, noun)
		}
	}
	if len(nouns) == 0 {
		return ""
	}
	return "Not shown: " + human.JoinAnd(nouns) + "."
}

// ForScreen returns a copy whose texts say what a command did, and do not quote it: "after n2 was cut off". Reports keep the
// commands, so that you can type them again.
func (o *Outcome) ForScreen() *Outcome {
	shown := *o
	shown.Items = slices.Clone(o.Items)
	for i := range shown.Items {
		shown.Items[i].isForScreen = true
	}
	return &shown
}

// needsClauses reports whether a list of plain events is worded in clauses. A command has no noun, and a list must not mix the two.
func (x Item) needsClauses(events []periods.Event) bool {
	return x.isForScreen && slices.ContainsFunc(events, isQuoted)
}

// isQuoted reports whether nounOf quotes the event.
func isQuoted(e periods.Event) bool { return e.Kind == periods.Command && !e.IsPlanned }

// clauseOf is nounOf as a clause.
func clauseOf(alike []periods.Event) string {
	switch e := alike[0]; {
	case e.IsPlanned:
		return "a truncation was injected"
	case e.IsPowerCut:
		return nodesOf(alike) + " lost power"
	case len(alike) > 1 && e.StopsSyncs() != "":
		return unsyncedNodes(alike) + " stopped syncing"
	case e.Kind == periods.Crash:
		return nodesOf(alike) + " crashed"
	case e.Kind == periods.Stop:
		return nodesOf(alike) + " shut down"
	default:
		return human.Clean(e.Words.Did)
	}
}
