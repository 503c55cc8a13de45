package join

import (
	"errors"
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/engine/record/calls"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// openCallsMax is how many operations, messages or writes of a life can be in progress. More are left out. Raft has far fewer, but a
// file can claim anything.
const openCallsMax = 1 << 16

// retracedLife follows one stretch of a server's recording. Each stretch has a node machine of its own.
type retracedLife struct {
	run     *retracer
	stretch *Stretch
	buffer  *sm.Buffer
	probe   *probe.Recorded

	open     map[calls.Op]func(calls.Done) // ends an operation
	fsm      retracedFSM
	messages pendingMessages
	clients  pendingWrites
	backup   *userRestore // nil unless the application is restoring one

	hasPanicked bool
}

func (r *retracer) begin(s *Stretch, number uint32) *retracedLife {
	l := &retracedLife{run: r, stretch: s, buffer: r.tracker.Buffer(s.Node, number), open: map[calls.Op]func(calls.Done){},
		messages: newPendingMessages(), clients: newPendingWrites(r.tracker.Buffer(s.Node, 0))}
	server, state := &s.Head.Server, &s.Head.State
	l.fsm.expect(state.Last)
	past := probe.Past{
		Running: s.Head.After != calls.AfterStart, Role: raft.RaftState(state.Role), Term: state.Term, Leader: r.name(state.Leader),
		Last: r.log(state.Last), Snapshot: catalog.Position(state.Snapshot), Commit: state.Commit, Applied: state.Applied,
		Config: r.configuration(state.Configuration), Committed: r.configuration(state.Before),
	}
	if 0 < state.First && state.First <= state.End {
		past.Log = catalog.Range{First: state.First, Last: state.End}
	}
	if state.Before.Index == 0 && (past.Running || state.Configuration.Index <= state.Snapshot.Index) {
		past.Committed = past.Config
	}
	l.probe = probe.NewRecorded(probe.Options{Buffer: l.buffer, Node: s.Node, Peers: r.names, Runtime: probeRuntime{&r.clock},
		CommitTimeout: server.CommitTimeout, NoPreVote: server.NoPreVote}, past)
	if server.InTest {
		l.probe.Machine().Attr(catalog.AttrTest, 1)
	}
	return l
}

// end ends the life. What is still in progress is abandoned, because nobody knows how it ended.
func (l *retracedLife) end() {
	if wasFatal := l.hasPanicked && slices.Contains([]Ending{Unknown, Died, Silent}, l.stretch.Ending); wasFatal {
		l.probe.Stop(catalog.NodeCrashed, "it panicked")
	} else {
		l.probe.Stop(endState(l.stretch.Ending))
	}
	l.clients.buffer.AbandonAll()
	*l = retracedLife{stretch: l.stretch, messages: l.messages}
}

func endState(e Ending) (state sm.State, reason string) {
	switch e {
	case ShutDown:
		return catalog.NodeStopped, ""
	case Died:
		return catalog.NodeCrashed, catalog.EndsInDeath
	}
	return catalog.NodeUnseen, whyUnseen[e]
}

// whyUnseen has the reasons for the endings after which a server may have run on.
var whyUnseen = map[Ending]string{
	Unknown: catalog.EndsUnknown,
	Silent:  catalog.EndsInSilence,
	Off:     "the recorder was switched off",
	Closed:  "the recorder was closed while raft was running",
	Sampled: catalog.SampledOut,
	Dropped: catalog.EndsDropped,
	Missing: catalog.EndsMissing,
	Long:    "raftscope forgets the older entries of a long log to save memory, and continues at once",
}

// take repeats one call. The end of an operation is ignored if its beginning is not recorded.
func (l *retracedLife) take(step Step) {
	switch c := step.Call.(type) {
	case calls.Store:
		l.store(c)
	case calls.Delete:
		l.delete(c)
	case calls.Set:
		l.set(c)
	case calls.Vote:
		l.probe.ReadsVote(l.run.name(calls.ServerID(c.Address)))
	case calls.Apply:
		l.apply(c)
	case calls.Return:
		l.addResult(c)
	case calls.Applied:
		l.endApply()
	case calls.Capture:
		l.capture(c)
	case calls.Snapshot:
		l.snapshot(c)
	case calls.Restore:
		l.restore(c)
	case calls.Propose:
		l.propose(c)
	case calls.Done:
		l.done(c)
	case calls.Send:
		l.send(c)
	case calls.Receive:
		l.receive(c, step.Sender)
	case calls.Take:
		l.messages.received[c.Op].process()
	case calls.Answer:
		l.answer(c)
	case calls.Commit:
		l.probe.Commits(c.Index)
		l.backupCommitted(c.Index)
	case calls.Become:
		l.become(raft.RaftState(c.Role))
	case calls.Follow:
		l.probe.Follows(l.run.name(c.Leader))
	case calls.Find:
		l.probe.Finds(l.run.configuration(c.Configuration))
	case calls.Line:
		l.line(c)
	case calls.Panic:
		l.panics(c)
	case calls.Reject:
		l.reject(c)
	case calls.Refuse:
		l.run.refuse(c)
	case calls.EndTest:
		l.probe.Machine().Attr(catalog.AttrTestEnded, 1)
	case calls.Fail:
		l.run.failure.take(step.At, c)
	case calls.Mark:
		l.buffer.NoteOf(catalog.NoteMark, 0, c.Text)
	}
}

func (l *retracedLife) become(role raft.RaftState) {
	l.probe.Becomes(role)
	if role != raft.Leader {
		l.failInFlight(raft.ErrLeadershipLost) // raft.go, runLeader
		l.endBackup(raft.ErrLeadershipLost)
	}
	if role == raft.Shutdown { // the stretch lasts as long as clients still get answers
		l.probe.Stop(endState(ShutDown))
	}
}

// await keeps the function that ends an operation.
func (l *retracedLife) await(op calls.Op, end func(calls.Done)) {
	if len(l.open) < openCallsMax {
		l.open[op] = end
	}
}

func (l *retracedLife) done(c calls.Done) {
	if end := l.open[c.Op]; end != nil {
		delete(l.open, c.Op)
		end(c)
	}
}

// errorOf returns the error with a text, or nil. It knows the errors of raft that a probe looks for.
func errorOf(text string) error {
	if text == "" {
		return nil
	}
	for _, err := range [...]error{raft.ErrLogNotFound, raft.ErrNotLeader, raft.ErrEnqueueTimeout, raft.ErrLeadershipTransferInProgress,
		raft.ErrPipelineShutdown} {
		if text == err.Error() {
			return err
		}
	}
	return errors.New(text)
}
