package record

import (
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// Wrapped is what raft gets from NewRaft.
type Wrapped struct {
	Logger    hclog.Logger
	FSM       raft.FSM
	Logs      raft.LogStore
	Stable    raft.StableStore
	Snapshots raft.SnapshotStore
	Transport raft.Transport
	Attach    func(*raft.Raft)
}

// Wrap is NewRaft without raft.
func (r *Recorder) Wrap(conf *raft.Config, fsm raft.FSM, logs raft.LogStore, stable raft.StableStore, snaps raft.SnapshotStore, trans raft.Transport) Wrapped {
	l := newLife(r, r.describeServer(conf, trans), trans)
	l.state = r.readState(conf, logs, stable, snaps, trans)
	r.lives.add(l)
	return Wrapped{l.wrapLogger(loggerOf(conf), nil), l.wrapFSM(fsm), l.wrapLogs(logs), l.wrapStable(stable), l.wrapSnapshots(snaps),
		l.wrapTransport(), l.attach}
}

// Proposals returns how many proposals wait for their entry.
func (r *Recorder) Proposals() int {
	l := r.lives.all()[0]
	l.lock()
	defer l.unlock()
	return len(l.proposals.waiting)
}

// ProposalsMax is the limit of Proposals.
const ProposalsMax = proposalsMax

// DelayAnswer makes the future of an Apply late, like a client that gets no processor.
func DelayAnswer(future raft.ApplyFuture, d time.Duration) {
	p := future.(*proposal)
	p.ApplyFuture = delayed{p.ApplyFuture, d}
}

type delayed struct {
	raft.ApplyFuture
	by time.Duration
}

func (d delayed) Error() error {
	time.Sleep(d.by)
	return d.ApplyFuture.Error()
}

// HoldTimer keeps the timer from firing for a time, like a process that does not run. Virtual time has no other way to be late.
func (r *Recorder) HoldTimer(d time.Duration) {
	l := r.lives.all()[0]
	l.mu.Lock()
	defer l.mu.Unlock()
	l.timer.Reset(max(d, l.tickDue-time.Since(l.start)))
}
