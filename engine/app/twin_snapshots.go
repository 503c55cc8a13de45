package app

import (
	"cmp"
	"errors"
	"runtime"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// snapshotImage is a snapshot, and the state that it must bring back. A nil image is one that the state machine has refused.
type snapshotImage struct {
	data        []byte
	state       State
	term, index uint64
}

// test applies a command between snapshots, and restores them. It returns the snapshot after the command.
func (t *Twin) test(log *raft.Log) (now *snapshotImage, err error) {
	before, err := t.read(t.own.FSM)
	if err != nil {
		return nil, err
	}
	var early, late *snapshotImage // both are taken before the command, but late is persisted after it
	if t.tests++; t.tests == 1 {
		err = t.apply(log) // raft takes no snapshot of a new state machine
	} else if early, err = t.save(before.State); err == nil {
		late, err = t.applyDuringSnapshot(log, before.State)
	}
	if err != nil {
		return nil, err
	}
	after, err := t.read(t.own.FSM)
	if err = cmp.Or(err, t.checkVisible(before, after)); err != nil {
		return nil, err
	}
	t.spent += testCost + after.Len()
	if now, err = t.insist(after.State); now == nil {
		return nil, err
	}
	if err := t.checkHidden(early, now); err != nil {
		return nil, err
	}
	if err := t.testRestores(early, late, log, now); err != nil {
		return nil, err
	}
	return now, t.ifQuick(func() error { return t.testAbort(early, log, now) })
}

func (t *Twin) testRestores(early, late *snapshotImage, log *raft.Log, now *snapshotImage) error {
	err := t.withNew(func(fsm *Spare) error {
		if err := t.restore(fsm, late, SnapshotFrozen); err != nil {
			return err
		}
		if err := t.restore(fsm, now, RestoreReplaces); err != nil {
			return err
		}
		return t.repeat(fsm, log, now.state)
	})
	if err == nil {
		return nil
	}
	// A snapshot that does not even restore into a new state machine fails the other tests too.
	for _, im := range []*snapshotImage{now, early} {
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
		if t.snapshots == 0 && t.commands >= testsMin {
			return nil, violation(SnapshotRestores, "Snapshot always fails: %v", err)
		}
		return nil, nil
	}
	if t.snapshots++; s == nil {
		return nil, violation(SnapshotRestores, "Snapshot returns neither a snapshot nor an error")
	}
	return s, nil
}

func (t *Twin) save(state State) (*snapshotImage, error) {
	s, err := t.snapshot()
	if s == nil {
		return nil, err
	}
	return t.persist(s, t.imageOf(state), SnapshotRestores)
}

// insist is save, but Persist must not keep failing. Raft tries again too, and its log grows until it succeeds.
func (t *Twin) insist(state State) (*snapshotImage, error) {
	const tries = 3
	for range tries {
		t.unsaved = nil
		if im, err := t.save(state); t.unsaved == nil {
			return im, err
		}
	}
	return nil, violation(SnapshotRestores, "Persist fails: %v", t.unsaved)
}

// imageOf returns an image of the twin's current state, still without data.
func (t *Twin) imageOf(state State) snapshotImage {
	return snapshotImage{state: state, term: t.own.term, index: t.own.index}
}

// persist returns nil if Persist fails, as it may at times.
func (t *Twin) persist(s raft.FSMSnapshot, im snapshotImage, rule TwinRule) (_ *snapshotImage, err error) {
	switch p := Guard("Persist", func() { im.data, err = t.own.store.save(s, im.term, im.index) }, nil); {
	case p != nil:
		return nil, p
	case errors.Is(err, errCanceled):
		return nil, violation(rule, "Persist fails: %v", err)
	case err != nil:
		t.unsaved = err
		return nil, nil
	}
	t.garbage.Add(4 * int64(len(im.data)+im.state.Size()))
	return &im, nil
}

// applyDuringSnapshot calls Snapshot, Apply and then Persist. But Apply may wait until the snapshot is released.
// So a second goroutine persists it if Apply blocks. With one processor, that is the only time at which it can run.
func (t *Twin) applyDuringSnapshot(log *raft.Log, state State) (*snapshotImage, error) {
	s, err := t.snapshot()
	if err != nil {
		return nil, err
	}
	if s == nil {
		return nil, t.apply(log)
	}
	var (
		im                 *snapshotImage
		taken              = t.imageOf(state)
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
			im, err = t.persist(s, taken, SnapshotFrozen)
		}
	}()
	panicked := t.apply(log)
	blocked := claimed.Swap(true)
	close(applied)
	switch {
	case panicked != nil:
		return nil, panicked
	case blocked:
		<-persisted
		return im, err
	}
	return t.persist(s, taken, SnapshotFrozen)
}

// afterRestore says what each rule does with a snapshot.
var afterRestore = map[TwinRule]string{
	SnapshotRestores: "after Restore into a new state machine",
	SnapshotFrozen:   "after Restore, if Apply runs between Snapshot and Persist",
	RestoreReplaces:  "after Restore over older data",
}

func (s *Spare) restoreImage(im *snapshotImage) error {
	s.term, s.index = im.term, im.index
	return s.Restore(im.data)
}

func (t *Twin) restore(fsm *Spare, im *snapshotImage, rule TwinRule) error {
	if im == nil {
		return nil
	}
	return t.checkRestored(fsm, im, rule, fsm.restoreImage(im))
}

// restoreInPieces restores a snapshot into a new state machine, with short reads.
func (t *Twin) restoreInPieces(fsm *Spare, im *snapshotImage) error {
	trial := func(s *Spare) error { return t.checkRestored(s, im, SnapshotRestores, s.restore(im.data, true)) }
	control := func(s *Spare) error { return t.restore(s, im, SnapshotRestores) }
	err := fsm.after(trial(fsm))
	if err != nil && t.onlyFails(trial, control) {
		return violation(SnapshotRestores, "%v, if Read returns only a few bytes at a time (use io.ReadFull or io.ReadAll)", err)
	}
	return err
}

// checkRestored checks a state machine whose Restore has returned err.
func (t *Twin) checkRestored(fsm *Spare, im *snapshotImage, rule TwinRule, err error) error {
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
	if len(im.data) == 0 {
		text += ". Persist has written a snapshot of 0 bytes"
	}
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
	if _, err := fsm.Apply(&again); err != nil {
		return err
	}
	twice, err := t.StateOf(fsm.FSM)
	if err != nil {
		return err
	}
	changed := slices.DeleteFunc(slices.Collect(Diff(once, twice)), func(c FieldChange) bool {
		return c.New == strconv.FormatUint(again.Index, 10) // the last applied index may advance
	})
	if len(changed) == 0 {
		return nil
	}
	return violation(AppliedOnce, "%s", choose(slices.Values(changed)).Contrast("after the command", "after its retry"))
}
