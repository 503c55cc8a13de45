package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// This file decides why a follower lacks its leader's next entry. Views only word the answer.
//
// Several things can be in the way at once. Say that n3's disk is full, so that it rejects eleven requests, and the leader n1 backs
// off. Then a user cuts their link:
//
//	after the rejections   LackFailure, with n3's failed write. n1 waits for LackBackoff
//	after the cut          LackCut, because no request would get as far as the disk
//	after the heal         LackFailure again, until a request succeeds or the term ends
//
// So the cause is the first thing that would stop the next request: the link, the leader's log, the follower's raft. Only if none of
// these does, it is what has stopped the last one.

// FollowerLack says why a follower does not get its leader's next entries at one moment. Its Cause is zero if nothing is in the way.
type FollowerLack struct {
	Leader, Node string
	Cause        LackCause
	Op           replay.MachineView // that shows the cause, or the zero view

	// These hold whatever the cause is.
	Absence  PeerAbsence
	Wait     LackCause          // before the leader can send more: LackBackoff, LackAnswer or nothing
	Request  replay.MachineView // the oldest one in flight, or the zero view
	Failures FailureStreak

	Detour   replay.Detour    // of LackAddress
	Index    uint64           // of LackUnreadableEntry
	Blockage VariableBlockage // of LackVariable
	Batch    OversizedBatch   // of LackOversized
}

// LackCause is what keeps entries from a follower, or has kept one request from it.
type LackCause uint8

// The causes. If several hold, the first one counts.
const (
	NoLack LackCause = iota

	LackLeaderDown
	LackDown
	LackAddress // even if another node answers in its place
	LackFrozen
	LackCut
	LackLeaderFrozen

	LackDeadlock           // Op is the replication
	LackUnreadableEntry    // on the leader's disk
	LackVariable           // a user has changed one of the leader's
	LackOversized          // Op is the newest request, which can never meet its deadline
	LackBusyDisk           // Op blocks the follower's raft
	LackFullQueue          // Op is the entry that the follower's FSM is applying
	LackSnapshotRead       // Op is the replication, whose read a fault slows down
	LackUnreadableSnapshot // Op is the replication

	LackSnapshot // the leader's log lacks the next entry. Op is the request with the snapshot, if that is in flight
	LackLost     // Op is in flight, but it or its answer will not arrive
	LackFailure  // Op is the last request
	LackBackoff  // after a failure that has no events
	LackAnswer   // Op is in flight

	// Only CauseOfLoss returns these.
	LackDropped
	LackDelayed
	LackHeld
	LackTimeout
	LackConnection // it has broken

	LackCauses // how many there are
)

// Separates reports whether no message gets from the leader to the follower and back.
func (c LackCause) Separates() bool { return NoLack < c && c <= LackLeaderFrozen }

// Lasts reports whether the cause would also stop or hold up the next request.
func (c LackCause) Lasts() bool { return NoLack < c && c <= LackUnreadableSnapshot }

// LackOf returns why a follower does not get a node's next entries. If that node no longer leads, only their link counts.
// The cost does not grow with the run.
func LackOf(v replay.View, leader, follower string) FollowerLack {
	l := LinkLack(v, leader, follower)
	if v.Node(leader).Role != catalog.Leader {
		return l
	}

	l.Failures = FailuresOf(v, leader, follower)
	open := v.Progress(leader, follower).Requests
	if len(open) > 0 {
		l.Request = v.Of(open[0])
		l.Wait = LackAnswer
	}

	if l.Cause == NoLack && !l.Request.Known() { // a request that has left needs no read
		l.findOnLeader(v)
	}
	if l.Cause == NoLack {
		l.findWork(v)
	}
	if l.Cause == NoLack {
		l.findInRequests(v, open)
	}
	return l
}

