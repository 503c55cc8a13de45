package app

import (
	"cmp"
	"errors"
	"runtime"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// image is a snapshot, and the state that it must bring back.
type image struct {
	data  []byte
	state State
}

// test applies a command between snapshots, and restores them. A nil image is one that the state machine has refused.
func (t *Twin) test(log *raft.Log) error {
	before, err := t.read(t.own.FSM)
	if err != nil {
		return err
	}
	var early, late *image // both are taken before the command, but late is persisted after it
	if t.commands == 1 {
		err = apply(t.own, log) // raft takes no snapshot of a new state machine
	} else if early, err = t.save(before.State); err == nil {
		late, err = t.applyDuringSnapshot(log, before.State)
	}
	if err != nil {
		return err
	}
	after, err := t.read(t.own.FSM)
	if err = cmp.Or(err, t.checkVisible(before, after)); err != nil {
		return err
	}
	t.spent += testCost + after.Len()
	now, err := t.save(after.State)
	if now == nil {
		return err
	}
	if err := t.checkHidden(early, now); err != nil {
		return err
	}
	err = t.withNew(func(fsm *Spare) error {
		if err := t.restore(fsm, late, SnapshotFrozen); err != nil {
			return err
		}
		if err := t.restore(fsm, now, RestoreReplaces); err != nil {
			return err
		}
		return t.repeat(fsm, log, after.State)
	})
	if err == nil {
		return nil
	}
	// A snapshot that does not even restore into a new state machine fails the other tests too.
	for _, im := range []*image{now, early} {
		if simpler := t.withNew(func(fsm *Spare) error { return t.restore(fsm, im, SnapshotRestores) }); simpler != nil {
			return simpler
		}
	}
	return err
}

// snapshot calls Snapshot. That may refuse at times, and the result is then nil.
func (t *Twin) snapshot() (s raft.FSMSnapshot, err error) {
	if p := Guard("Snapshot", func() { s, err = t.own.FSM.Snapshot() }, nil); p != nil {
		return nil, p
	}
	if err != nil {
		if t.refusals++; t.snapshots == 0 && t.refusals >= 2*testsMin {
			return nil, violation(SnapshotRestores, "Snapshot always fails: %v", err)
		}
		return nil, nil
	}
	if t.snapshots++; s == nil {
		return nil, violation(SnapshotRestores, "Snapshot returns neither a snapshot nor an error")
	}
	return s, nil
}

func (t *Twin) save(state State) (*image, error) {
	s, err := t.snapshot()
	if s == nil {
		return nil, err
	}
	return t.persist(s, state, SnapshotRestores)
}

func (t *Twin) persist(s raft.FSMSnapshot, state State, rule Rule) (im *image, err error) {
	im = &image{state: state}
	if p := Guard("Persist", func() { im.data, err = persistInMemory(s, t.own.term, t.own.index) }, nil); p != nil {
		return nil, p
	}
	if err != nil {
		return nil, violation(rule, "Persist fails: %v", err)
	}
	t.garbage.Add(4 * int64(len(im.data)+state.Size()))
	return im, nil
}

// applyDuringSnapshot calls Snapshot, Apply and then Persist. But Apply may wait until the snapshot is released.
// So a second goroutine persists it if Apply blocks. With one processor, that is the only time at which it can run.
func (t *Twin) applyDuringSnapshot(log *raft.Log, state State) (*image, error) {
	s, err := t.snapshot()
	if err != nil {
		return nil, err
	}
	if s == nil {
		return nil, apply(t.own, log)
	}
	var (
		im                 *image
		claimed            atomic.Bool
		applied, persisted = make(chan struct{}), make(chan struct{})
	)
	go func() {
		defer close(persisted)
		if runtime.GOMAXPROCS(0) > 1 {
			select {
			case <-applied:
			case <-time.After(100 * time.Millisecond):
			}
		}
		if !claimed.Swap(true) {
			im, err = t.persist(s, state, SnapshotFrozen)
		}
	}()
	panicked := apply(t.own, log)
	blocked := claimed.Swap(true)
	close(applied)
	switch {
	case panicked != nil:
		return nil, panicked
	case blocked:
		<-persisted
		return im, err
	}
	return t.persist(s, state, SnapshotFrozen)
}

// afterRestore says what each rule does with a snapshot.
var afterRestore = map[Rule]string{
	SnapshotRestores: "after Restore into a new state machine",
	SnapshotFrozen:   "after Restore, if Apply runs between Snapshot and Persist",
	RestoreReplaces:  "after Restore over older data",
}

func (t *Twin) restore(fsm *Spare, im *image, rule Rule) (err error) {
	if im == nil {
		return nil
	}
	err = fsm.Restore(im.data)
	if _, panicked := errors.AsType[*Panic](err); panicked {
		return err
	}
	if err != nil {
		return violation(rule, "Restore fails on a snapshot of %d bytes: %v", len(im.data), err)
	}
	got, err := t.StateOf(fsm.FSM)
	if err != nil || got.Equal(im.state) {
		return err
	}
	text := Contrast(im.state, "at the snapshot", got, afterRestore[rule])
	if rule == SnapshotRestores && t.mayBeShape(fsm, im, got) {
		return violation(Unseen, "%s. That may only be the shape of a tree. Return its elements from App.State", text)
	}
	return violation(rule, "%s", text)
}

// repeat applies a command again, as a client's retry does. It uses a restored state machine, which must know the command too.
func (t *Twin) repeat(fsm *Spare, log *raft.Log, once State) error {
	if !t.app.Once {
		return nil
	}
	again := *log
	again.Index += 1000 // far enough not to be mistaken for a count
	if err := apply(fsm, &again); err != nil {
		return err
	}
	twice, err := t.StateOf(fsm.FSM)
	if err != nil {
		return err
	}
	for c := range Diff(once, twice) {
		if c.New != strconv.FormatUint(again.Index, 10) { // the last applied index may advance
			return violation(AppliedOnce, "%s", c.contrast("after the command", "after its retry"))
		}
	}
	return nil
}
