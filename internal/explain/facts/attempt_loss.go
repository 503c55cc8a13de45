package facts

import (
	"slices"
	"strings"

	"raftscope/internal/base/bounds"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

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