// LinkLack is the first step of LackOf, for callers that ask often. It finds the causes up to LackDeadlock, and a backoff.
func LinkLack(v replay.View, leader, follower string) FollowerLack {
	l := FollowerLack{Leader: leader, Node: follower, Absence: AbsenceOf(v, leader, follower)}
	pause, isPaused := v.Paused(follower)
	isPaused = isPaused && pause.Leader == leader
	if isPaused && !pause.Stuck {
		l.Wait = LackBackoff
	}

	sender := v.Node(leader)
	detour, isAstray := v.Detour(leader, follower)
	switch {
	case !sender.Up && !sender.Unseen:
		l.Cause = LackLeaderDown
	case l.Absence == Down:
		l.Cause = LackDown
	case isAstray:
		l.Cause = LackAddress
		l.Detour = detour
	case l.Absence == Frozen:
		l.Cause = LackFrozen
	case l.Absence.IsCut():
		l.Cause = LackCut
	case sender.Frozen:
		l.Cause = LackLeaderFrozen
	case isPaused && pause.Stuck:
		l.blame(LackDeadlock, v.Of(pause.Replication))
	}
	return l
}

// SendLack is the second step of LackOf. It finds why a leader cannot build its next request, even if that could not arrive.
func SendLack(v replay.View, leader, follower string) FollowerLack {
	l := FollowerLack{Leader: leader, Node: follower}
	l.findOnLeader(v)
	return l
}

func (l *FollowerLack) blame(cause LackCause, op replay.MachineView) {
	l.Cause = cause
	l.Op = op
}

func (l *FollowerLack) findOnLeader(v replay.View) {
	if index, ok := unreadableFor(v, l.Leader, l.Node); ok {
		l.Cause = LackUnreadableEntry
		l.Index = index
		return
	}

	l.Blockage = SendBlockage(v, l.Leader, l.Node)
	if l.Blockage.Exists() {
		l.Cause = LackVariable
	}
}

// findWork finds work that takes too long, or fails. Requests then time out, but that is only the symptom.
func (l *FollowerLack) findWork(v replay.View) {
	if batch, ok := OversizedFor(v, l.Leader, l.Node); ok {
		l.blame(LackOversized, batch.Request)
		l.Batch = batch
		return
	}

	disk := MainBlockerOf(v, l.Node).Root
	isArriving := IsKind(disk, catalog.Snapshot) && disk.State() == catalog.SnapshotStart // it waits for its bytes, and the disk is idle
	hangs := disk.Known() && (disk.IsHeld() || !isArriving && v.Now()-disk.Born() >= v.Overdue()/2)
	entry := BlockingApply(v, l.Node)
	read := StoppedAtRead(v, l.Leader, l.Node)
	switch {
	case hangs:
		l.blame(LackBusyDisk, disk)
	case entry.Known():
		l.blame(LackFullQueue, entry)
	case IsReading(read) && SlowingFault(read).Slows():
		l.blame(LackSnapshotRead, read)
	case ReadError(read) != "":
		l.blame(LackUnreadableSnapshot, read)
	case SlowingFault(disk).Slows() && !l.Failures.Last.Known():
		l.blame(LackBusyDisk, disk)
	}
}

func (l *FollowerLack) findInRequests(v replay.View, open []*replay.Machine) {
	lost := lostRequest(v, open)
	switch {
	case lost.Known():
		l.blame(LackLost, lost)
	case l.awaitsSnapshot(v):
		l.blame(LackSnapshot, l.Request)
	case l.Failures.Last.Known():
		l.blame(LackFailure, l.Failures.Last)
	default:
		l.blame(l.Wait, l.Request)
	}
}

// awaitsSnapshot reports whether the follower needs a snapshot, and no failure says more than that.
func (l *FollowerLack) awaitsSnapshot(v replay.View) bool {
	failed := l.Failures.Last
	if IsKind(l.Request, catalog.InstallRPC) {
		// A rejection is how the leader finds out. The deadline of a large snapshot is hours away, so no earlier failure matters.
		return !failed.Known() || IsIn(failed, catalog.Rejected) || l.Request.Payload().Known()
	}

	if failed.Known() || l.Wait != NoLack || v.Unseen(l.Node) {
		return false
	}
	_, hasGap := GapBefore(v, l.Leader, v.Node(l.Node).Last+1)
	return hasGap
}

