package record

import (
	"bytes"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/recorder/calls"
)

// proposalsMax bounds the proposals that wait for their entry. If raft refuses a command, and nobody waits for its future, it stays.
const proposalsMax = 1 << 14

// Apply is node.Apply. You do not need it: writes are recorded from the moment that the leader stores them. With Apply, the
// recording also has their time in raft's queue, and the error that your program got.
//
// The write ends when Error of the future returns. If another call waits in the queue with the same slice, raft gets a copy. An empty
// command is recorded as without Apply.
func (r *Recorder) Apply(node *raft.Raft, cmd []byte, timeout time.Duration) raft.ApplyFuture {
	return r.ApplyLog(node, raft.Log{Data: cmd}, timeout)
}

// ApplyLog is node.ApplyLog. See [Recorder.Apply].
func (r *Recorder) ApplyLog(node *raft.Raft, log raft.Log, timeout time.Duration) raft.ApplyFuture {
	l := r.lifeOf(node)
	if l == nil || !l.on.Load() || len(log.Data) == 0 {
		return node.ApplyLog(log, timeout)
	}
	op, data := l.propose(log.Data)
	if op == 0 {
		return node.ApplyLog(log, timeout)
	}
	log.Data = data
	return &proposal{ApplyFuture: node.ApplyLog(log, timeout), life: l, op: op, data: &data[0]}
}

func (r *Recorder) lifeOf(node *raft.Raft) *life {
	if r == nil {
		return nil
	}
	for _, l := range r.lives.all() {
		if l.raft.Load() == node {
			return l
		}
	}
	return nil
}

// propose records a Propose. It returns data, or a copy: an entry is matched by the address of its data, so that must be unique.
func (l *life) propose(data []byte) (calls.Op, []byte) {
	label := l.recorder.label(data)
	l.lock()
	for l.proposals[&data[0]] != 0 {
		l.unlock()
		data = bytes.Clone(data)
		l.lock()
	}
	defer l.unlock()
	op := l.newOp()
	if op == 0 {
		return 0, data
	}
	add(l, calls.Propose{Op: op, Size: len(data), Label: label})
	if l.proposals == nil || len(l.proposals) >= proposalsMax {
		l.proposals = map[*byte]calls.Op{}
	}
	l.proposals[&data[0]] = op
	return op, data
}

// claimProposals links entries that raft begins to store to their proposals.
func (l *life) claimProposals(logs []*raft.Log, entries []calls.Entry) {
	for i := 0; i < len(logs) && len(l.proposals) > 0; i++ {
		if data := logs[i].Data; len(data) > 0 && l.state.Role == calls.Leader {
			if op := l.proposals[&data[0]]; l.has(op) {
				entries[i].Proposal = op
			}
			delete(l.proposals, &data[0])
		}
	}
}

// proposal is the future of a recorded Apply. Like raft's own, it is not safe for concurrent use.
type proposal struct {
	raft.ApplyFuture
	life *life // nil once the result is recorded
	op   calls.Op
	data *byte
}

// Error implements raft.Future.
func (p *proposal) Error() error {
	err := p.ApplyFuture.Error()
	if l := p.life; l != nil {
		p.life = nil
		failure := errorText(err)
		l.lock()
		defer l.unlock()
		if err != nil && l.proposals[p.data] == p.op {
			delete(l.proposals, p.data)
		}
		l.done(p.op, 0, failure)
	}
	return err
}
