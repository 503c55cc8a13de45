package fault

import (
	"errors"
	"slices"
	"time"

	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// Do injects the fault of a rule into the operation, now. The error says why it does not fit.
func (o *Op) Do(r Rule) error {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	//raftscope:covers faultVerb
	switch r.Verb {
	case grammar.Hold:
		byHand := catalog.Hold{Cause: catalog.HoldByHand}
		if slices.Contains(o.reasons, byHand) {
			return errors.New("it is already held")
		}
		o.hold(byHand)
	case grammar.Fail, grammar.CrashAt:
		return o.fail(r.Err, r.How.of(o.what.Entries))
	case grammar.Drop:
		if o.what.Class != Message {
			return errors.New("only messages can be dropped. To make a disk operation fail, use fail")
		}
		o.decide(Dropped, nil, FailMode{}, catalog.Fault{Verb: catalog.FaultDropped})
	case grammar.Delay:
		o.delay(o.between(r.By))
	case grammar.Duplicate:
		after := o.between(r.By)
		if o.resend == nil {
			return errors.New("only requests can be duplicated")
		}
		o.show(catalog.Fault{Verb: catalog.FaultDuplicated})
		o.resend(after)
	case grammar.Reorder:
		return o.reorder()
	case grammar.Corrupt:
		if o.what.Class != FSM {
			return errors.New("only applies can be corrupted")
		}
		if o.what.Configuration {
			return errNoResult
		}
		o.decide(Corrupted, nil, FailMode{}, catalog.Fault{Verb: catalog.FaultCorrupted})
	}
	return nil
}

// apply applies a rule to an operation that begins. b.mu is held.
func (o *Op) apply(r *activeRule) {
	seed, hold := o.board.opt.Seed, catalog.Hold{Cause: catalog.HoldByRule, Rule: r.n}
	shown := catalog.Fault{By: hold.String()}
	//raftscope:covers faultVerb
	switch r.Verb {
	case grammar.Hold:
		o.addReason(hold)
		shown.Verb = catalog.FaultHeld
	case grammar.Fail:
		o.outcome, o.err, o.how = Failed, r.Err, r.How.of(o.what.Entries)
		shown = o.how.fault(shown.By, r.Err)
	case grammar.CrashAt:
		o.outcome, o.how = Failed, FailMode{After: r.How.After, Crash: true}
		shown = o.how.fault(shown.By, nil)
	case grammar.Corrupt:
		o.outcome = Corrupted
		shown.Verb = catalog.FaultCorrupted
	case grammar.Drop:
		o.outcome = Dropped
		shown.Verb = catalog.FaultDropped
	case grammar.Delay:
		by := r.by(o.what, seed)
		o.extra += by
		shown.Verb, shown.How = catalog.FaultDelayed, by.Round(time.Microsecond).String()
	case grammar.Duplicate:
		o.copies = append(o.copies, r.by(o.what, seed))
		shown.Verb = catalog.FaultDuplicated
	case grammar.Reorder:
		o.addReason(catalog.Hold{Cause: catalog.HoldOvertaking, Rule: r.n})
		shown.Verb = catalog.FaultReordered
	}
	o.show(shown)
}
