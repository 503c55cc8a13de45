package copies

import (
	"cmp"
	"slices"

	"raftscope/internal/base/reasons"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// missing says why a node has not stored the entry, and is not writing it.
//
// The furthest setback counts. If a node crashed while writing the entry, and a cut has swallowed ten resends since, then the
// crash is the news. Among requests that have not arrived, a held one comes first, because one key lets it go on.
func (r *reader) missing() Cell {
	underWay, isUnderWay := r.underWay()
	isOnlyRequest := isUnderWay && len(r.Requests) == 0 && len(r.Tries) == 1 // only its sender has given up
	setback, hasSetback := r.furthestSetback()
	hasGotFurther := hasSetback && setback.Detail != NotArrived

	switch {
	case !hasGotFurther && (underWay.Status == Held || isOnlyRequest):
		return underWay
	case hasSetback:
		return setback
	case !isUnderWay && r.isOutside():
		return Cell{Status: Pending, Detail: NoMember}
	case r.v.Unseen(r.Node), r.hasGap(), r.v.Timeline().Traced():
		return Cell{Status: Unknown, Detail: NotRecorded}
	case isUnderWay:
		return underWay
	case !facts.RecordsOf(r.v.Timeline()).Arrivals && len(r.Tries) > 0:
		return Cell{Status: Stopped, Detail: RequestFailed, Op: r.Tries[0], Tries: len(r.Tries)}
	}
	return r.unsent()
}

// isOutside reports whether the node was no member when the entry was made, and is none now if that matters.
func (r *reader) isOutside() bool {
	isOutsideFor := func(v replay.View, leader string) bool {
		members, _ := v.Members(leader)
		return members != nil && members.Of(r.Node) == replay.Outside
	}

	origin := r.entry.Node()
	isOutsideNow := isOutsideFor(r.v, cmp.Or(r.v.NewestLeader(), origin))
	return !r.Arrived.Reached && isOutsideFor(facts.Before(r.v, r.entry), origin) && (r.isLost || isOutsideNow)
}

// underWay returns the cell of the oldest request that can still bring the entry, or else of a snapshot.
func (r *reader) underWay() (_ Cell, ok bool) {
	requests := r.Requests
	if len(requests) == 0 && len(r.Tries) > 0 { // a request can outlive its timeout, and its sender
		requests = r.Tries[:1]
	}

	for _, request := range slices.Backward(requests) {
		fate := facts.TripOf(r.v, request).Request.Fate
		switch handler := facts.HandlerOf(r.v, request); {
		case facts.IsOpen(handler):
			return Cell{Status: Working, Detail: Queued, Op: handler}, true
		case fate == facts.LegHeld:
			return Cell{Status: Held, Detail: NotArrived, Cause: r.holderOf(r.v, request), Op: request}, true
		case fate != facts.LegInFlight:
		case facts.OptionsOf(r.v).Retransmits() && r.v.IsCut(request.Node(), r.Node): // TCP keeps trying
			return Cell{Status: Stopped, Detail: NotArrived, Cause: CutLink, Op: request}, true
		case request.Fault().Verb == catalog.FaultDelayed:
			return Cell{Status: Working, Detail: InFlight, Cause: Delayed, Op: request}, true
		default:
			return Cell{Status: Working, Detail: InFlight, Op: request}, true
		}
	}

	for _, install := range r.v.InstallsOf(r.entry.Machine) {
		if m := r.v.Of(install); m.Node() == r.Node && m.Open() {
			return Cell{Status: Working, Detail: Installing, Op: m}, true
		}
	}
	return Cell{}, false
}

// holderOf tells a hold of the request itself from a freeze at one of its ends.
func (r *reader) holderOf(v replay.View, request replay.MachineView) Cause {
	switch {
	case request.Fault().Verb == catalog.FaultHeld:
	case v.Node(r.Node).Frozen:
		return NodeFrozen
	case v.Node(request.Node()).Frozen:
		return SenderFrozen
	}
	return HeldUp
}

func (r *reader) furthestSetback() (_ Cell, ok bool) {
	for _, s := range slices.Backward(r.Setbacks) {
		switch s.Kind {
		case facts.CrashedWriting, facts.DiskError:
			return r.failedWrite(), true
		case facts.Refused:
			return stoppedBy(s, Rejected), true
		case facts.Unhandled:
			return r.unhandled(s), true
		case facts.Undelivered:
			cell := stoppedBy(s, NotArrived)
			cell.Cause = r.causeOfLosses(s)
			return cell, true
		}
	}
	return Cell{}, false
}

// failedWrite returns the cell of the last disk write, which has failed or crashed.
func (r *reader) failedWrite() Cell {
	crash, _ := r.Setback(facts.CrashedWriting)
	failure, _ := r.Setback(facts.DiskError)
	switch {
	case crash.Last.Event > failure.Last.Event:
		return stoppedBy(crash, CrashedWriting)
	case failure.Last.Op.DoneAnyway():
		return stoppedBy(failure, WrittenAnyway)
	}
	return stoppedBy(failure, WriteError)
}

// unhandled returns the cell of a request that has arrived. The node may still take it, although its sender has given up.
func (r *reader) unhandled(s facts.Setback) Cell {
	handler := facts.EffectAs(r.v, s.Last.Op, catalog.ArrivesAs)
	if handler.Open() {
		return Cell{Status: Working, Detail: Queued, Op: handler}
	}

	cell := stoppedBy(s, NotTaken)
	if handler.Abandoned() {
		cell.Cause = NodeDown
	}
	return cell
}

// causeOfLosses prefers the newest loss. But the end of a sender, or of its pipeline, says less than what began the series.
func (r *reader) causeOfLosses(s facts.Setback) Cause {
	last := r.causeOfLoss(s.Last.Op)
	if last == NoCause || last == TimedOut || last == SenderDown || last == BrokenConnection {
		return cmp.Or(r.causeOfLoss(s.First.Op), last)
	}
	return last
}

// causeOfLoss returns why a request has not arrived.
func (r *reader) causeOfLoss(request replay.MachineView) Cause {
	leg := facts.TripOf(r.v, request).Request
	then := facts.At(r.v, max(leg.From, leg.To-1))
	fault := request.Fault().Verb
	reason, _, _ := request.Failure()
	disconnect := catalog.ParseDisconnect(reason).Cause
	failure := catalog.ParseFailure(reason)
	_, isAstray := request.Detour()

	switch {
	case fault == catalog.FaultDropped:
		return Dropped
	case leg.Loss.Cause == reasons.CutLink:
		return CutLink
	case isAstray, disconnect == catalog.PeerUnknown:
		return WrongAddress
	case leg.Fate == facts.ReceiverDown, disconnect == catalog.PeerWentDown:
		return NodeDown
	case leg.Fate == facts.LegDropped:
		return BrokenConnection
	case len(request.Holds()) > 0:
		return r.holderOf(then, request)
	case fault == catalog.FaultDelayed:
		return Delayed
	case then.IsCut(request.Node(), r.Node): // TCP has kept trying, or the wall clock does not say when it met the cut
		return CutLink
	case request.Abandoned():
		return SenderDown
	case disconnect != 0, failure == catalog.FailPipelineClosed, failure == catalog.FailConnectionClosed:
		return BrokenConnection
	case catalog.IsTimeout(reason):
		return TimedOut
	}
	return NoCause
}

// unsent returns the cell of a node to which no request with the entry is known.
func (r *reader) unsent() Cell {
	sender := r.entry.Node()
	hasAllRequests := facts.RecordsOf(r.v.Timeline()).Arrivals && !r.v.Timeline().Internal().LacksTree(r.entry.ID())
	if !hasAllRequests || r.Node == sender || r.Sent.Reached {
		return Cell{Status: Pending}
	}

	s, isOverdue := r.Setback(facts.NotSent)
	then := r.v
	if r.isLost {
		then = r.v.Timeline().At(max(s.First.Event, r.entry.BornEvent()) + 1)
	} else if r.isCommitted { // every later leader has it
		sender = cmp.Or(r.v.NewestLeader(), sender)
	}

	switch {
	case isOverdue:
		return r.overdue(then, sender)
	case r.isLost:
		return Cell{Status: Pending, Detail: NotSent}
	}
	return Cell{Status: Pending}
}

// overdue says what stands between a sender that has the entry and this node.
func (r *reader) overdue(v replay.View, sender string) Cell {
	isToThisNode := func(request replay.MachineView) bool {
		from, to, _ := request.Ends()
		return from == sender && to == r.Node
	}

	cell := Cell{Status: Stopped, Detail: NotSent}
	absence := facts.AbsenceOf(v, sender, r.Node)
	wait, isPaused := v.Paused(r.Node)
	switch {
	case !v.Node(sender).Up:
		cell.Cause = SenderDown
	case absence.IsCut():
		cell.Cause = CutLink
	case absence == facts.Down:
		cell.Cause = NodeDown
	case absence == facts.Frozen:
		cell.Cause = NodeFrozen
	case absence == facts.Misplaced:
		cell.Cause = WrongAddress
	case isPaused && !wait.Stuck && wait.Leader == sender:
		cell.Status = Pending
		cell.Cause = Backoff
	case slices.ContainsFunc(v.Unfinished(catalog.AppendRPC), isToThisNode):
		cell.Status = Pending
		cell.Cause = EarlierRequest
	default:
		cell.Status = Pending
	}
	return cell
}
