package record

import (
	"bytes"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record/calls"
)

// Limits for the proposals that wait for their entry. If raft refuses a command, and nobody waits for its future, it stays, and keeps
// its data from the garbage collector.
const (
	proposalsMax     = 1 << 14
	proposedBytesMax = 64 << 20
)

// pendingProposals has the calls of Apply that have no entry yet. The zero value is empty.
type pendingProposals struct {
	waiting map[*byte]pendingProposal // by the first byte of their data
	bytes   int
}

type pendingProposal struct {
	op   calls.Op
	size int
}

// add forgets all others if there is no room. Their entries then count as writes of their own.
func (p *pendingProposals) add(data []byte, op calls.Op) {
	if p.waiting == nil || len(p.waiting) >= proposalsMax || p.bytes >= proposedBytesMax {
		*p = pendingProposals{waiting: map[*byte]pendingProposal{}}
	}
	p.waiting[&data[0]] = pendingProposal{op, len(data)}
	p.bytes += len(data)
}

// take removes a proposal, and returns it or zero.
func (p *pendingProposals) take(data *byte) calls.Op {
	found := p.waiting[data]
	delete(p.waiting, data)
	p.bytes -= found.size
	return found.op
}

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
	for l.proposals.waiting[&data[0]].op != 0 {
		l.unlock()
		data = bytes.Clone(data)
		l.lock()
	}
	defer l.unlock()
	if !l.recording {
		return 0, data
	}
	l.lastOp++
	addClient(l, calls.Propose{Op: l.lastOp, Size: len(data), Label: label})
	l.proposals.add(data, l.lastOp)
	return l.lastOp, data
}

// addClient is add for the call of a client, which can also come after the shutdown. The life must be recording.
func addClient[C calls.Call](l *life, call C) {
	calls.Add(&l.encoder, l.now, call)
	l.urgent = true
}

// claimProposals links entries that raft begins to store to their proposals.
func (l *life) claimProposals(logs []*raft.Log, entries []calls.Entry) {
	for i := 0; i < len(logs) && len(l.queued) > 0; i++ {
		entries[i].Proposal = l.queued[logs[i]]
		delete(l.queued, logs[i])
	}
	for i := 0; i < len(logs) && len(l.proposals.waiting) > 0; i++ {
		if data := logs[i].Data; len(data) > 0 && l.state.Role == calls.Leader {
			if op := l.proposals.take(&data[0]); l.beganInStretch(op) {
				entries[i].Proposal = op
			}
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
	l := p.life
	if l == nil {
		return p.ApplyFuture.Error()
	}
	p.life = nil
	l.waiting.Add(1)
	defer l.waiting.Add(-1)
	err := p.ApplyFuture.Error()
	failure := l.errorText(err)
	l.lock()
	defer l.unlock()
	if err != nil && l.proposals.waiting[p.data].op == p.op {
		l.proposals.take(p.data)
	}
	if l.beganInStretch(p.op) {
		addClient(l, calls.Done{Op: p.op, Err: failure})
	}
	return err
}
