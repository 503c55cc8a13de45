package app

import (
	"errors"
	"fmt"
	"sync"

	"github.com/hashicorp/raft"
)

// Rule is something that a twin tests.
type Rule string

// The rules of a twin.
const (
	SnapshotRestores Rule = "snapshot-restores"
	SnapshotFrozen   Rule = "snapshot-frozen"
	RestoreReplaces  Rule = "restore-replaces"
	AppliedOnce      Rule = "applied-once"
	Panics           Rule = "fsm-returns"
	Unseen           Rule = "state-visible"
)

// Violation is a test that failed at an entry.
type Violation struct {
	Rule        Rule
	Term, Index uint64
	Text        string // begins with the field, if there is one
}

func (v *Violation) Error() string { return v.Text }

func violation(rule Rule, format string, args ...any) error {
	return &Violation{Rule: rule, Text: fmt.Sprintf(format, args...)}
}

// A test costs as much as reading the state many times. So a twin tests every command only while its budget
// lasts, which covers a shrunk scenario. After that, tests add a constant share to the cost of comparing.
const (
	testsMin   = 8     // for any state
	testBudget = 4_000 // in fields
	testCost   = 100   // besides the fields of the state
	testPeriod = 31    // commands. It is prime, so that it does not keep step with a workload
)

// Twin is a state machine that belongs to no node. It gets each entry once, and its snapshots are tested
// without faults. So the tests cannot disturb a node, even if Snapshot has side effects.
type Twin struct {
	reader
	spares *Spares
	own    *Spare

	commands, spent int
	snapshots       int  // that were taken
	refusals        int  // of Snapshot
	changed         bool // a command has changed what raftscope sees

	inbox struct {
		sync.Mutex
		logs []*raft.Log
		last uint64
		busy bool // a goroutine works through logs
		done bool // a test has failed
	}
}

// NewTwin returns a twin that keeps its files below dir. It fails if App.New does.
// first is the new state machine of the first node. It shows which fields belong to a node.
func NewTwin(a *App, dir string, first raft.FSM) (*Twin, error) {
	t := &Twin{reader: reader{app: a, walker: newWalker()}, spares: NewSpares(a, dir)}
	var err error
	if t.own, err = t.spares.New(Current); err != nil {
		return nil, err
	}
	if a.State == nil {
		t.learnLocal(t.own.FSM, first)
	}
	return t, nil
}

// Close closes the twin's state machine, and removes its files.
func (t *Twin) Close() { t.own.Discard() }

// withNew runs a test on a new state machine.
func (t *Twin) withNew(test func(*Spare) error) error {
	in, err := t.spares.New(Current)
	if err != nil {
		return err
	}
	err = test(in)
	in.after(err)
	in.Discard()
	return err
}

// after notes a panic in any call, such as App.State.
func (s *Spare) after(err error) {
	if _, panicked := errors.AsType[*Panic](err); panicked {
		s.panicked = true
	}
}

// Apply applies and tests a command or a configuration, unless its index is old. Only the first violation is returned.
// If another call is still running, that one takes over the entry.
func (t *Twin) Apply(log *raft.Log) *Violation {
	in := &t.inbox
	in.Lock()
	if in.done || log.Index <= in.last {
		in.Unlock()
		return nil
	}
	in.logs, in.last = append(in.logs, log), log.Index
	var err error
	for !in.busy && !in.done && len(in.logs) > 0 {
		log, in.logs, in.busy = in.logs[0], in.logs[1:], true
		in.Unlock() // the user's code may sleep
		err = t.take(log)
		t.own.after(err)
		in.Lock()
		in.busy, in.done = false, err != nil
	}
	in.Unlock()
	if err == nil {
		return nil
	}
	rule := Panics
	if v, ok := errors.AsType[*Violation](err); ok {
		rule = v.Rule
	} else if errors.Is(err, ErrTooLarge) {
		rule = Unseen
	}
	return &Violation{rule, log.Term, log.Index, err.Error()}
}

func (t *Twin) take(log *raft.Log) error {
	if log.Type == raft.LogCommand {
		if t.commands++; t.commands <= testsMin || t.spent < testBudget || t.commands%testPeriod == 0 {
			return t.test(log)
		}
	}
	return apply(t.own, log)
}

// apply is Spare.Apply without the answer.
func apply(s *Spare, log *raft.Log) error {
	_, err := s.Apply(log)
	return err
}
