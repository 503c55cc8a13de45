package join

import (
	"strconv"

	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/engine/record/calls"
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
