package app

import (
	"errors"
	"fmt"
	"reflect"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// TwinRule is something that a twin tests.
type TwinRule string

// The rules of a twin.
const (
	SnapshotRestores TwinRule = "snapshot-restores"
	SnapshotFrozen   TwinRule = "snapshot-frozen"
	RestoreReplaces  TwinRule = "restore-replaces"
	AppliedOnce      TwinRule = "applied-once"
	Panics           TwinRule = "fsm-returns"
	OwnSnapshots     TwinRule = "snapshot-store"
	Unseen           TwinRule = "state-visible"
)

// TwinViolation is a test that failed at an entry.
type TwinViolation struct {
	Rule  TwinRule
	Index uint64
	Text  string // begins with the field, if there is one
}

func (v *TwinViolation) Error() string { return v.Text }

func violation(rule TwinRule, format string, args ...any) error {
	return &TwinViolation{Rule: rule, Text: fmt.Sprintf(format, args...)}
}

// A test costs as much as reading the state many times. So a twin tests every command only while its budget
// lasts, which covers a shrunk scenario. After that, tests add a constant share to the cost of comparing.
const (
	testsMin   = 8     // for any state
	testBudget = 4_000 // in fields
	testCost   = 100   // besides the fields of the state
	testPeriod = 31    // commands. It is prime, so that it does not keep step with a workload

	sleepMax = time.Second
)

// Twin is a state machine that belongs to no node. It gets each entry once, and its snapshots are tested
// without faults. So the tests cannot disturb a node, even if Snapshot has side effects.
type Twin struct {
	stateReader
	spares *SpareFactory
	own    *Spare

	answer  any   // of own, to its last entry
	unsaved error // why its Persist has failed

	slept     time.Duration // in ifQuick
	followers []*twinFollower
	retired   []*twinFollower // they get no more entries, see Drift
	erratic   bool            // equal histories have had different effects, so followers prove nothing. The nodes will differ too

	commands, spent int
	tests           int  // of commands
	recruits        int  // followers so far
	aborted         int  // snapshots so far
	snapshots       int  // that were taken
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
	t := &Twin{app: a, walker: walkerOf(a), spares: NewSpareFactory(a, dir, OfTwin)}
	var err error
	if t.own, err = t.spares.New(Current); err != nil {
		return nil, err
	}

	// The first node then runs another release. What App.State shows of that difference must be compared.
	if a.State != nil && a.Old != nil {
		return t, t.withNew(func(other *Spare) error {
			t.learnLocal(t.own.FSM, other.FSM)
			return nil
		})
	}
	t.learnLocal(t.own.FSM, first)
	return t, nil
}

// withNew runs a test on a new state machine.
func (t *Twin) withNew(test func(*Spare) error) error {
	in, err := t.spares.New(Current)
	if err != nil {
		return err
	}
	err = in.after(test(in))
	in.Discard()
	return err
}

// after notes a panic in any call, such as App.State. It returns err.
func (s *Spare) after(err error) error {
	if _, panicked := errors.AsType[*Panic](err); panicked {
		s.panicked = true
	}
	return err
}

// Apply applies and tests a command or a configuration, unless its index is old. Only the first violation is returned.
// If another call is still running, that one takes over the entry.
func (t *Twin) Apply(log *raft.Log) *TwinViolation {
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
		err = t.own.after(t.take(log))
		in.Lock()
		in.busy, in.done = false, err != nil
	}
	in.Unlock()
	if err == nil {
		return nil
	}
	if bug := t.spares.storeBug; bug != nil { // the failed test is only its consequence
		err = violation(OwnSnapshots, "%v", bug)
	}
	return &TwinViolation{ruleOf(err, Panics), log.Index, err.Error()}
}

// ruleOf returns the rule that an error of a test breaks.
func ruleOf(err error, otherwise TwinRule) TwinRule {
	if v, ok := errors.AsType[*TwinViolation](err); ok {
		return v.Rule
	}
	if p, panicked := errors.AsType[*Panic](err); panicked {
		return p.Rule()
	}
	if errors.Is(err, errTooLarge) {
		return Unseen
	}
	return otherwise
}

func (t *Twin) take(log *raft.Log) (err error) {
	var now *snapshotImage
	if t.isDue(log) {
		now, err = t.test(log)
	} else {
		err = t.apply(log)
	}
	if err == nil {
		err = t.ifQuick(func() error { return t.follow(log) })
	}
	if err != nil || now == nil || t.erratic {
		return err
	}
	return t.ifQuick(func() error { return t.addFollower(now) })
}

// ifQuick runs a test of followers or aborts, unless those have used up their virtual time. A node waits for the twin,
// so an app that sleeps would otherwise stall its cluster.
func (t *Twin) ifQuick(test func() error) error {
	if t.slept >= sleepMax {
		return nil
	}
	began := time.Now()
	defer func() { t.slept += time.Since(began) }()
	return test()
}

// isDue counts a command, and reports whether to test it.
func (t *Twin) isDue(log *raft.Log) bool {
	if log.Type != raft.LogCommand {
		return false
	}
	t.commands++
	return t.commands <= testsMin || t.spent < testBudget || t.commands%testPeriod == 0
}

func (t *Twin) apply(log *raft.Log) (err error) {
	t.answer, err = t.own.Apply(log)
	return err
}

// Comparable fails if the state of a node's state machine cannot be compared with that of the current release.
// Fields of different types may have the same meaning under other names, or the reverse.
func (t *Twin) Comparable(fsm raft.FSM, r Release) error {
	if r == Current || t.app.State != nil || reflect.TypeOf(fsm) == reflect.TypeOf(t.own.FSM) {
		return nil
	}
	return fmt.Errorf("App.Old returns a %T, but App.New a %T. Set App.State to a function that returns the data of both in the same form", fsm, t.own.FSM)
}
