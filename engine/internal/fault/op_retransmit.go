package fault

import (
	"time"

	"raftscope/sm/catalog"
)

// AwaitRetransmission is Wait for a message that a cut has lost, and that TCP sends again at a time. Faults can still hit it.
func (o *Op) AwaitRetransmission(at time.Time, dead <-chan struct{}) Outcome {
	o.board.mu.Lock()
	if o.waiting { // it has shown a time of arrival
		o.set(catalog.AttrDue, 0)
	}
	o.set(catalog.AttrRetransmit, int64(o.board.opt.Clock(at)))
	o.retransmits = true
	o.board.mu.Unlock()

	return o.Wait(time.Until(at), dead)
}

// EndRetransmission shows that the message no longer waits for TCP's timer.
func (o *Op) EndRetransmission() {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()

	if o.retransmits {
		o.set(catalog.AttrRetransmit, 0)
		o.retransmits = false
	}
}

// ArrivesIn shows when a retransmitted message arrives.
func (o *Op) ArrivesIn(latency time.Duration) {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()

	if !o.isHeld() {
		o.resume(latency)
	}
}

// GiveUp shows that a cut has lost the message, and that TCP will not send it again.
func (o *Op) GiveUp() {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()

	o.show(catalog.Fault{Verb: catalog.FaultLost, Error: catalog.LinkIsCut})
}
