package cluster

import (
	"runtime"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"raftscope/engine/internal/fault"
	"raftscope/engine/probe"
	"raftscope/internal/kv"
	"raftscope/sm"
)

// timedStore is the state machine. Applying an entry takes simulated time.
type timedStore struct {
	*kv.Store
	life *life
}

// Apply implements raft.FSM.
func (s *timedStore) Apply(log *raft.Log) any {
	defer s.life.seed()
	if !s.life.spendApply() {
		return nil
	}
	s.life.reached = max(s.life.reached, log.Index)
	return s.Store.Apply(log)
}

// StoreConfiguration implements raft.ConfigurationStore.
func (s *timedStore) StoreConfiguration(index uint64, c raft.Configuration) {
	defer s.life.seed()
	if s.life.spendApply() {
		s.life.reached = max(s.life.reached, index)
		s.Store.StoreConfiguration(index, c)
	}
}

// applying is the entry that raft's FSM goroutine is applying. Only that goroutine uses it.
type applying struct {
	op   *fault.Op
	took time.Duration
}

// beginApply begins to apply an entry. It returns when that will be done, or zero if it is held.
func (l *life) beginApply(entry *sm.Machine) (due sm.Time) {
	op := l.world.faults.Begin(fault.What{Class: fault.FSM, Kind: "fsm", Node: l.node.name}, l.node.apply)
	took := l.node.apply.Draw(l.world.cfg.Apply.Plus(op.Extra()))
	if entry != nil {
		op.SetMachine(entry, nil)
	}
	l.applying = applying{op, took}
	if !op.HasDue() || took == 0 {
		return 0
	}
	return l.world.clock.at(time.Now().Add(took))
}

// spendApply waits until the entry is applied. Without a probe, nobody has called beginApply. If
// the life ends, so does the goroutine, unless raft still needs it. Then spendApply returns false.
func (l *life) spendApply() bool {
	if l.applying.op == nil && l.probe != nil {
		return !l.isDead() // the entry is untracked, so no event could explain the wait
	}
	if l.applying.op == nil {
		l.beginApply(nil)
	}
	a := l.applying
	l.applying = applying{}
	defer a.op.End()
	applied := a.op.Wait(a.took, l.dead) == fault.Arrived
	if !applied && !l.probe.AwaitsRestore() {
		runtime.Goexit()
	}
	return applied
}

// bareStore is a store with a simulated disk but without a probe. It is for measuring what the
// probe costs.
type bareStore struct {
	*raftboltdb.BoltStore
	disk *disk
}

func (b bareStore) do(call func() error) error {
	return b.disk.Do(probe.Op{Main: true}, func(sm.Time) {}, call)
}

// StoreLogs implements raft.LogStore.
func (b bareStore) StoreLogs(logs []*raft.Log) error {
	return b.do(func() error { return b.BoltStore.StoreLogs(logs) })
}

// DeleteRange implements raft.LogStore.
func (b bareStore) DeleteRange(from, to uint64) error {
	return b.do(func() error { return b.BoltStore.DeleteRange(from, to) })
}

// Set implements raft.StableStore.
func (b bareStore) Set(key, val []byte) error {
	return b.do(func() error { return b.BoltStore.Set(key, val) })
}

// SetUint64 implements raft.StableStore.
func (b bareStore) SetUint64(key []byte, val uint64) error {
	return b.do(func() error { return b.BoltStore.SetUint64(key, val) })
}
