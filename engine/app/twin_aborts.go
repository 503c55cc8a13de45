package app

import (
	"errors"
	"fmt"
	"math"
	"strings"

	"github.com/hashicorp/raft"
)

// snapshotAbort is a way in which a snapshot comes to nothing.
type snapshotAbort struct {
	when string
	room func(size int) int // on the disk, for a snapshot of that size. It is nil if Persist is not called
}

var aborts = []snapshotAbort{
	{"raft releases a snapshot without calling Persist", nil},
	{"the sink's first Write fails", func(int) int { return 0 }},
	{"the sink's Close fails", func(int) int { return math.MaxInt }},
	{"the sink's Write fails midway", func(size int) int { return size / 2 }},
	{"the sink's last Write fails", func(size int) int { return max(size-1, 0) }},
}

// abortPeriod is the number of tests per abort, once each abort has had its turn.
const abortPeriod = 4

// errSwallowed means that raft takes a failed snapshot for a good one.
var errSwallowed = errors.New("Persist returns no error")

// testAbort aborts a snapshot of a spare that has the state before a command. The command and the next snapshot must still work.
func (t *Twin) testAbort(before *snapshotImage, log *raft.Log, after *snapshotImage) error {
	if before == nil || t.aborted >= len(aborts) && t.tests%abortPeriod != 0 {
		return nil
	}
	a := aborts[t.aborted%len(aborts)]
	if t.aborted++; t.own.store != nil {
		a = aborts[0] // the sinks of its own store cannot be made to fail
	}
	continues := func(s *Spare) error { return t.continues(s, log, after.state) }
	trial := func(s *Spare) error {
		if err := s.restoreImage(before); err != nil {
			return err
		}
		if a.room == nil {
			return s.skipPersist(continues)
		}
		return s.fillDisk(a.room(len(before.data)), continues)
	}
	control := func(s *Spare) error {
		if err := s.restoreImage(before); err != nil {
			return err
		}
		_, _ = s.Save() // it may refuse
		return continues(s)
	}
	switch err := t.withNew(trial); {
	case errors.Is(err, errSwallowed):
		return violation(SnapshotRestores, "%v if %s, so raft compacts its log without a snapshot", err, a.when)
	case err != nil && t.onlyFails(trial, control):
		return violation(ruleOf(err, SnapshotRestores), "%v, after %s", err, a.when)
	}
	return nil
}

// skipPersist releases a snapshot unused, and then runs a test. Package peek finds its name in the stack of a call that hangs.
func (s *Spare) skipPersist(then func(*Spare) error) error {
	snapshot, err := s.snapshot()
	if snapshot == nil {
		return err
	}
	if p := s.guard("Release", snapshot.Release); p != nil {
		return p
	}
	return then(s)
}

// fillDisk persists a snapshot on a disk that fills up, and then runs a test. Package peek knows its name too.
func (s *Spare) fillDisk(room int, then func(*Spare) error) error {
	snapshot, err := s.snapshot()
	if snapshot == nil {
		return err
	}
	sink := &fullSink{SnapshotSink: newMemorySink(s.term, s.index), room: room}
	switch p := s.guard("Persist", func() { err = persist(snapshot, sink) }); {
	case p != nil && strings.Contains(p.Error(), errDiskFull.Error()):
		return nil // it stops the server on purpose, which loses nothing
	case p != nil && strings.Contains(p.Error(), fmt.Sprintf("%T", sink)):
		return nil // it needs the sinks of its own store, and those cannot be made to fail
	case p != nil:
		return p
	case err == nil:
		return errSwallowed
	}
	return then(s)
}

// snapshot returns nil without an error if the state machine refuses.
func (s *Spare) snapshot() (snapshot raft.FSMSnapshot, err error) {
	if p := s.guard("Snapshot", func() { snapshot, err = s.FSM.Snapshot() }); p != nil || err != nil {
		return nil, p
	}
	return snapshot, nil
}

// continues applies a command. That must lead to a state, and to a snapshot that has it.
func (t *Twin) continues(s *Spare, log *raft.Log, want State) error {
	got, err := t.perform(s, followerStep{log: log})
	if err != nil {
		return err
	}
	if !got.state.Equal(want) {
		return errors.New(Contrast(want, "normally", got.state, "with the same command"))
	}
	data, err := s.Save()
	if err != nil {
		return fmt.Errorf("the next snapshot fails: %w", err)
	}
	return t.withNew(func(other *Spare) error {
		return t.restore(other, &snapshotImage{data: data, state: want}, SnapshotRestores)
	})
}

// onlyFails reports whether a trial always fails while its control passes. Then the cause is what sets them apart.
func (t *Twin) onlyFails(trial, control func(*Spare) error) bool {
	const repeats = 8
	for range repeats {
		if t.withNew(control) != nil || t.withNew(trial) == nil {
			return false
		}
	}
	return true
}
