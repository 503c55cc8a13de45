package outcome

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/periods"
	"raftscope/replay/election"
	"raftscope/sm"
)

// Harm says what an item is, without what led to it. It is safe to print.
func (x Item) Harm() string { return human.Sentence(human.Clean(x.harm())) }

// Text says all about an item in sentences, and begins like Harm.
func (x Item) Text() string {
	after := x.after()
	opening := narrate.JoinSentences(x.Harm(), x.cameAfter(after))
	if isOneClause := x.Finding == "" && x.Kind != Other && !x.isMostlyMisdirected(); isOneClause && after != "" {
		preposition := ", after "
		if x.onset > x.From {
			preposition = ", mostly after "
		}
		opening = narrate.JoinSentences(x.harm()+preposition+after+".", x.aboutPinned())
	}
	return human.Clean(narrate.JoinSentences(opening, x.remainingSentences()))
}

// Context returns the sentences that follow Harm, for a view that shows that as a title. It can be empty.
func (x Item) Context() string {
	return human.Clean(narrate.JoinSentences(x.cameAfter(x.after()), x.remainingSentences()))
}

// isNamed reports whether the Finding of an item has an event that came before it.
func (x Item) isNamed(e periods.Event) bool { return x.Named.Has(e.Position) }

// isAtOnset reports whether an event of During is worded like an event of After.
func (x Item) isAtOnset(e periods.Event) bool { return isPlain(e) && e.At <= x.onset }

// after lists the plain events before an item.
func (x Item) after() string {
	plain := append(slices.DeleteFunc(where(x.After, isPlain), x.isNamed), where(x.During, x.isAtOnset)...)
	if x.Fault.Call == "" {
		return x.listOf(plain)
	}

	// "After the shutdown" would suggest that raft has called a node that was down.
	isOver := func(e periods.Event) bool { return e.Kind == periods.Stop && e.Until <= x.From }
	restarts := narrate.Around("the restart of ", nodesOf(where(plain, isOver)), "")
	others := x.listOf(slices.DeleteFunc(plain, isOver))
	return human.JoinAnd(where([]string{others, restarts}, func(nouns string) bool { return nouns != "" }))
}

// cameAfter returns the sentences that follow Harm, if that does not end with some nouns itself.
func (x Item) cameAfter(nouns string) string {
	lead := "That came after "
	switch {
	case x.isMostlyMisdirected():
		return narrate.JoinSentences(x.aboutPinned(), narrate.Around("The others came after ", nouns, "."))
	case x.onset > x.From:
		lead = "Most of that came after "
	case x.Kind == Stall:
		lead = "That began after "
	}
	return narrate.JoinSentences(narrate.Around(lead, nouns, "."), x.aboutPinned())
}

// remainingSentences returns the sentences on the other events, and on the writes.
func (x Item) remainingSentences() string {
	all := []string{x.aboutSubject()}
	for _, alike := range x.inSentences() {
		all = append(all, x.sentenceOf(alike))
	}
	return narrate.JoinSentences(slices.Concat(all, x.details(), []string{heldUp(x.hurdles)}, x.Remarks)...)
}

// inSentences returns the groups of events that get a sentence of their own.
func (x Item) inSentences() [][]periods.Event {
	if x.Kind == Other {
		return nil
	}

	// The plan of one truncation has several steps.
	namesPlan := slices.ContainsFunc(x.After, func(e periods.Event) bool { return e.IsPlanned })
	during := where(x.During, func(e periods.Event) bool { return (!e.IsPlanned || !namesPlan) && !x.isAtOnset(e) })
	before := where(x.After, func(e periods.Event) bool { return !isPlain(e) && !x.isNamed(e) })
	isOld := func(e periods.Event) bool { return e.Kind == periods.StepDown && x.toldEarlier.Has(e.Position) }
	return mostTelling(slices.DeleteFunc(slices.Concat(before, during), isOld))
}

