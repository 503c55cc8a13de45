package facts

import (
	"iter"
	"slices"
	"strings"

	"raftscope/internal/base/bounds"
	"raftscope/replay"
	"raftscope/replay/grammar"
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

// HasRetries reports whether the call of an attempt has another one, or is about to get one.
func HasRetries(v replay.View, attempt replay.MachineView) bool {
	return IsRetried(attempt) || v.RetryOf(attempt.Machine).Known()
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

// An attempt is not the write. Say that a client retries, and its leader n1 is frozen:
//
//	n3 commits another entry 3     AttemptLost, although the client has heard nothing yet
//	n1 wakes up, and fails it      AttemptLost
//	n3 commits attempt 2           AttemptLost for attempt 1, and NothingLost for attempt 2
//
// Only a client's last attempt can lose the write.

// LossExtent says what is lost with an attempt that can no longer take effect.
type LossExtent uint8

// The extents.
const (
	NothingLost LossExtent = iota // the attempt has taken effect, or still may
	AttemptLost                   // another attempt may follow, or speaks for the write
	WriteLost
)

// ExtentOf returns what is lost with an attempt of a write or with a change of members, which must exist in the view.
func ExtentOf(v replay.View, attempt replay.MachineView) LossExtent {
	switch {
	case !isInVain(v, attempt):
		return NothingLost
	case attempt.Text(catalog.AttrTold) == catalog.ToldOK: // its client relies on this one
		return WriteLost
	case IsRetried(attempt), attempt.Open() && retriesAfterError(v, attempt):
		return AttemptLost
	}

	for earlier := v.RetryOf(attempt.Machine); earlier.Known(); earlier = v.RetryOf(earlier.Machine) {
		if !isInVain(v, earlier) {
			return AttemptLost
		}
	}
	return WriteLost
}

// isInVain reports whether an attempt can no longer take effect.
func isInVain(v replay.View, attempt replay.MachineView) bool {
	o := v.Outcome(attempt.Machine)
	if o.Fate == replay.FateUndecided {
		return ProspectOf(v, o.Entry) == CannotTakeEffect
	}
	return o.Fate == replay.FateNeverStored || o.IsGone()
}

// retriesAfterError reports whether the client of an open attempt would make another one. For a first attempt, only its command tells.
func retriesAfterError(v replay.View, attempt replay.MachineView) bool {
	if number := attempt.Number(catalog.AttrAttempt); number > 1 {
		return number < bounds.AttemptsMax
	}

	if client, _, ok := ClientCommand(v, attempt); ok {
		return client.Retry
	}

	commands := v.Commands()
	born, _ := slices.BinarySearch(commands, uint32(attempt.BornEvent()))
	if born == 0 {
		return false
	}

	write, _ := v.Timeline().CommandAt(int(commands[born-1])).Done().(grammar.Write)
	return write.Retry
}

// ClientCommand returns the command that has started the background client of an attempt, and its position. ok is false if the
// attempt has no such client.
func ClientCommand(v replay.View, attempt replay.MachineView) (_ grammar.Client, position int, ok bool) {
	number := v.Client(attempt.Machine) // clients count from 1, in the order of their commands
	if number == 0 {
		return grammar.Client{}, 0, false
	}

	t := v.Timeline()
	for _, position := range v.Commands() {
		if !strings.HasPrefix(t.Event(int(position)).Text, "client") { // parsing each step of a session would be slow
			continue
		}

		client, isStart := t.CommandAt(int(position)).Done().(grammar.Client)
		if !isStart {
			continue
		}
		number--
		if number == 0 {
			return client, int(position), true
		}
	}
	return grammar.Client{}, 0, false
}

// IsServed reports whether a call goes to a handler of App.Serve.
func IsServed(call replay.MachineView) bool {
	return call.Known() && call.App() != "" && call.Number(catalog.AttrServed) > 0
}

// ProposesNothing reports whether a handler has not called Apply for a call so far. Such an exec is no write, as far as anybody can tell.
func ProposesNothing(v replay.View, call replay.MachineView) bool {
	return IsServed(call) && !EffectAs(v, call, catalog.Proposes).Known()
}

// Proposer returns the node whose raft gets a write. That is its own, unless a handler has forwarded it.
func Proposer(v replay.View, write *replay.Machine) string {
	if write.App() != "" {
		if apply := EffectAs(v, v.Of(write), catalog.Proposes); apply.Known() {
			return apply.Node()
		}
	}
	return write.Node()
}

// FinishedWrites is View.Finished for execs, without those that propose nothing.
func FinishedWrites(v replay.View, from int) iter.Seq2[int, *replay.Machine] {
	return func(yield func(int, *replay.Machine) bool) {
		for event, exec := range v.Finished(catalog.Exec, from) {
			if !ProposesNothing(v, v.Of(exec)) && !yield(event, exec) {
				return
			}
		}
	}
}

// MayLackAnswers reports whether events before a moment are lost. An operation that looks open may then have ended long ago.
func MayLackAnswers(v replay.View) bool { return v.Missing() > 0 }
