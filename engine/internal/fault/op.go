package fault

import (
	"math/rand/v2"
	"slices"
	"time"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Machine is the state machine that shows an operation.
type Machine interface {
	ID() sm.ID // zero until it is known
	Attr(key string, v int64)
	AttrText(key, v string)
}

// MachineBatch shows one operation in several machines: the entries that a state machine applies together.
type MachineBatch []*sm.Machine

// ID implements Machine.
func (b MachineBatch) ID() sm.ID { return b[0].ID() }

// Attr implements Machine.
func (b MachineBatch) Attr(key string, v int64) {
	for _, m := range b {
		m.Attr(key, v)
	}
}

// AttrText implements Machine.
func (b MachineBatch) AttrText(key, v string) {
	for _, m := range b {
		m.AttrText(key, v)
	}
}

// isShownBy reports whether a machine shows the operation. b.mu is held.
func (o *Op) isShownBy(id sm.ID) bool {
	if batch, ok := o.machine.(MachineBatch); ok {
		return slices.ContainsFunc(batch, func(m *sm.Machine) bool { return m.ID() == id })
	}
	return o.machine != nil && o.machine.ID() == id
}

// Outcome is how a wait for an operation ended.
type Outcome uint8

const (
	Arrived   Outcome = 1 + iota // its time has passed
	Dropped                      // it is lost
	Failed                       // it ends with Op.Err
	Corrupted                    // an apply ends with a wrong result
	Ended                        // the node's life is over, or the board is closed
)

func isFreeze(h catalog.Hold) bool     { return h.Cause == catalog.HoldFreeze }
func isOvertaking(h catalog.Hold) bool { return h.Cause == catalog.HoldOvertaking }

// Op is one operation in flight. The board's lock guards it.
type Op struct {
	board   *Board
	n       uint64
	what    OpInfo
	machine Machine
	early   []string // faults from before the machine was set
	wake    chan struct{}
	ended   chan struct{} // closed when the operation is over; nil until Ended is called
	over    bool
	copied  bool
	wasHeld bool       // it has been held at some time
	rng     *rand.Rand // for the durations in a user's commands

	reasons catalog.Holds // why it is held; empty if it is not
	waiting bool          // Wait was called
	now     bool          // the outcome takes effect before the operation's time has passed
	due     time.Time     // when its time has passed, if it waits and is not held
	left    time.Duration // the time left, if it waits and is held
	limit   time.Time     // when it stops waiting to be overtaken
	extra   time.Duration // added by rules
	later   time.Duration // added by a user before Wait
	copies  []time.Duration
	outcome Outcome // Dropped, Failed or Corrupted if that is decided
	err     error
	how     FailMode                  // how much of a Failed disk operation is done
	queued  bool                      // it waits in the disk's queue
	resend  func(after time.Duration) // sends the request again; nil if it is not a request

	retransmits bool // see AwaitRetransmission

	connection any    // see SetConnection
	kept       func() // ends the machine of a request that outlives its sender; nil for other operations
}

// Affected reports whether a rule or a freeze has changed the operation.
func (o *Op) Affected() bool {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	return len(o.early) > 0 || o.isHeld()
}

// Extra returns how much time rules add to the operation.
func (o *Op) Extra() time.Duration { return o.extra }

// Copies returns when further copies arrive, counted from the arrival of the original.
func (o *Op) Copies() []time.Duration { return o.copies }

// HasDue reports whether the operation's end is known: it is neither held nor lost.
func (o *Op) HasDue() bool {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	return !o.isHeld() && o.outcome != Dropped
}

// SetMachine sets the machine that shows the operation. resend sends the request again after a
// time, and must not block. It is nil if the operation cannot be duplicated.
func (o *Op) SetMachine(t Machine, resend func(after time.Duration)) {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	o.machine, o.resend = t, resend
	for _, text := range o.early {
		o.machine.AttrText(catalog.AttrFault, text)
	}
	o.early = nil
	if o.isHeld() {
		o.set(catalog.AttrHeld, 1)
		o.showReasons()
	}
}

// Ended returns a channel that is closed when the operation is over.
func (o *Op) Ended() <-chan struct{} {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	if o.ended == nil {
		o.ended = make(chan struct{})
		if o.over {
			close(o.ended)
		}
	}
	return o.ended
}

// Info describes the operation.
func (o *Op) Info() OpInfo { return o.what }

// ID returns the number of the operation's machine, or zero.
func (o *Op) ID() sm.ID {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	if o.machine == nil {
		return 0
	}
	return o.machine.ID()
}

// Queue waits for the operation's turn. It returns Arrived when the turn has come, or earlier if
// the operation fails in the queue.
func (o *Op) Queue(turn, dead <-chan struct{}) Outcome {
	for {
		o.board.mu.Lock()
		o.queued = true
		if o.outcome != 0 && o.now {
			o.board.mu.Unlock()
			return o.outcome
		}
		wake := o.waker()
		o.board.mu.Unlock()
		select {
		case <-turn:
			return Arrived
		case <-wake:
		case <-dead:
			return Ended
		}
	}
}

// Pass waits while the operation is held before it begins. It returns Arrived when it may begin.
func (o *Op) Pass(dead <-chan struct{}) Outcome {
	for {
		o.board.mu.Lock()
		o.queued = false
		if o.outcome != 0 && o.now {
			o.board.mu.Unlock()
			return o.outcome
		}
		if !o.isHeld() {
			o.board.mu.Unlock()
			return Arrived
		}
		wake := o.waker()
		o.board.mu.Unlock()
		select {
		case <-wake:
		case <-dead:
			return Ended
		case <-o.board.closed:
			return Ended
		}
	}
}

// Wait waits until the duration d has passed and the operation is not held. For a message, dead is
// nil: it outlives its sender.
func (o *Op) Wait(d time.Duration, dead <-chan struct{}) Outcome {
	b := o.board
	b.mu.Lock()
	d += o.later
	o.waiting, o.left, o.due = true, d, time.Now().Add(d)
	if o.later > 0 && !o.isHeld() {
		o.resume(d)
	}
	o.later = 0 // a retransmitted message waits more than once
	if slices.ContainsFunc(o.reasons, isOvertaking) {
		o.limit = time.Now().Add(b.opt.Patience)
	}
	timer := time.NewTimer(d)
	defer timer.Stop()
	for {
		outcome, until := o.state()
		if outcome != 0 {
			b.mu.Unlock()
			return outcome
		}
		wake := o.waker()
		b.mu.Unlock()
		if until.IsZero() {
			timer.Stop()
		} else {
			timer.Reset(time.Until(until))
		}
		select {
		case <-timer.C:
		case <-wake:
		case <-dead:
			return Ended
		case <-b.closed:
			return Ended
		}
		b.mu.Lock()
	}
}

// state returns the outcome if there is one, otherwise when to check again. A zero time means when
// woken. b.mu is held.
func (o *Op) state() (outcome Outcome, until time.Time) {
	switch {
	case o.outcome == Dropped, o.outcome != 0 && o.now:
		return o.outcome, until
	case !o.limit.IsZero() && !time.Now().Before(o.limit) && o.isHeld():
		o.limit = time.Time{}
		o.release(isOvertaking)
		return o.state()
	case o.isHeld():
		return 0, o.limit
	case time.Now().Before(o.due):
		return 0, o.due
	case o.outcome != 0:
		return o.outcome, until
	}
	return Arrived, until
}

// waker returns the channel that reports a change. b.mu is held.
func (o *Op) waker() <-chan struct{} {
	if o.wake == nil {
		o.wake = make(chan struct{}, 1)
	}
	return o.wake
}

func (o *Op) notify() {
	select {
	case o.wake <- struct{}{}:
	default:
	}
}

// End removes the operation from the board.
func (o *Op) End() {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	if o.over {
		return
	}
	o.over = true
	delete(o.board.ops, o.n)
	if o.what.Class == Message { // it was lost while it was held; other operations stay held until the node's life ends
		o.endHold()
	}
	o.removeReasons(func(catalog.Hold) bool { return true })
	if o.ended != nil {
		close(o.ended)
	}
}

// WasHeld reports whether the operation has been held at some time.
func (o *Op) WasHeld() bool {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	return o.wasHeld
}

// Lost reports why the network has lost the message. That is only shown if the message was held: then
// somebody waits for it.
func (o *Op) Lost(why string) {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	if o.wasHeld {
		o.show(catalog.Fault{Verb: catalog.FaultLost, Error: why})
	}
}

// Err returns the error of a Failed operation.
func (o *Op) Err() error {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	return o.err
}

func (o *Op) isHeld() bool { return len(o.reasons) > 0 }

// show records a fault in the operation's machine, or keeps it until the machine is set. b.mu is
// held.
func (o *Op) show(f catalog.Fault) {
	text := f.String()
	if o.machine == nil {
		o.early = append(o.early, text)
		return
	}
	o.machine.AttrText(catalog.AttrFault, text)
}

func (o *Op) set(key string, v int64) {
	if o.machine != nil {
		o.machine.Attr(key, v)
	}
}
