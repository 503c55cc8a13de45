package join

import (
	"maps"
	"slices"
	"strconv"

	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/engine/record/calls"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A command that a leader stores is a client's write, and what raft does next decides its answer. So writes are found without the
// application's help. If it reports its calls, they also have their time in raft's queue, and those that raft refused are known.

// pendingWrites is the unanswered writes of a life.
type pendingWrites struct {
	buffer   *sm.Buffer
	proposed map[calls.Op]*clientWrite // reported, and without an entry so far
	inFlight map[uint64]*clientWrite   // by the index of the entry
}

func newPendingWrites(b *sm.Buffer) pendingWrites {
	return pendingWrites{b, map[calls.Op]*clientWrite{}, map[uint64]*clientWrite{}}
}

// clientWrite is one call of Raft.Apply.
type clientWrite struct {
	number int64 // among the writes of the run, from 1
	exec   *sm.Machine
	apply  *probe.Apply
	op     calls.Op // zero if it is inferred
	index  uint64   // of its entry; zero before it has one
}

func (l *retracedLife) newWrite(label string, op calls.Op) *clientWrite {
	l.run.writes++
	w := &clientWrite{number: l.run.writes, op: op}
	w.exec = l.clients.buffer.Born(catalog.Exec, catalog.ExecStart, probe.ClientLane(0), strconv.FormatInt(w.number, 10), label)
	if op == 0 {
		w.exec.Attr(catalog.AttrInferred, 1)
	}
	w.exec.Move(catalog.ExecExecuted)
	w.apply = l.probe.Proposal(w.exec, label)
	w.exec.Move(catalog.ExecProposed)
	return w
}

func (l *retracedLife) propose(c calls.Propose) {
	if c.Op == 0 || len(l.open) >= openCallsMax {
		return
	}
	w := l.newWrite(label(c.Label, c.Size), c.Op)
	l.clients.proposed[c.Op] = w
	l.await(c.Op, func(d calls.Done) {
		delete(l.clients.proposed, c.Op)
		if d.Err != "" { // a success has ended it already, unless its entry is not known
			l.answerWrite(w, errorOf(d.Err))
		}
	})
}

// writeOf returns the write that an entry comes from, or nil if that was not on this server.
func (l *retracedLife) writeOf(e calls.Entry) *clientWrite {
	w := l.clients.proposed[e.Proposal]
	delete(l.clients.proposed, e.Proposal)
	if w == nil && e.Type == calls.CommandEntry && l.probe.Proposes(e.Term) && len(l.clients.inFlight) < openCallsMax {
		w = l.newWrite(label(e.Label, e.Size), 0)
	}
	if w != nil {
		w.index = e.Index
		l.clients.inFlight[e.Index] = w
	}
	return w
}

// numberOf returns the number of the write that an entry comes from, or zero.
func (r *retracer) numberOf(at calls.Position) int64 {
	for _, name := range r.names {
		if n := r.nodes[name]; n != nil && n.life != nil {
			if term, number := n.life.probe.Logged(at.Index); term == at.Term && number > 0 {
				return number
			}
		}
	}
	return 0
}

// stored follows the end of a leader's StoreLogs (raft.go, dispatchLogs).
func (l *retracedLife) stored(w *clientWrite, err error) {
	if err != nil {
		l.answerWrite(w, err)
	} else if _, leads := l.probe.Leads(); !leads { // a heartbeat has deposed it in the meantime
		l.answerWrite(w, raft.ErrLeadershipLost)
	}
}

// succeed answers the write of an entry that was applied (fsm.go, runFSM).
func (l *retracedLife) succeed(index uint64) {
	if w := l.clients.inFlight[index]; w != nil && w.apply.Machine().State() == catalog.ApplyCommitted {
		l.answerWrite(w, nil)
	}
}

// failInFlight answers the writes whose entries are stored, but not committed.
func (l *retracedLife) failInFlight(err error) {
	for _, index := range slices.Sorted(maps.Keys(l.clients.inFlight)) {
		if w := l.clients.inFlight[index]; w.apply.Machine().State() == catalog.ApplyReplicating {
			l.answerWrite(w, err)
		}
	}
}

func (l *retracedLife) answerWrite(w *clientWrite, err error) {
	if w.exec.State() != catalog.ExecProposed {
		return
	}
	if l.clients.inFlight[w.index] == w {
		delete(l.clients.inFlight, w.index)
	}
	if w.index > 0 {
		delete(l.open, w.op)
	}
	w.apply.Answered(err)
	w.exec.After(w.apply.Machine())
	endClientCall(w.exec, err, w.apply.Stored(err), catalog.ExecDone, catalog.ExecFailed)
}

// endClientCall ends the machine of a client's call with its answer.
func endClientCall(m *sm.Machine, err error, stored string, done, failed sm.State) {
	told := catalog.ToldOK
	if err != nil {
		told = err.Error()
	}
	m.AttrText(catalog.AttrTold, told)
	m.AttrText(catalog.AttrStored, stored)
	if err != nil {
		m.Fail(failed, 0, told)
	} else {
		m.Move(done)
	}
}
