package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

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
