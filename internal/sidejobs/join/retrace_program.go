package join

import (
	"strconv"

	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/engine/record/calls"
	"raftscope/internal/explain/testfail"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file repeats the failures of a server's program and of its test. A probe knows nothing of them.

func (l *retracedLife) panics(c calls.Panic) {
	l.hasPanicked = true
	l.probe.Machine().AttrText(catalog.AttrPanic, catalog.Panic(c).String())
}

// reject notes an error of the state machine. On the leader, it is also the result of a write.
func (l *retracedLife) reject(c calls.Reject) {
	l.buffer.NoteOf(catalog.NoteApplyError, int64(c.Index), catalog.SaysReturned+c.Err)
	if w := l.clients.inFlight[c.Index]; w != nil {
		w.exec.AttrText(catalog.AttrResult, c.Err)
	}
}

// refuse adds a write to a server that has shut down.
func (r *retracer) refuse(c calls.Refuse) {
	node := r.name(c.Server)
	if r.nodes[node] == nil {
		return
	}
	buffer := r.tracker.Buffer(node, 0)
	defer buffer.End()

	r.writes++
	exec := buffer.Born(catalog.Exec, catalog.ExecStart, probe.ClientLane(0), strconv.FormatInt(r.writes, 10), probe.SizeLabel(c.Size))
	endClientCall(exec, raft.ErrRaftShutdown, catalog.StoredNever, catalog.ExecDone, catalog.ExecFailed)
}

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
