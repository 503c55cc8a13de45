package fault

import (
	"time"

	"raftscope/internal/grammar"
	"raftscope/sm/catalog"
)

// Do injects the fault of a rule into the operation, now.
func (o *Op) Do(r Rule) error {
	switch r.Verb {
	case grammar.Hold:
		return o.Hold()
	case grammar.Fail, grammar.CrashAt:
		return o.FailHow(r.Err, r.How)
	case grammar.Drop:
		return o.Drop()
	case grammar.Delay:
		return o.Delay(r.By)
	case grammar.Duplicate:
		return o.Duplicate(r.By)
	case grammar.Reorder:
		return o.Reorder()
	case grammar.Corrupt:
		return o.Corrupt()
	}
	return nil
}

// apply applies a rule to an operation that begins. b.mu is held.
func (o *Op) apply(r *rule) {
	seed := o.board.opt.Seed
	switch r.Verb {
	case grammar.Hold:
		o.addReason(catalog.Hold{Cause: catalog.HoldByRule, Rule: r.n})
		o.show(catalog.Fault{Verb: catalog.FaultHeld, By: r.name()})
	case grammar.Fail:
		o.outcome, o.err, o.how = Failed, r.Err, r.How.of(o.what.Entries)
		o.show(o.how.fault(r.name(), r.Err))
	case grammar.CrashAt:
		o.outcome, o.how = Failed, How{After: r.How.After, Crash: true}
		o.show(o.how.fault(r.name(), nil))
	case grammar.Corrupt:
		o.outcome = Corrupted
		o.show(catalog.Fault{Verb: catalog.FaultCorrupted, By: r.name()})
	case grammar.Drop:
		o.outcome = Dropped
		o.show(catalog.Fault{Verb: catalog.FaultDropped, By: r.name()})
	case grammar.Delay:
		by := r.by(o.what, seed)
		o.extra += by
		o.show(catalog.Fault{Verb: catalog.FaultDelayed, By: r.name(), How: by.Round(time.Microsecond).String()})
	case grammar.Duplicate:
		o.copies = append(o.copies, r.by(o.what, seed))
		o.show(catalog.Fault{Verb: catalog.FaultDuplicated, By: r.name()})
	case grammar.Reorder:
		o.addReason(catalog.Hold{Cause: catalog.HoldOvertaking, Rule: r.n})
		o.show(catalog.Fault{Verb: catalog.FaultReordered, By: r.name()})
	}
}
