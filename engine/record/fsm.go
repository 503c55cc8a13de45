package record

import (
	"io"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/engine/record/calls"
)

// stateMachine records what raft gives to the application's state machine. Raft calls it on one goroutine at a time.
type stateMachine struct {
	tap.Original
	inner          raft.FSM
	batching       raft.BatchingFSM        // inner, or nil
	configurations raft.ConfigurationStore // inner, or nil
	life           *life
	entries        []calls.Entry // of the Apply in progress
}

func (l *life) wrapFSM(inner raft.FSM) raft.FSM {
	f := &stateMachine{Original: tap.Original{Value: inner}, inner: inner, life: l}
	f.batching, _ = inner.(raft.BatchingFSM)
	f.configurations, _ = inner.(raft.ConfigurationStore)
	switch {
	case f.batching != nil && f.configurations != nil:
		return f
	case f.batching != nil:
		return struct {
			raft.BatchingFSM
			tap.Original
		}{f, f.Original}
	case f.configurations != nil:
		return struct {
			raft.ConfigurationStore
			tap.Original
		}{f, f.Original}
	}
	return struct {
		raft.FSM
		tap.Original
	}{f, f.Original}
}

// Apply implements raft.FSM.
func (f *stateMachine) Apply(log *raft.Log) (response any) {
	f.describe(log)
	f.begin()
	f.life.guardEntries("FSM.Apply", log.Index, log.Index, func() { response = f.inner.Apply(log) })
	if f.life.server.InTest {
		f.life.responded(&f.entries[0], response)
	}
	f.end()
	return response
}

// ApplyBatch implements raft.BatchingFSM.
func (f *stateMachine) ApplyBatch(logs []*raft.Log) (responses []any) {
	if len(logs) == 0 {
		return f.batching.ApplyBatch(logs)
	}
	f.describe(logs...)
	f.begin()
	f.life.guardEntries("FSM.ApplyBatch", logs[0].Index, logs[len(logs)-1].Index, func() { responses = f.batching.ApplyBatch(logs) })
	if f.life.server.InTest && len(responses) == len(logs) { // otherwise raft panics
		for i := range f.entries {
			f.life.responded(&f.entries[i], responses[i])
		}
	}
	f.end()
	return responses
}

// StoreConfiguration implements raft.ConfigurationStore.
func (f *stateMachine) StoreConfiguration(index uint64, configuration raft.Configuration) {
	f.describe(&raft.Log{Index: index, Type: raft.LogConfiguration})
	f.begin()
	f.life.guardEntries("FSM.StoreConfiguration", index, index, func() { f.configurations.StoreConfiguration(index, configuration) })
	f.end()
}

// describe sets the entries. It comes before the call, because the state machine may change or keep what it gets.
func (f *stateMachine) describe(logs ...*raft.Log) {
	f.entries = f.entries[:0]
	for i, log := range logs {
		f.entries = append(f.entries, entryOf(log))
		f.life.recorder.addContents(&f.entries[i], log)
	}
}

func (f *stateMachine) begin() {
	l := f.life
	l.lock()
	defer l.unlock()
	add(l, calls.Apply{Entries: f.entries})
	l.applying = l.recording
	l.state.Applied = f.entries[len(f.entries)-1].Index
}

func (f *stateMachine) end() {
	l := f.life
	if !l.on.Load() {
		return
	}
	l.lock()
	if l.applying {
		add(l, calls.Applied{})
		l.applying = false
	}
	slow := l.overdue()
	l.writes.forgetUpTo(l.state.Applied)
	l.unlock()
	l.report(slow)
}

// Snapshot implements raft.FSM.
func (f *stateMachine) Snapshot() (s raft.FSMSnapshot, err error) {
	op := f.life.beginCapture()
	f.life.guard("FSM.Snapshot", func() { s, err = f.inner.Snapshot() })
	f.life.finish(op, f.life.errorText(err))
	if err != nil {
		return s, err
	}
	return fsmSnapshot{s, f.life}, nil
}

// Restore implements raft.FSM.
func (f *stateMachine) Restore(snapshot io.ReadCloser) (err error) {
	f.life.beginRestore()
	f.life.guard("FSM.Restore", func() { err = f.inner.Restore(snapshot) })
	f.life.endRestore(f.life.errorText(err))
	return err
}
