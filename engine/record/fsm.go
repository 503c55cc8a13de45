package record

import (
	"io"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/internal/servers/calls"
)

// stateMachine records what raft gives to the application's state machine. Raft calls it on one goroutine at a time.
type stateMachine struct {
	tap.Original
	inner          raft.FSM
	batching       raft.BatchingFSM        // inner, or nil
	configurations raft.ConfigurationStore // inner, or nil
	life           *life
	indexes        []uint64 // of the Apply in progress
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
	f.indexes = append(f.indexes[:0], log.Index)
	f.begin()
	f.life.guardEntries("FSM.Apply", log.Index, log.Index, func() { response = f.inner.Apply(log) })
	if f.life.server.InTest {
		f.life.responded(log.Index, response)
	}
	f.end()
	return response
}

// ApplyBatch implements raft.BatchingFSM.
func (f *stateMachine) ApplyBatch(logs []*raft.Log) (responses []any) {
	if len(logs) == 0 {
		return f.batching.ApplyBatch(logs)
	}
	f.indexes = f.indexes[:0]
	for _, log := range logs {
		f.indexes = append(f.indexes, log.Index)
	}
	f.begin()
	f.life.guardEntries("FSM.ApplyBatch", logs[0].Index, logs[len(logs)-1].Index, func() { responses = f.batching.ApplyBatch(logs) })
	if f.life.server.InTest && len(responses) == len(logs) { // otherwise raft panics
		for i, index := range f.indexes {
			f.life.responded(index, responses[i])
		}
	}
	f.end()
	return responses
}

// StoreConfiguration implements raft.ConfigurationStore.
func (f *stateMachine) StoreConfiguration(index uint64, configuration raft.Configuration) {
	f.indexes = append(f.indexes[:0], index)
	f.begin()
	f.life.guardEntries("FSM.StoreConfiguration", index, index, func() { f.configurations.StoreConfiguration(index, configuration) })
	f.end()
}

func (f *stateMachine) begin() {
	l := f.life
	l.lock()
	defer l.unlock()
	add(l, calls.Apply{Indexes: f.indexes})
	l.applying = l.recording
	l.state.Applied = f.indexes[len(f.indexes)-1]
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
	f.life.finish(op, errorText(err))
	if err != nil {
		return s, err
	}
	return fsmSnapshot{s, f.life}, nil
}

// Restore implements raft.FSM.
func (f *stateMachine) Restore(snapshot io.ReadCloser) (err error) {
	f.life.beginRestore()
	f.life.guard("FSM.Restore", func() { err = f.inner.Restore(snapshot) })
	f.life.endRestore(errorText(err))
	return err
}
