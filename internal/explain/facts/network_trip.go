package facts

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The states of a request belong to its sender, so they do not say what became of it. All of these go from sent to FAILED:
//
//	cut n1 > n2                  the request is dropped when it leaves
//	crash n2                     it finds its receiver down when it is due
//	delay append-rpc by=700ms    it is still in flight at the timeout, and arrives 200 ms later
//
// A trip also reads the receiver's events, the faults and the links.

// RoundTrip is what became of a request and its answer. A duplicate does not change it.
type RoundTrip struct{ Request, Answer TripLeg }

// TripLeg is one direction of a trip.
type TripLeg struct {
	Fate     LegFate
	From, To sm.Time            // when the message left, and when it met its fate. That is the present while it is in flight or held
	Due      sm.Time            // of a message in flight; 0 if unknown
	Loss     replay.MessageLoss // why it was dropped

	Refusal catalog.DisconnectCause // of ReceiverDown. The node itself may run, at another address or in a new life
}

// LegFate says how far a message has got.
type LegFate uint8

// The fates.
const (
	LegNotLeft      LegFate = iota // no event shows an answer
	LegInFlight                    // also if its sender no longer waits
	LegHeld                        // by a user
	LegArrived                     // an event of its receiver shows that
	LegDropped                     // by a fault, a cut link or a broken pipeline
	ReceiverDown                   // the request has found nobody to take it
	ReceiverCrashed                // there is no answer, because the node went down while it had the request
	LegMissing                     // the call is over, and no event shows an arrival or a loss
	LegUnrecorded                  // the recording would not show an arrival
)

// IsLost reports whether the events prove that the message will never arrive.
func (f LegFate) IsLost() bool { return f == LegDropped || f == ReceiverDown || f == ReceiverCrashed }

// IsLost reports whether the request or its answer is lost.
func (t RoundTrip) IsLost() bool { return t.Request.Fate.IsLost() || t.Answer.Fate.IsLost() }

// IsLike reports whether two trips have the same fates.
func (t RoundTrip) IsLike(other RoundTrip) bool {
	return t.Request.Fate == other.Request.Fate && t.Answer.Fate == other.Answer.Fate && t.Request.Refusal == other.Request.Refusal
}

// TripOf returns the trip of a message of any kind.
func TripOf(v replay.View, m replay.MachineView) RoundTrip {
	return RoundTrip{requestLeg(v, m), answerLeg(v, m)}
}

// HandlerOf returns what a request became at its receiver, or the zero view. A duplicate has another handler.
func HandlerOf(v replay.View, request replay.MachineView) replay.MachineView {
	return Effect(v, request, func(m replay.MachineView, role string) bool {
		return role == catalog.ArrivesAs && m.Number(catalog.AttrCopy) == 0
	})
}

func hasAnswer(m replay.MachineView) bool { return IsIn(m, catalog.Done) || IsIn(m, catalog.Rejected) }

func requestLeg(v replay.View, m replay.MachineView) TripLeg {
	if at := FirstEntered(v, m.Machine, catalog.Delivered); at != Forever {
		return TripLeg{Fate: LegArrived, From: m.Born(), To: at}
	}
	if handler := HandlerOf(v, m); handler.Known() { // the sender has given up or gone down, so its machine does not show it
		return TripLeg{Fate: LegArrived, From: m.Born(), To: handler.Born()}
	}

	from, to, _ := m.Ends()
	if hasAnswer(m) || v.Unseen(to) {
		return TripLeg{Fate: LegUnrecorded, From: m.Born(), To: min(EndOf(v, m.Machine), v.Now())}
	}
	return messageInFlight{v: v, m: m, from: from, to: to, left: m.Born()}.leg()
}

func answerLeg(v replay.View, m replay.MachineView) TripLeg {
	left := FirstEntered(v, m.Machine, catalog.Answered)
	if hasAnswer(m) { // a real network does not say when the answer left
		return TripLeg{Fate: LegArrived, From: min(left, m.Since()), To: m.Since()}
	}

	sender, receiver, _ := m.Ends()
	if left != Forever {
		return messageInFlight{v: v, m: m, from: receiver, to: sender, left: left, isAnswer: true}.leg()
	}

	handler := HandlerOf(v, m)
	if !handler.Known() || handler.Open() || !v.Records().Arrivals {
		return TripLeg{}
	}
	switch end := EndOf(v, handler.Machine); {
	case handler.Interrupted():
	case handler.Abandoned():
		return TripLeg{Fate: ReceiverCrashed, From: end, To: end}
	case cutLoses(v, m) && AtEnd(v, handler).IsCut(handler.Node(), sender): // a pipelined request then stays delivered
		return TripLeg{Fate: LegDropped, From: end, To: end, Loss: replay.MessageLoss{Cause: replay.CutLink}}
	}
	return TripLeg{}
}

// cutLoses reports whether a cut link loses a message. TCP's retransmissions and a streamed snapshot outlast a cut.
func cutLoses(v replay.View, m replay.MachineView) bool {
	isStreamed := IsKind(m, catalog.InstallRPC) && m.Number(catalog.AttrRate) > 0
	return !isStreamed && !OptionsOf(v).Retransmits()
}

// messageInFlight is a request or an answer that has left, and whose machine shows no arrival.
type messageInFlight struct {
	v        replay.View
	m        replay.MachineView
	from, to string
	left     sm.Time
	isAnswer bool
}

