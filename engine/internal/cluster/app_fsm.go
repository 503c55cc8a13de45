package cluster

import (
	"io"
	"runtime"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/fault"
	"raftscope/engine/probe"
	"raftscope/sm"
)

// fsm returns the state machine for raft, with exactly the optional interfaces that the application has.
func (l *life) fsm() raft.FSM {
	s := &timedFSM{l.machine, l.machine, l}
	switch batches, configurations := l.machine.Offers(); {
	case batches && configurations:
		return l.probe.FSM(s)
	case batches:
		return l.probe.FSM(struct {
			raft.BatchingFSM
			observedFSM
		}{s, s})
	case configurations:
		return l.probe.FSM(struct {
			raft.ConfigurationStore
			observedFSM
		}{s, s})
	}
	return l.probe.FSM(struct {
		raft.FSM
		observedFSM
	}{s, s})
}

// observedFSM is what the probe asks of a state machine.
type observedFSM interface {
	probe.Hasher
	probe.Annotator
}

// timedFSM is the state machine. Each call that applies entries takes simulated time, and faults
// can hit it.
type timedFSM struct {
	probe.Hasher
	probe.Annotator
	life *life
}

// Apply implements raft.FSM.
func (s *timedFSM) Apply(log *raft.Log) any { return s.ApplyBatch([]*raft.Log{log})[0] }

// Restore implements raft.FSM. It takes its time on the disk.
func (s *timedFSM) Restore(r io.ReadCloser) error { return s.life.machine.Restore(r) }

// StoreConfiguration implements raft.ConfigurationStore.
func (s *timedFSM) StoreConfiguration(index uint64, c raft.Configuration) {
	l := s.life
	defer l.seed()
	defer l.server.failIfDead(index)
	if outcome, _ := l.spendApply(); outcome != fault.Ended {
		l.machine.StoreConfiguration(index, c)
	}
}

// Snapshot implements raft.FSM. If the life ends, it returns an error: raft's snapshot goroutine waits for the result even
// after a shutdown (snapshot.go, takeSnapshot).
func (s *timedFSM) Snapshot() (raft.FSMSnapshot, error) {
	l := s.life
	if takes := l.world.cfg.Capture; takes.Hi > 0 {
		defer l.seed()
		took := l.node.apply.Draw(takes)
		defer l.probe.BeginCapture(l.world.clock.at(time.Now().Add(took)))()
		if !l.sleep(took) {
			return nil, errNodeDown
		}
	}
	return l.machine.Snapshot()
}

// ApplyBatch implements raft.BatchingFSM. A batch is like one transaction: it takes as long as one entry, and a
// fault hits all of it.
func (s *timedFSM) ApplyBatch(logs []*raft.Log) []any {
	defer s.life.seed()
	defer s.life.server.failIfDead(logs[len(logs)-1].Index)
	outcome, err := s.life.spendApply()
	if outcome == fault.Ended {
		return make([]any, len(logs))
	}
	s.life.reached.Store(logs[len(logs)-1].Index)
	return s.life.machine.apply(logs, outcome, err)
}

// applyCall is the call that raft's FSM goroutine is making. Only that goroutine uses it.
type applyCall struct {
	op   *fault.Op
	took time.Duration
}

// beginApply begins to apply entries. It returns when that will be done, or zero if it is held.
func (l *life) beginApply(logs []*raft.Log, entries []*sm.Machine) (due sm.Time) {
	commands := slices.ContainsFunc(logs, func(log *raft.Log) bool { return log.Type == raft.LogCommand })
	op := l.world.faults.Begin(fault.OpInfo{Class: fault.FSM, Kind: "fsm", Node: l.node.name, Configuration: !commands})
	took := l.node.apply.Draw(l.world.cfg.Apply) + op.Extra()
	if len(entries) > 0 {
		op.SetMachine(fault.MachineBatch(entries), nil)
	}
	l.applying = applyCall{op, took}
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
	l.applying = applyCall{}
	defer a.op.End()
	outcome := a.op.Wait(a.took, l.dead)
	if outcome == fault.Ended && !l.probe.AwaitsRestore() {
		runtime.Goexit()
	}
	return outcome, a.op.Err()
}