// FailureStreak are a leader's requests to a follower that have failed in a row, in its present term.
type FailureStreak struct {
	Last       replay.MachineView // that has a cause of its own. It is the zero view if the last request has succeeded
	AreSeveral bool
}

// FailuresOf returns the failures since the last request that has succeeded.
func FailuresOf(v replay.View, leader, follower string) (f FailureStreak) {
	term := v.Node(leader).Term
	all := v.Requests(leader, follower)
	for _, m := range slices.Backward(all[max(0, len(all)-requestsBack):]) {
		request := v.Of(m)
		if request.Open() {
			continue
		}
		if !request.Failed() || isBefore(request, term) {
			break
		}

		f.AreSeveral = f.Last.Known()
		if !f.Last.Known() || IsEcho(f.Last) {
			f.Last = request
		}
		if f.AreSeveral && !IsEcho(f.Last) {
			break
		}
	}
	return f
}

// isBefore reports whether a request is known to be of an earlier term.
func isBefore(request replay.MachineView, term uint64) bool {
	own := request.Number(catalog.AttrTerm)
	return own != 0 && own < term
}

// IsEcho reports whether a request has only failed because an earlier one in its pipeline did.
func IsEcho(request replay.MachineView) bool {
	reason, _, _ := request.Failure()
	f := catalog.ParseFailure(reason)
	return f == catalog.FailPipelineClosed || f == catalog.FailConnectionClosed
}

// lostRequest returns the first of some requests in flight that will get no answer, or the zero view.
func lostRequest(v replay.View, open []*replay.Machine) replay.MachineView {
	for _, m := range open {
		if request := v.Of(m); v.Loss(request.Machine).Cause != replay.NotLost {
			return request
		}
	}
	return replay.MachineView{}
}

// CauseOfLoss returns why a request has not arrived, or got no answer. It returns NoLack if the events do not say.
func CauseOfLoss(v replay.View, request replay.MachineView) LackCause {
	sender, receiver, _ := request.Ends()
	trip := TripOf(v, request)
	leg := trip.Request
	then := ViewAt(v, max(leg.From, leg.To-1))
	fault := request.Fault().Verb
	reason, _, _ := request.Failure()
	disconnect := catalog.ParseDisconnect(reason).Cause
	_, isAstray := request.Detour()

	switch {
	case fault == catalog.FaultDropped:
		return LackDropped
	case leg.Loss.Cause == replay.CutLink, trip.Answer.Loss.Cause == replay.CutLink:
		return LackCut
	case isAstray, disconnect == catalog.PeerUnknown, leg.Refusal == catalog.PeerUnknown:
		return LackAddress
	case leg.Fate == LegDropped: // even if its call only fails later, when the receiver goes down
		return LackConnection
	case leg.Fate == ReceiverDown, disconnect == catalog.PeerWentDown:
		return LackDown
	case len(request.Holds()) > 0:
		return HolderOf(then, request)
	case fault == catalog.FaultDelayed:
		return LackDelayed
	case then.IsCut(sender, receiver): // TCP has kept trying, or the wall clock does not say when it met the cut
		return LackCut
	case request.Abandoned():
		return LackLeaderDown
	case disconnect != 0, IsEcho(request):
		return LackConnection
	case catalog.IsTimeout(reason):
		return LackTimeout
	}
	return NoLack
}

// HolderOf tells a hold of a request itself from a freeze at one of its ends.
func HolderOf(v replay.View, request replay.MachineView) LackCause {
	sender, receiver, _ := request.Ends()
	switch {
	case request.Fault().Verb == catalog.FaultHeld:
	case v.Node(receiver).Frozen:
		return LackFrozen
	case v.Node(sender).Frozen:
		return LackLeaderFrozen
	}
	return LackHeld
}
