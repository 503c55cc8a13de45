package facts

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ClientCall is a request as its client sees it: the first attempt and all retries.
type ClientCall struct {
	Attempts []replay.MachineView // oldest first
	Applied  []replay.MachineView // the attempts whose entries were applied
	Pending  bool                 // the client waits for an answer, or is about to retry
	Told     string               // the final answer, empty without one
	Took     sm.Time              // from the first request to the final answer, or to now
}

// CallOf returns the call that an attempt belongs to. The attempt must exist in the view.
func CallOf(v replay.View, attempt *replay.Machine) (c ClientCall) {
	for m := v.Of(FirstAttempt(v, attempt)); m.Known(); m = v.RetriedAs(m.Machine) {
		o := v.Outcome(m.Machine)
		if c.Attempts, c.Told = append(c.Attempts, m), o.Told; o.Fate == replay.FateApplied {
			c.Applied = append(c.Applied, m)
		}
	}
	if c.Took, c.Pending = CallDuration(v, c.Attempts[0].Machine, c.Last()); c.Pending {
		c.Told = ""
	}
	return c
}

// CallDuration returns the Took and the Pending of a call.
func CallDuration(v replay.View, first *replay.Machine, last replay.MachineView) (took sm.Time, pending bool) {
	if last.Open() || IsRetried(last) {
		return v.Now() - first.Born(), true
	}
	_, took = last.Motion()
	return last.Born() + took - first.Born(), false
}

// LastAttempt returns the newest attempt of a call.
func LastAttempt(v replay.View, attempt *replay.Machine) replay.MachineView {
	last := v.Of(attempt)
	for next := v.RetriedAs(attempt); next.Known(); next = v.RetriedAs(next.Machine) {
		last = next
	}
	return last
}

// Last returns the newest attempt.
func (c ClientCall) Last() replay.MachineView { return c.Attempts[len(c.Attempts)-1] }

// FirstAttempt returns the attempt with which a call began.
func FirstAttempt(v replay.View, attempt *replay.Machine) *replay.Machine {
	for before := v.RetryOf(attempt); before.Known() && IsRetried(before); before = v.RetryOf(attempt) {
		attempt = before.Machine
	}
	return attempt
}

// SinceFirstAttempt returns the first attempt of a call, and the time from its start to the end of a finished attempt.
func SinceFirstAttempt(v replay.View, attempt replay.MachineView) (first *replay.Machine, took sm.Time) {
	first = FirstAttempt(v, attempt.Machine)
	_, took = v.Motion(attempt)
	return first, max(0, attempt.Born()-first.Born()+took) // times in a damaged recording can go back
}

// IsLost reports whether the entry of a write with this outcome is gone, and no other attempt has made up for it.
func IsLost(v replay.View, write *replay.Machine, o replay.Outcome) bool {
	return o.IsGone() && (o.Told == catalog.ToldOK || len(CallOf(v, write).Applied) == 0)
}

// IsSettled reports whether a call has ended, and it is decided what became of each of its attempts.
func IsSettled(v replay.View, attempt *replay.Machine) bool {
	last := LastAttempt(v, attempt)
	if last.Open() || IsRetried(last) {
		return false
	}
	for m := last; m.Known(); m = v.RetryOf(m.Machine) {
		if !IsFinal(v.Outcome(m.Machine).Fate) {
			return false
		}
	}
	return true
}

// IsFinal reports whether a fate of package replay stays as it is, unless a node starts on other files. A lost entry is yet to be removed.
func IsFinal(fate string) bool {
	return fate != replay.FateUndecided && fate != replay.FateCommitted && fate != replay.FateLost
}

// IsRetried reports whether an attempt has failed without ending its call. The retry may still be to come.
func IsRetried(attempt replay.MachineView) bool {
	return attempt.StateName() == catalog.Failed && attempt.Number(catalog.AttrRetry) > 0
}

// AtEnd returns the view right after a machine entered its newest state.
func AtEnd(v replay.View, m replay.MachineView) replay.View {
	if event, _, ok := m.Entered(m.State()); ok {
		return v.Timeline().At(event + 1)
	}
	return v
}
