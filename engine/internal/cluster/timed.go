package cluster

import (
	"fmt"
	"runtime"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/fault"
	"raftscope/internal/kv"
	"raftscope/sm"
)

// fsm returns the state machine for raft.
func (l *life) fsm() raft.FSM {
	s := &timedStore{l.store, l}
	if l.world.cfg.Batching {
		return l.probe.FSM(batchingStore{s})
	}
	return l.probe.FSM(s)
}

// timedStore is the state machine. Each call that applies entries takes simulated time, and faults
// can hit it.
type timedStore struct {
	*kv.Store
	life *life
}

// Apply implements raft.FSM.
func (s *timedStore) Apply(log *raft.Log) any { return s.apply(log)[0] }

// StoreConfiguration implements raft.ConfigurationStore.
func (s *timedStore) StoreConfiguration(index uint64, c raft.Configuration) {
	defer s.life.seed()
	if outcome, _ := s.life.spendApply(); outcome != fault.Ended {
		s.life.reached = max(s.life.reached, index)
		s.Store.StoreConfiguration(index, c)
	}
}

// Snapshot implements raft.FSM. If the life ends, it returns an error: raft's snapshot goroutine waits for the result even
// after a shutdown (snapshot.go, takeSnapshot).
func (s *timedStore) Snapshot() (raft.FSMSnapshot, error) {
	l := s.life
	if takes := l.world.cfg.Capture; takes.Hi > 0 {
		defer l.seed()
		took := l.node.apply.Draw(takes)
		defer l.probe.BeginCapture(l.world.clock.at(time.Now().Add(took)))()
		if !l.sleep(took) {
			return nil, errNodeDown
		}
	}
	return s.Store.Snapshot()
}

// batchingStore is the state machine with fsm-batch=on. A batch is like one transaction: it takes
// as long as one entry, and a fault hits all of it.
type batchingStore struct{ *timedStore }

// ApplyBatch implements raft.BatchingFSM.
func (s batchingStore) ApplyBatch(logs []*raft.Log) []any { return s.apply(logs...) }

// apply applies entries in one operation, and returns a response for each.
func (s *timedStore) apply(logs ...*raft.Log) []any {
	defer s.life.seed()
	responses := make([]any, len(logs))
	outcome, err := s.life.spendApply()
	if outcome == fault.Ended {
		return responses
	}
	for i, log := range logs {
		s.life.reached = max(s.life.reached, log.Index)
		switch {
		case log.Type == raft.LogConfiguration:
			s.Store.StoreConfiguration(log.Index, raft.DecodeConfiguration(log.Data))
		case outcome == fault.Failed:
			s.Skip(log)
			responses[i] = fmt.Errorf("apply entry %d/%d: %w", log.Term, log.Index, err)
		case outcome == fault.Corrupted:
			responses[i] = s.Corrupt(log)
		default:
			responses[i] = s.Store.Apply(log)
		}
	}
	return responses
}

// applying is the call that raft's FSM goroutine is making. Only that goroutine uses it.
type applying struct {
	op   *fault.Op
	took time.Duration
}

// beginApply begins to apply entries. It returns when that will be done, or zero if it is held.
func (l *life) beginApply(logs []*raft.Log, entries []*sm.Machine) (due sm.Time) {
	commands := slices.ContainsFunc(logs, func(log *raft.Log) bool { return log.Type == raft.LogCommand })
	op := l.world.faults.Begin(fault.What{Class: fault.FSM, Kind: "fsm", Node: l.node.name, Configuration: !commands}, l.node.apply)
	took := l.node.apply.Draw(l.world.cfg.Apply.Plus(op.Extra()))
	if len(entries) > 0 {
		op.SetMachine(fault.Batch(entries), nil)
	}
	l.applying = applying{op, took}
	if !op.HasDue() || took == 0 {
		return 0
	}
	return l.world.clock.at(time.Now().Add(took))
}

// spendApply waits until the call is over, and returns its outcome and injected error. Without a
// probe, nobody has called beginApply. If the life ends, so does the goroutine, unless raft still
// needs it. Then the outcome is fault.Ended.
func (l *life) spendApply() (fault.Outcome, error) {
	switch {
	case l.applying.op != nil:
	case l.probe == nil:
		l.beginApply(nil, nil)
	case l.isDead():
		return fault.Ended, nil
	default:
		return fault.Arrived, nil // the entries are untracked, so no event could explain the wait
	}
	a := l.applying
	l.applying = applying{}
	defer a.op.End()
	outcome := a.op.Wait(a.took, l.dead)
	if outcome == fault.Ended && !l.probe.AwaitsRestore() {
		runtime.Goexit()
	}
	return outcome, a.op.Err()
}
