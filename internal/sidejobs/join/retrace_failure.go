package join

import (
	"raftscope/engine/record/calls"
	"raftscope/internal/explain/testfail"
	"raftscope/sm"
)

var failureKinds = [...]testfail.Kind{
	calls.Reported: testfail.Reported, calls.Panicked: testfail.Panicked, calls.TimedOut: testfail.TimedOut, calls.Noticed: testfail.Noticed,
	calls.Unwinding: testfail.Panicked,
}

// firstFailure is the earliest failure of a test that any server has recorded. A server that had stopped tells of it ahead of time.
type firstFailure struct {
	pending *testfail.Failure
	isNoted bool
}

func (f *firstFailure) take(recorded sm.Time, c calls.Fail) {
	at := recorded + sm.Time(c.Delay)
	if f.isNoted || f.pending != nil && f.pending.At <= at {
		return
	}

	f.pending = &testfail.Failure{Kind: failureKinds[c.How], Test: c.Test, Line: c.Line, Message: c.Message, At: at}
	if c.SincePass > 0 {
		f.pending.Since = max(0, at-sm.Time(c.SincePass))
	}
}

// noteUpTo notes the failure, if it has happened by a time.
func (f *firstFailure) noteUpTo(at sm.Time, clock *retraceClock, join *sm.Machine) {
	if f.pending == nil || f.pending.At > at {
		return
	}

	clock.advance(Step{At: f.pending.At, Stretch: new(Stretch)}) // no server shares its instant
	f.pending.Note(join)
	*f = firstFailure{isNoted: true}
}
