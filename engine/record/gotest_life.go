package record

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record/calls"
	"raftscope/engine/record/plug"
)

// This file has what only "raftscope go test" records.

// testBatchTime replaces batchTime. A test can be shorter than that, and a timeout or os.Exit ends it without notice.
const testBatchTime = 10 * time.Millisecond

// testState is the part of a life that only a test uses.
type testState struct {
	queued map[*raft.Log]calls.Op // the calls of ApplyLog whose entries are not stored yet
}

// testWitness is a life as a plug.Witness.
type testWitness struct{ *life }

// WantsPanic implements plug.Witness.
func (w testWitness) WantsPanic() bool { return !w.hasPanicked.Load() }

// Panicked implements plug.Witness.
func (w testWitness) Panicked(value any) { w.panicked(appCall{method: raftItself}, value) }

// Propose implements plug.Witness. Unlike Recorder.Apply, it also sees the answers that nobody waits for.
func (w testWitness) Propose(entry any) plug.Answer {
	log := entry.(*raft.Log)
	op := w.enqueue(log)
	if op == 0 {
		return func(err error) {
			if err == raft.ErrRaftShutdown {
				w.refuseElsewhere(len(log.Data))
			}
		}
	}

	return func(err error) {
		failure := w.errorText(err)
		w.lock()
		defer w.unlock()
		delete(w.queued, log)
		if w.beganInStretch(op) {
			addClient(w.life, calls.Done{Op: op, Err: failure})
		}
	}
}

// enqueue records a Propose. It returns zero if the life is not recording.
func (l *life) enqueue(log *raft.Log) calls.Op {
	label := l.recorder.command(log)
	l.lock()
	defer l.unlock()
	if !l.recording {
		return 0
	}

	if l.queued == nil {
		l.queued = map[*raft.Log]calls.Op{}
	}
	l.lastOp++
	l.queued[log] = l.lastOp
	addClient(l, calls.Propose{Op: l.lastOp, Size: len(log.Data), Label: label})
	return l.lastOp
}

// refuseElsewhere records a write to a life that has ended. Its file is closed, so a running server of its cluster stands in.
func (l *life) refuseElsewhere(size int) {
	for _, r := range reachableRecorders() {
		for _, peer := range r.lives.all() {
			if r.test == l.recorder.test && peer.isPeerOf(l.server) {
				peer.lock()
				add(peer, calls.Refuse{Server: l.server.ID, Size: size})
				peer.unlock()
				return
			}
		}
	}
}

// isPeerOf reports whether the life runs, and has a server in its configuration or the one before.
func (l *life) isPeerOf(s calls.Server) bool {
	l.lock()
	defer l.unlock()
	members := slices.Concat(l.state.Configuration.Members, l.state.Before.Members)
	return !l.stopping.Load() && slices.ContainsFunc(members, func(m calls.Member) bool { return m.ID == s.ID && m.Address == s.Address })
}