// withoutRepeats returns copies of some items. Only the first one words a step-down, or what holds up the elections at the end.
func withoutRepeats(items []Item) (all []Item) {
	var told blame.Causes
	for _, x := range items {
		isHeldUpAlike := func(worse Item) bool { return worse.Open && heldUp(worse.hurdles) == heldUp(x.hurdles) }
		if x.Open && slices.ContainsFunc(all, isHeldUpAlike) {
			x.hurdles = nil
		}

		x.toldEarlier = told
		for _, e := range slices.Concat(x.inSentences()...) {
			if e.Kind == periods.StepDown {
				told = blame.Join(told, blame.Causes{e.Position})
			}
		}
		all = append(all, x)
	}
	return all
}

func (x Item) harm() string {
	if x.Fault.Call != "" {
		return x.fault()
	}

	switch x.Kind {
	case Lost:
		if len(x.Writes) > 0 {
			return names(x.Writes) + was(x.Count) + " acknowledged and then lost"
		}
		return LostClause(x.Count)
	case Answers:
		return x.Subject.what() + " returned " + narrate.DifferentAnswersWords(x.Responses)
	case Stall:
		return x.stall()
	case Failed:
		return x.failed()
	case Slow:
		return x.slow()
	case Twice:
		if len(x.Writes) > 0 {
			return names(x.Writes) + was(len(x.Writes)) + " retried and applied more than once"
		}
		return human.Count(x.Count, "write") + was(x.Count) + " retried and applied more than once" + x.firstAt()
	case FailedReads:
		return human.Count(x.Count, "read") + " failed" + x.firstAt()
	case StaleReads:
		return human.Count(x.Count, "stale read") + " returned old data " + when(x.TimeSpan)
	case Lag:
		return "Around " + moment(x.Moment()) + ", " + x.Period.LagClause()
	case Other:
		return x.sentenceOf(x.During)
	}
	return x.Finding
}

func (x Item) firstAt() string {
	return human.Pick(x.Count, " at ", ", the first at ") + moment(x.From)
}

func (x Item) stall() string {
	noun := "write"
	if x.isPartial {
		noun = "recorded write"
	}
	if len(x.Stalls) > 1 {
		return x.stalls(noun)
	}

	subject := "No " + noun
	if x.Count > 0 {
		subject = "Only " + human.Count(x.Count, noun)
	}

	length := human.Duration(x.To - x.From)
	if x.Open {
		return subject + " succeeded in the last " + length + ", from " + moment(x.From) + " on"
	}
	if x.Count > 0 {
		return subject + " succeeded in " + length + ", " + when(x.TimeSpan)
	}
	return subject + " succeeded for " + length + ", " + when(x.TimeSpan)
}

// stalls words several of them. It gives no count, because the item lacks those between the batches of a slow disk.
func (x Item) stalls(noun string) string {
	var longest sm.Time
	for _, stall := range x.Stalls {
		longest = max(longest, stall.To-stall.From)
	}
	return human.Capital(noun) + "s stalled repeatedly " + when(x.TimeSpan) + ", once for " + human.Duration(longest)
}

// fateWords continue a sentence about failed writes, after "was" or "were".
var fateWords = map[facts.WriteFate]string{
	facts.AppliedAnyway: "applied anyway", facts.CommittedAnyway: "committed anyway", facts.Lost: "lost", facts.NeverStored: "never stored",
}

