package outcome

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/testfail"
	"raftscope/replay"
)

// TestFailure is the first failure of a test, with what led up to it.
type TestFailure struct {
	testfail.Failure
	ViewTarget

	// Then is the outcome from Since to the failure. It also has the lasting items of the whole run.
	Then Outcome
	// Earlier has the other kinds of harm before Since. A test that passed has probably expected them.
	Earlier []ItemKind
}

// lasting are the kinds that can show long before or after the failure that they cause.
var lasting = []ItemKind{Lost, Violation, WrongData, NotLinearizable, Panic, Answers}

// SetFailure adds a failure to the outcome of a whole run. then is the outcome from its Since to its moment.
func (o *Outcome) SetFailure(failure testfail.Failure, then Outcome) {
	if then.Test == nil { // no node says that it is of a test
		return
	}

	f := &TestFailure{Failure: failure, ViewTarget: then.Test.ViewTarget, Then: then}
	f.Events = max(f.Events, then.Test.lateFailure)
	if worst, ok := f.Suspect(); ok && worst.Operation.ID != 0 {
		f.Operation = worst.Operation
	}

	if first, ok := o.Worst(Answers); ok && first.From < f.Since { // later differences mostly follow from it
		then.Items = where(then.Items, func(x Item) bool { return x.Kind != Answers })
	}
	for _, x := range o.Items {
		switch {
		case then.Has(x.Kind):
		case slices.Contains(lasting, x.Kind):
			if x.From > f.At {
				x.Remarks = append(slices.Clip(x.Remarks), "That only showed after the failure.")
			}
			then.insert(x)
		case x.From < f.Since && x.Kind.IsHarm() && !slices.Contains(f.Earlier, x.Kind):
			f.Earlier = append(f.Earlier, x.Kind)
		}
	}
	f.Then = then
	o.Failure = f
}

// Suspect returns the worst item that may have led to the failure. A panic has none, because any item can be from its deferred calls.
func (f *TestFailure) Suspect() (_ Item, ok bool) {
	if f.Kind == testfail.Panicked {
		return Item{}, false
	}
	return f.Then.Worst()
}

// insert adds an item before the first one of a milder kind.
func (o *Outcome) insert(x Item) {
	at := slices.IndexFunc(o.Items, func(other Item) bool { return other.Kind.rank() > x.Kind.rank() })
	if at < 0 {
		at = len(o.Items)
	}
	o.Items = slices.Insert(o.Items, at, x)
}

// exceedsFailure reports whether the whole run has writes or harm that its Failure leaves out.
func (o *Outcome) exceedsFailure() bool {
	then := &o.Failure.Then
	return o.Counts != then.Counts || slices.ContainsFunc(o.Items, func(x Item) bool { return x.Kind.IsHarm() && !then.Has(x.Kind) })
}

// Lines words the failure, at most some items, and then the totals and the nodes. All are safe to print.
func (f *TestFailure) Lines(items int) []string {
	span := "Until then"
	switch {
	case f.Since > 0:
		span = "Since the last test that passed"
	case f.Kind == testfail.Noticed, f.Kind == testfail.Panicked:
		span = "Until its end"
	}

	var earlier []string
	for _, kind := range f.Earlier {
		earlier = append(earlier, kind.Topic())
	}
	before := narrate.Around("Before that, there were ", human.JoinAnd(earlier), ".")
	nodes := narrate.JoinSentences(f.Then.Test.atFailure(f.Failure), f.Then.aboutUnread())

	if len(f.Then.Items) == 0 {
		return []string{f.String(), narrate.JoinSentences(span+", raft did nothing notable.", f.Then.Totals(), before), nodes}
	}
	all := append([]string{f.String()}, f.Then.Lines(items)...)
	totals := &all[len(all)-1]
	if f.Since > 0 {
		*totals = span + ": " + *totals
	}
	*totals = narrate.JoinSentences(*totals, before, nodes)
	if f.Kind == testfail.Panicked {
		all[1] = narrate.JoinSentences("What follows may have happened after the panic, in the test's deferred calls.", all[1])
	}
	return all
}

// FailureHeadline words the failure of a test and its nodes. ok is false unless the view is at that moment.
func FailureHeadline(v replay.View) (_ narrate.Headline, ok bool) {
	f, ok := testfail.At(v)
	if !ok {
		return narrate.Headline{}, false
	}

	h := narrate.Headline{Text: f.String()}
	if e := testEndOf(v); e != nil {
		h.More = e.atFailure(f)
	}
	return h, true
}

func (e *TestEnd) atFailure(f testfail.Failure) string {
	if e.lateFailure > 0 {
		return e.describe("All nodes had stopped by then. Before that")
	}

	switch f.Kind {
	case testfail.Noticed:
		return e.describe("At the test's end")
	case testfail.Panicked: // the recorder sees it at a deferred Shutdown, or else after the last call
		return e.describe("During or after its deferred calls")
	}
	return e.describe("At the failure")
}
