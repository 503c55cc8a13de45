package fault

import (
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"raftscope/sm/catalog"
)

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
		return errors.New("it is not held")
	}
	o.release(func(catalog.Hold) bool { return true })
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
	o.due = time.Now().Add(left)
	o.set(catalog.AttrDue, int64(o.board.opt.Clock(o.due)))
}

// between draws from a range. b.mu is held.
func (o *Op) between(r DurationRange) time.Duration {
	if r.Hi <= r.Lo {
		return r.Lo
	}
	if o.rng == nil {
		o.rng = rand.New(rand.NewPCG(o.board.opt.Seed, o.n))
	}
	return (r.Lo + time.Duration(o.rng.Int64N(int64(r.Hi-r.Lo)+1))).Round(time.Microsecond)
}

// reorder holds the request until a later one overtakes it. b.mu is held.
func (o *Op) reorder() error {
	if o.resend == nil {
		return errors.New("only requests can be reordered")
	}
	if slices.ContainsFunc(o.reasons, isOvertaking) {
		return errors.New("it is already waiting for a later request to overtake it")
	}
	o.limit = time.Now().Add(o.board.opt.Patience)
	o.show(catalog.Fault{Verb: catalog.FaultReordered})
	o.hold(catalog.Hold{Cause: catalog.HoldOvertaking})
	return nil
}

// delay makes the operation take longer. b.mu is held.
func (o *Op) delay(by time.Duration) {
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
}

var errNoResult = errors.New("it is a configuration, and only the apply of a command has a result")

// fail ends the operation with an error. Nothing can be done of one that still waits in the disk's queue. b.mu is held.
func (o *Op) fail(err error, how FailMode) error {
	switch {
	case how != FailMode{} && o.what.Class != Disk:
		return errors.New("after, before and wrote= only work on disk operations")
	case o.what.Configuration:
		return errNoResult
	case o.queued && (how.After || how.Wrote > 0):
		return errors.New("it has not begun, because the disk is still busy with an earlier operation")
	}
	o.decide(Failed, err, how, how.fault("", err))
	return nil
}

// decide ends the operation before its time has passed. b.mu is held.
func (o *Op) decide(outcome Outcome, err error, how FailMode, f catalog.Fault) {
	o.outcome, o.err, o.how, o.now = outcome, err, how, true
	o.show(f)
	o.endHold()
	o.notify()
}
