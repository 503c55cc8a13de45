package outcome

import (
	"slices"

	"raftscope/internal/explain/testfail"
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