func (f messageInFlight) leg() TripLeg {
	now := f.v.Now()
	end := min(EndOf(f.v, f.m.Machine), now)
	if f.m.IsHeld() {
		return TripLeg{Fate: LegHeld, From: f.left, To: now}
	}

	waiting := f.whileWaiting()
	pending, isLate := f.v.Late(f.m.Machine)
	if !isLate {
		pending, _ = waiting.PendingOf(f.m.Machine)
	}
	if f.v.Records().Arrivals {
		if loss, at := f.drop(waiting, pending.Due); loss.Cause != replay.NotLost {
			return TripLeg{Fate: LegDropped, From: f.left, To: max(at, f.left), Loss: loss}
		}
		if at, isRefused := f.refusal(pending.Due); isRefused {
			return TripLeg{Fate: ReceiverDown, From: f.left, To: at, Refusal: f.refusalCause(at)}
		}
	}

	outlivesSender := f.m.Abandoned() && !f.isAnswer && pending.Due > now
	switch {
	case f.m.Interrupted():
		return TripLeg{Fate: LegUnrecorded, From: f.left, To: end}
	case f.m.Open(), isLate, outlivesSender:
		return TripLeg{Fate: LegInFlight, From: f.left, To: now, Due: pending.Due}
	case f.isAnswer && f.hasBroughtError():
		return TripLeg{Fate: LegArrived, From: f.left, To: end}
	}
	return TripLeg{Fate: LegMissing, From: f.left, To: end}
}

// whileWaiting returns the last view in which the sender waited. The requests of a broken pipeline fail in one instant, so it is
// before that instant if possible.
func (f messageInFlight) whileWaiting() replay.View {
	switch end := EndOf(f.v, f.m.Machine); {
	case end == Forever:
		return f.v
	case end > f.left:
		return ViewAt(f.v, end-1)
	}
	return f.v.Timeline().At(LastEvent(f.m))
}

// drop returns why and when the network has lost the message, if it has.
func (f messageInFlight) drop(waiting replay.View, due sm.Time) (replay.MessageLoss, sm.Time) {
	cut := replay.MessageLoss{Cause: replay.CutLink}
	if fault := f.m.Fault(); fault.Over() || fault.Verb == catalog.FaultLost {
		at := f.v.Timeline().At(SetAt(f.m, catalog.AttrFault) + 1).Now()
		if fault.Error == catalog.LinkIsCut {
			return cut, at
		}
		return replay.MessageLoss{Cause: replay.InjectedFault, Fault: fault}, at
	}

	switch loss := waiting.Loss(f.m.Machine); {
	case loss.Cause == replay.BrokenPipeline:
		return loss, f.left
	case !cutLoses(f.v, f.m):
	case loss.Cause == replay.CutLink:
		return cut, f.left
	case f.isOverdue(due) && ViewAt(f.v, due-1).IsCut(f.from, f.to): // no event says that it has met a cut on its way
		return cut, due
	}
	return replay.MessageLoss{}, 0
}

// refusal returns when a request has found its receiver down. The sender only learns that one latency later.
func (f messageInFlight) refusal(due sm.Time) (at sm.Time, isRefused bool) {
	err, _, _ := f.m.Failure()
	cause := catalog.ParseDisconnect(err).Cause
	isRefused = cause == catalog.PeerUnknown || cause == catalog.PeerDown || cause == catalog.PeerRestarted
	if f.isAnswer || !f.isOverdue(due) {
		return f.m.Since(), isRefused
	}

	then := ViewAt(f.v, due-1)
	return due, isRefused || !then.Node(f.to).Up && !then.IsCut(f.from, f.to)
}

// refusalCause returns why nobody took a request at a time. A wrong address comes first, because it also stops the retries.
func (f messageInFlight) refusalCause(at sm.Time) catalog.DisconnectCause {
	err, _, _ := f.m.Failure()
	cause := catalog.ParseDisconnect(err).Cause
	then := ViewAt(f.v, at)
	_, isAstray := then.Detour(f.from, f.to)

	switch isUp := then.Node(f.to).Up; {
	case isUp && (isAstray || cause == catalog.PeerUnknown):
		return catalog.PeerUnknown
	case isUp && cause == catalog.PeerRestarted:
		return cause
	}
	return catalog.PeerDown
}

// isOverdue reports whether the message should have reached its receiver by now. On the wall clock, it may just be late.
func (f messageInFlight) isOverdue(due sm.Time) bool {
	_, isAstray := f.m.Detour()
	return due != 0 && due <= f.v.Now() && !isAstray && f.v.Records().Repeatable
}

// hasBroughtError reports whether the call has failed with its receiver's error. Only a failed install answers with one.
func (f messageInFlight) hasBroughtError() bool {
	err, _, hasFailed := f.m.Failure()
	install := HandlerOf(f.v, f.m)
	return hasFailed && !catalog.IsTimeout(err) && IsKind(install, catalog.Install) && IsIn(install, catalog.Failed)
}

// NextRetransmission returns when TCP next sends a message, or its answer, that a cut has lost. ok is false if none waits for that.
func NextRetransmission(m replay.MachineView) (at sm.Time, ok bool) {
	at = sm.Time(m.Number(catalog.AttrRetransmit))
	return at, at != 0 && !m.Abandoned()
}
