package copies

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// missing says why a node has not stored the entry, and is not writing it.
//
// The furthest setback counts, unless it would hide what stops the leader's next request. If a node crashed while writing an entry
// that is lost now, then the crash is the news, even if a cut has swallowed ten resends since.
// Among requests that have not arrived, a held one comes first, because one key lets it go on.
func (r *cellBuilder) missing() Cell {
	underWay, isUnderWay := r.underWay()
	isOnlyRequest := isUnderWay && len(r.Requests) == 0 && len(r.Tries) == 1 // only its sender has given up
	setback, hasSetback := r.furthestSetback()
	hasGotFurther := hasSetback && setback.Detail != NotArrived
	isFrozenSince := hasSetback && underWay.Cause != facts.LackHeld && underWay.Cause != setback.Cause // it has only stopped a retry

	switch {
	case !hasGotFurther && (underWay.Status == Held && !isFrozenSince || isOnlyRequest):
		return underWay
	case hasSetback:
		return r.unlessOutdated(setback)
	case !isUnderWay && r.isOutside():
		return Cell{Status: Pending, Detail: NoMember}
	case r.v.Unseen(r.Node), r.hasGap(), r.v.Records().InferredState:
		return Cell{Status: Unknown, Detail: NotRecorded}
	case isUnderWay:
		return underWay
	case !r.v.Records().Arrivals && len(r.Tries) > 0:
		return Cell{Status: Stopped, Detail: RequestFailed, Op: r.Tries[0], Tries: len(r.Tries)}
	}
	return r.unsent()
}

// isOutside reports whether the node was no member when the entry was made, and is none now if that matters.
func (r *cellBuilder) isOutside() bool {
	isOutsideFor := func(v replay.View, leader string) bool {
		members, _ := v.Members(leader)
		return members != nil && members.Of(r.Node) == replay.Outside
	}

	origin := r.entry.Node()
	isOutsideNow := isOutsideFor(r.v, cmp.Or(r.v.NewestLeader(), origin))
	return !r.Arrived.Reached && isOutsideFor(facts.ViewBefore(r.v, r.entry), origin) && (r.isLost || isOutsideNow)
}

