package fault

import (
	"math/rand/v2"
	"slices"
	"time"

	"raftscope/engine/internal/vtime"
	"raftscope/sm/catalog"
)

// Hold holds the operation until it is released.
func (o *Op) Hold() error {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	byHand := catalog.Hold{Cause: catalog.HoldByHand}
	if slices.Contains(o.reasons, byHand) {
		return unfit("it is already held")
	}
	o.hold(byHand)
	return nil
}

// hold adds a reason to hold the operation and shows it. b.mu is held.
func (o *Op) hold(reason catalog.Hold) {
	held := o.isHeld()
	o.addReason(reason)
	if held {
		o.showReasons()
		return
	}
	if o.waiting {
		o.left = max(time.Until(o.due), 0)
	}
	o.set(catalog.AttrHeld, 1)
	o.showReasons()
	o.notify()
}

// addReason adds a reason to hold the operation. b.mu is held.
func (o *Op) addReason(reason catalog.Hold) {
	o.reasons = append(o.reasons, reason)
	o.wasHeld = true
	if isOvertaking(reason) {
		o.board.late++
	}
}

// removeReasons removes the matching reasons. b.mu is held.
func (o *Op) removeReasons(match func(catalog.Hold) bool) {
	o.reasons = slices.DeleteFunc(o.reasons, func(reason catalog.Hold) bool {
		if !match(reason) {
			return false
		}
		if isOvertaking(reason) {
			o.board.late--
		}
		return true
	})
}

// Release ends all holds. The operation continues with the time that it had left.
func (o *Op) Release() error {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	if !o.isHeld() {
		return ErrNotHeld
	}
	o.release(func(catalog.Hold) bool { return true })
	return nil
}

// Reorder holds the request until a later one overtakes it.
func (o *Op) Reorder() error {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	if o.what.Class != Message || o.resend == nil {
		return unfit("only requests can be reordered")
	}
	if slices.ContainsFunc(o.reasons, isOvertaking) {
		return unfit("it is already waiting for a later request to overtake it")
	}
	o.limit = time.Now().Add(o.board.opt.Patience)
	o.show(catalog.Fault{Verb: catalog.FaultReordered})
	o.hold(catalog.Hold{Cause: catalog.HoldOvertaking})
	return nil
}

// release removes the matching reasons. An operation without reasons continues. b.mu is held.
func (o *Op) release(match func(catalog.Hold) bool) {
	before := len(o.reasons)
	o.removeReasons(match)
	switch {
	case before == len(o.reasons):
		return
	case o.isHeld():
		o.showReasons()
		return
	}
	o.set(catalog.AttrHeld, 0)
	if o.waiting {
		o.resume(o.left)
	}
	o.notify()
}

// endHold ends the hold of an operation that will not continue. b.mu is held.
func (o *Op) endHold() {
	if o.isHeld() {
		o.removeReasons(func(catalog.Hold) bool { return true })
		o.set(catalog.AttrHeld, 0)
	}
}

// showReasons shows what holds the operation. b.mu is held.
func (o *Op) showReasons() {
	if o.machine != nil {
		o.machine.AttrText(catalog.AttrHeldBy, o.reasons.String())
	}
}

// resume gives the operation a new time to end. b.mu is held.
func (o *Op) resume(left time.Duration) {
	d := o.stream.Draw(vtime.Range{Lo: left, Hi: left}) // drawn so that no two operations end at the same instant
	o.due = time.Now().Add(d)
	o.set(catalog.AttrDue, int64(o.board.opt.Clock(o.due)))
}

// between draws from a range. b.mu is held.
func (o *Op) between(r vtime.Range) time.Duration {
	if r.Hi <= r.Lo {
		return r.Lo
	}
	if o.rng == nil {
		o.rng = rand.New(rand.NewPCG(o.board.opt.Seed, o.n))
	}
	return (r.Lo + time.Duration(o.rng.Int64N(int64(r.Hi-r.Lo)+1))).Round(time.Microsecond)
}

// Delay makes the operation take longer, by a duration drawn from r.
func (o *Op) Delay(r vtime.Range) error {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	by := o.between(r)
	o.show(catalog.Fault{Verb: catalog.FaultDelayed, How: by.String()})
	switch {
	case !o.waiting:
		o.later += by
	case o.isHeld():
		o.left += by
	default:
		o.resume(max(time.Until(o.due), 0) + by)
		o.notify()
	}
	return nil
}

// Fail ends the operation with an error, now.
func (o *Op) Fail(err error) error {
	if o.what.Configuration {
		return errNoResult
	}
	o.decide(Failed, err, How{}, catalog.Fault{Verb: catalog.FaultFailed, Error: err.Error()})
	return nil
}

const errNoResult = unfit("it is a configuration, and only the apply of a command has a result")

// Corrupt ends an apply with a wrong result, now.
func (o *Op) Corrupt() error {
	switch {
	case o.what.Class != FSM:
		return unfit("only applies can be corrupted")
	case o.what.Configuration:
		return errNoResult
	}
	o.decide(Corrupted, nil, How{}, catalog.Fault{Verb: catalog.FaultCorrupted})
	return nil
}

// Drop loses the message, now.
func (o *Op) Drop() error {
	if o.what.Class != Message {
		return unfit("only messages can be dropped. To make a disk operation fail, use fail")
	}
	o.decide(Dropped, nil, How{}, catalog.Fault{Verb: catalog.FaultDropped})
	return nil
}

func (o *Op) decide(outcome Outcome, err error, how How, f catalog.Fault) {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	o.outcome, o.err, o.how, o.now = outcome, err, how, true
	o.show(f)
	o.endHold()
	o.notify()
}

// Duplicate sends a copy of the request. It arrives after the original, by a duration drawn from r.
func (o *Op) Duplicate(r vtime.Range) error {
	o.board.mu.Lock()
	resend, after := o.resend, o.between(r)
	if resend == nil {
		o.board.mu.Unlock()
		return unfit("only requests can be duplicated")
	}
	o.show(catalog.Fault{Verb: catalog.FaultDuplicated})
	o.board.mu.Unlock()
	resend(after)
	return nil
}
