package engine

import (
	"context"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/forkproc"
	"raftscope/engine/internal/protocol"
	"raftscope/internal/base/datadir"
	"raftscope/replay/window"
)

// checkpointOrders is a session's part in leaving checkpoints. The debuggee decides when one is due, but it
// needs an order. So the session always keeps one order open, and owns that copy until it is reported.
type checkpointOrders struct {
	link *forkproc.Link // nil if the session leaves no checkpoints
	open *forkproc.Copy // may be nil
	last *checkpoint    // the newest one of this run; may be nil

	files int64 // bytes of the last copy, besides its memory
}

// extendTrail is called for each status. report may be nil. memory is that of the debuggee, in bytes.
func (s *Session) extendTrail(report *protocol.NewCheckpoint, memory int64) {
	t, cs := &s.orders, s.opt.Checkpoints
	if report != nil && t.open != nil {
		c := &checkpoint{
			copy: t.open, at: cluster.Moment{At: s.status.At, Events: report.Events}, digest: s.digest, inside: report.Inside,
			setup: s.setup, work: report.Work, bytes: report.Bytes, before: t.last, beforeAction: report.BeforeAction,
		}
		t.open = nil
		t.files = max(0, report.Bytes-memory)
		if _, err := c.copy.Process(context.Background()); err == nil && !report.Failed && cs.add(c) {
			t.last = c
		} else {
			cs.discard(c.copy)
		}
		if report.Failed {
			cs.makeRoom()
		}
	}

	if r := s.again; r != nil && t.last != nil && wouldBeThinned(t.last.at.Events, r.events, r.journal.end.Events) {
		return
	}

	// Without room, the debuggee gets no order until it has shrunk, or memory is free again.
	if t.link != nil && t.open == nil && cs.wanted() && cs.admits(memory+max(t.files, s.copies)) {
		t.open, _ = t.link.Order(datadir.NextTo(s.dir), "") // the next status tries again
	}
}

// wouldBeThinned reports whether a checkpoint is not worth its cost in a repetition that continues to end. All three are numbers of
// events. Old checkpoints only survive with wide gaps, see leastUseful, and each one makes the debuggee copy its pages.
func wouldBeThinned(last, now, end int) bool {
	const gapsToEnd = 4 // so going back from the end repeats at most a quarter of that distance
	left := max(0, end-now)
	return !window.AreFew(uint64(left)) && now-last < left/gapsToEnd
}

// close must be called after the debuggee has exited, which drops an order that it has not taken.
func (t *checkpointOrders) close() {
	if t.link != nil {
		t.link.Close()
	}
	if t.open != nil {
		t.open.End(0)
	}
}