func (x Item) failed() string {
	if len(x.Writes) > 0 {
		w := x.Writes[0]
		text := names(x.Writes) + " failed with " + periods.Quote(w.Error)
		if w.Prospect == facts.CannotTakeEffect {
			return text + " and can no longer take effect"
		}
		if w.Prospect == facts.WillTakeEffect {
			return text + human.Pick(x.Count, " and is ", " and are ") + election.Undecided(facts.Safe)
		}
		if w.Fate == facts.Undecided {
			return text + " and may still be applied"
		}
		return text + narrate.Around(" and"+was(x.Count)+" ", fateWords[w.Fate], "")
	}

	text := human.Count(x.Count, "write") + " failed"
	most := slices.MaxFunc(x.Period.Errors, func(a, b periods.ErrorCount) int { return cmp.Compare(a.Final, b.Final) })
	isMostlyByValue := x.Period.ByValue > most.Final
	switch {
	case x.Period.ByValue == x.Count && (isMostlyByValue || most.Error == ""):
		return text + " " + periods.ByValue + " " + when(x.TimeSpan)
	case isMostlyByValue:
		return fmt.Sprintf("%s %s (%s %s)", text, when(x.TimeSpan), human.Thousands(x.Period.ByValue), periods.ByValue)
	case most.Error == "":
		return text + " " + when(x.TimeSpan)
	case most.Final == x.Count:
		return text + " with " + periods.Quote(most.Error) + " " + when(x.TimeSpan)
	}
	return fmt.Sprintf("%s %s (%s with %s)", text, when(x.TimeSpan), human.Thousands(most.Final), periods.Quote(most.Error))
}

func (x Item) slow() string {
	switch p := &x.Period; {
	case len(x.Writes) > 0:
		return names(x.Writes) + " took " + durations(x.Writes)
	case p.OK == 0 || p.IsStall(): // the median of these few says nothing about the others
		return "Writes were delayed " + when(x.TimeSpan)
	case x.isTail:
		return "Some writes were slow " + when(x.TimeSpan)
	default:
		return "Writes were slow " + when(x.TimeSpan) + " (median " + human.Duration(p.Median()) + ")"
	}
}

// details returns the sentences on what clients waited for, and what they were told.
func (x Item) details() []string {
	p := &x.Period
	switch {
	case x.Kind == Lost && len(x.Writes) == 0:
		return []string{human.Pick(x.Count, "It was", "They were") + " acknowledged " + when(p.TimeSpan) + "."}
	case x.Kind == Stall:
		return x.stallDetails()
	case x.Kind == Slow && len(x.Writes) == 0:
		return []string{narrate.Around("Writes waited for ", p.SharesText(), ".")}
	case x.Kind == Slow:
		if cause, ok := x.Writes[0].mainCause(); ok {
			return []string{human.Pick(x.Count, "It", "They") + " mostly waited for " + cause.Awaited() + "."}
		}
	}
	return nil
}

func (x Item) stallDetails() (all []string) {
	if p := &x.Period; p.Leaderless > p.Took()/20 {
		all = append(all, "No node led for "+human.Duration(p.Leaderless)+" of that time.")
	}

	shares, isMost := x.Awaited()
	var awaited []string
	for _, s := range shares {
		awaited = append(awaited, s.Name())
	}

	switch {
	case isMost:
		all = append(all, "Writes mostly waited for "+awaited[0]+".")
	case len(awaited) > 0:
		all = append(all, "Writes waited for "+strings.Join(awaited, ", and for ")+".")
	}
	return all
}

// names lists some writes. Those with the same command are counted.
func names(writes []NamedWrite) string {
	var all []string
	counts := map[string]int{}
	for _, w := range writes {
		if counts[w.Name] == 0 {
			all = append(all, w.Name)
		}
		counts[w.Name]++
	}

	for i, name := range all {
		if counts[name] > 1 {
			all[i] = human.Count(counts[name], "call") + " of " + name
		}
	}
	return human.JoinAnd(all)
}

// durations returns how long some writes took: "9.1 ms", or "9.1 ms to 1.20 s".
func durations(writes []NamedWrite) string {
	var all []sm.Time
	for _, w := range writes {
		all = append(all, w.To-w.From)
	}
	return strings.Join(slices.Compact([]string{human.Duration(slices.Min(all)), human.Duration(slices.Max(all))}), " to ")
}

func was(n int) string { return human.Pick(n, " was", " were") }

func moment(at sm.Time) string { return human.Rounded(at, 3) }

// when returns "at 2.415 s", or "from 2.415 to 3.415 s".
func when(s latency.TimeSpan) string {
	if moment(s.From) == moment(s.To) {
		return "at " + moment(s.From)
	}
	return "from " + periods.Seconds(s.From) + " to " + moment(s.To)
}