// underWay returns the cell of the oldest request that can still bring the entry, or else of a snapshot.
func (r *cellBuilder) underWay() (_ Cell, ok bool) {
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
			return Cell{Status: Held, Detail: NotArrived, Cause: facts.HolderOf(r.v, request), Op: request}, true
		case fate != facts.LegInFlight:
		case facts.OptionsOf(r.v).Retransmits() && r.v.IsCut(request.Node(), r.Node): // TCP keeps trying
			return Cell{Status: Stopped, Detail: NotArrived, Cause: facts.LackCut, Op: request}, true
		case request.Fault().Verb == catalog.FaultDelayed:
			return Cell{Status: Working, Detail: InFlight, Cause: facts.LackDelayed, Op: request}, true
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

func (r *cellBuilder) furthestSetback() (_ Cell, ok bool) {
	for _, s := range slices.Backward(r.Setbacks) {
		if s.Last.HasEnded(r.v) && r.sender() != "" { // without a sender, it still says why the entry never came
			continue
		}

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
func (r *cellBuilder) failedWrite() Cell {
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
func (r *cellBuilder) unhandled(s facts.CopySetback) Cell {
	handler := facts.EffectAs(r.v, s.Last.Op, catalog.ArrivesAs)
	if handler.Open() {
		return Cell{Status: Working, Detail: Queued, Op: handler}
	}

	cell := stoppedBy(s, NotTaken)
	if handler.Abandoned() {
		cell.Cause = facts.LackDown
	}
	return cell
}

// sender returns the leader if it has the entry, and so must bring it to this node. Otherwise, it returns "".
func (r *cellBuilder) sender() string {
	leader := r.v.NewestLeader()
	if r.isLost || leader == "" || leader == r.Node {
		return ""
	}

	term, index, _ := r.entry.Position()
	inLog, _ := facts.TermAt(r.v, leader, index)
	if r.isCommitted || inLog == term {
		return leader
	}
	return ""
}

// unlessOutdated returns the cell of a setback, unless it would hide what stops the leader's next request. It never gives that as the
// fate of an earlier request: one that was dropped stays dropped when its receiver crashes.
func (r *cellBuilder) unlessOutdated(setback Cell) Cell {
	sender := r.sender()
	if sender == "" || setback.Status != Stopped {
		return setback
	}

	lack := facts.LackOf(r.v, sender, r.Node)
	isLoss := setback.Detail == NotArrived
	isInNodesRow := lack.Cause == facts.LackDown || lack.Cause == facts.LackFrozen
	isLaterFault := lack.Cause.Separates() && lack.Cause != facts.LackAddress // an earlier one would be the cause of the loss
	switch {
	case !lack.Cause.Lasts(), isLoss && setback.Cause == lack.Cause:
		return setback
	case isLoss && (setback.Cause == facts.NoLack || isSymptom(setback.Cause) && !isLaterFault):
		setback.Cause = lack.Cause
		return setback
	case isInNodesRow, isLoss && isLaterFault:
		return setback
	}
	return lacking(Blocked, lack)
}

// isSymptom reports whether a cause of a loss only says how the sender noticed it.
func isSymptom(c facts.LackCause) bool {
	return slices.Contains([]facts.LackCause{facts.NoLack, facts.LackTimeout, facts.LackLeaderDown, facts.LackConnection}, c)
}

// causeOfLosses returns what began a series of losses, so a retry that meets another fault does not change it. If that is only a
// symptom, the newest loss may say more.
func (r *cellBuilder) causeOfLosses(s facts.CopySetback) facts.LackCause {
	began := r.firstOfSeries(s)
	first := facts.CauseOfLoss(r.v, began)
	if !isSymptom(first) || began.Fault().Over() {
		return first
	}

	last := facts.CauseOfLoss(r.v, s.Last.Op)
	if isSymptom(last) || last.Separates() && !r.wasSeparated(began) {
		return cmp.Or(first, last)
	}
	return last
}

// wasSeparated reports whether the ends of a request could not reach each other when it was lost.
func (r *cellBuilder) wasSeparated(request replay.MachineView) bool {
	then := facts.ViewAt(r.v, facts.TripOf(r.v, request).Request.To)
	return facts.LinkLack(then, request.Node(), r.Node).Cause.Separates()
}

// firstOfSeries returns the oldest lost request of a setback. A new leader begins a new series.
func (r *cellBuilder) firstOfSeries(s facts.CopySetback) replay.MachineView {
	if s.First.HasEnded(r.v) == s.Last.HasEnded(r.v) {
		return s.First.Op
	}

	first := s.Last.Op
	for _, try := range r.Tries {
		isOfSeries := !facts.SetbackEvidence{Op: try}.HasEnded(r.v) && !facts.HandlerOf(r.v, try).Known()
		if isOfSeries && try.ID() < first.ID() {
			first = try
		}
	}
	return first
}

// unsent returns the cell of a node to which no request with the entry is on its way, or has failed in this term.
func (r *cellBuilder) unsent() Cell {
	origin := r.entry.Node()
	hasAllRequests := r.v.Records().Arrivals && !r.v.Timeline().LacksTree(r.entry.ID())
	if !hasAllRequests || r.Node == origin {
		return Cell{Status: Pending}
	}

	s, isOverdue := r.Setback(facts.NotSent)
	switch sender := r.sender(); {
	case r.Sent.Reached && sender != "": // only in an earlier term
		return lacking(Blocked, facts.LackOf(r.v, sender, r.Node))
	case r.Sent.Reached:
		return Cell{Status: Pending}
	case isOverdue && r.isLost:
		then := r.v.Timeline().At(max(s.First.Event, r.entry.BornEvent()) + 1)
		return lacking(NotSent, facts.LackOf(then, origin, r.Node))
	case isOverdue:
		return lacking(NotSent, facts.LackOf(r.v, cmp.Or(sender, origin), r.Node))
	case r.isLost:
		return Cell{Status: Pending, Detail: NotSent}
	}
	return Cell{Status: Pending}
}

// lacking returns the cell for a lack. The fate of a request with other entries is not this entry's, which only waits for that.
func lacking(d StatusDetail, lack facts.FollowerLack) Cell {
	switch lack.Cause {
	case facts.LackLost, facts.LackFailure:
		lack.Cause = lack.Wait
		return lacking(d, lack)
	case facts.NoLack, facts.LackBusyDisk, facts.LackFullQueue, facts.LackSnapshotRead, facts.LackSnapshot, facts.LackBackoff, facts.LackAnswer:
		return Cell{Status: Pending, Detail: d, Cause: lack.Cause}
	}
	return Cell{Status: Stopped, Detail: d, Cause: lack.Cause}
}
