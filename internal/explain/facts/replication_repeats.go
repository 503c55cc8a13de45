package facts

import (
	"iter"
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A leader sends a follower one request after the other. For a reader who has watched since some event, most of them are no news:
//
//	entries 3–10 time out      news
//	they time out again        a repeat, from the moment that they are sent
//	they are rejected          news, because the reason differs
//	a snapshot is sent         news, and so is its end
//	another snapshot           a repeat, since no entries were accepted in between
//	entries 90–97 are stored   news: the follower catches up
//	entries 98–105 too         a repeat, unless they are what the reader waits for
//
// All of this only depends on earlier events, so a live cluster and its recording agree.

// requestEnding is how a request has ended.
type requestEnding struct {
	isSnapshot bool
	hasFailed  bool
	reason     string
}

// accepted is the ending of entries that a follower has taken.
var accepted requestEnding

func endingOf(request replay.MachineView) requestEnding {
	reason, _, _ := request.Failure()
	return requestEnding{isSnapshot: IsKind(request, catalog.InstallRPC), hasFailed: request.Failed(), reason: reason}
}

// endings yields how the requests on a link have ended between two events, the newest first. It stops after accepted entries.
func endings(v replay.View, leader, follower string, since, until int) iter.Seq[requestEnding] {
	return func(yield func(requestEnding) bool) {
		for _, m := range slices.Backward(v.Timeline().At(until).Requests(leader, follower)) {
			request := v.Of(m)
			switch {
			case request.Open(), LastMove(request) >= until:
				continue
			case LastMove(request) < since:
				return
			}

			e := endingOf(request)
			if !yield(e) || e == accepted {
				return
			}
		}
	}
}

// anyEnding reports whether one of the endings on a request's link between two events passes a test.
func anyEnding(v replay.View, request replay.MachineView, since, until int, test func(requestEnding) bool) bool {
	leader, follower, _ := request.Ends()
	for e := range endings(v, leader, follower, since, until) {
		if test(e) {
			return true
		}
	}
	return false
}

// IsReplication reports whether a machine is a leader's request with entries or with a snapshot. It may be the zero view.
func IsReplication(m replay.MachineView) bool {
	return m.Known() && catalog.IsReplicating(m.Kind().Model())
}

// EndsAlike reports whether a finished request has ended like an earlier one since an event.
func EndsAlike(v replay.View, request replay.MachineView, since int) bool {
	own := endingOf(request)
	return anyEnding(v, request, since, LastMove(request), func(e requestEnding) bool { return e == own })
}

// IsResent reports whether a request tries again what has not helped since an event. A first snapshot is something new.
func IsResent(v replay.View, request replay.MachineView, since int) bool {
	if IsKind(request, catalog.InstallRPC) {
		return anyEnding(v, request, since, request.BornEvent(), func(e requestEnding) bool { return e.isSnapshot })
	}

	leader, follower, _ := request.Ends()
	for last := range endings(v, leader, follower, since, request.BornEvent()) {
		return last.hasFailed || LoopsOnSnapshot(ViewBefore(v, request), leader, follower, since)
	}
	return false
}

// IsPartOfResent reports whether an operation is a request that IsResent, or a follower's work for one.
func IsPartOfResent(v replay.View, op replay.MachineView, since int) bool {
	request := requestBehind(v, op)
	return request.Known() && IsResent(v, request, since)
}

// IsRepeat reports whether an event belongs to a resent request, and shows neither progress nor a new reason for a failure.
func IsRepeat(v replay.View, e *sm.Event, since int) bool {
	op := v.Machine(e.Machine)
	request := requestBehind(v, op)
	if !request.Known() {
		return false
	}

	hasSucceeded := e.Type == sm.Moved && op.Kind().StateName(e.State) == catalog.Done
	switch {
	case op == request && e.Type == sm.Failed:
		return EndsAlike(v, request, since)
	case !IsResent(v, request, since):
		return false
	case IsKind(op, catalog.Entry): // once it is stored, it has a life of its own
		return e.Type == sm.Born || e.Type == sm.Linked || !lastEntered(op, catalog.Stored).Reached
	case hasSucceeded && IsKind(request, catalog.InstallRPC):
		return anyEnding(v, request, since, request.BornEvent(), isInstalled)
	}
	return !hasSucceeded
}

func isInstalled(e requestEnding) bool { return e.isSnapshot && !e.hasFailed }

// LoopsOnSnapshot reports whether a follower has installed a snapshot since an event, and has then failed to take the next entries.
func LoopsOnSnapshot(v replay.View, leader, follower string, since int) bool {
	hasFailedSince := false
	for e := range endings(v, leader, follower, since, v.Events()) {
		if hasFailedSince && isInstalled(e) {
			return true
		}
		hasFailedSince = hasFailedSince || e.hasFailed
	}
	return false
}

// requestBehind returns the leader's request that an operation is or serves, or the zero view.
func requestBehind(v replay.View, op replay.MachineView) replay.MachineView {
	switch {
	case IsKind(op, catalog.Entry):
		op = CauseAs(v, op, catalog.Brings)
	case IsKind(op, catalog.Append):
		op = CauseAs(v, op, catalog.StoresBy)
	}
	if IsKind(op, catalog.AppendFollower) || IsKind(op, catalog.Install) {
		op = CauseAs(v, op, catalog.ArrivesAs)
	}

	if !IsReplication(op) {
		return replay.MachineView{}
	}
	return op
}
