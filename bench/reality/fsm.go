package main

import (
	"bytes"
	"errors"
	"io"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/kv"
	"raftscope/internal/base/quantity"
)

// slowFSM is a state machine that follows the node's rules for the kind fsm. It skips the padding of large entries and
// snapshots, because decoding it would measure the processor.
type slowFSM struct {
	*kv.Store
	rules        *disk
	snapshotSize quantity.Size
	late         time.Duration // how much too long it has slept so far
}

// Apply implements raft.FSM. Every sleep takes a little too long, and over a queue of entries that would add up. So the
// next one is shorter.
func (f *slowFSM) Apply(log *raft.Log) any {
	if takes, _ := f.rules.apply("fsm"); takes > 0 {
		start := time.Now()
		time.Sleep(takes - f.late)
		f.late += time.Since(start) - takes
	}
	bare := *log
	bare.Data, _, _ = bytes.Cut(log.Data, []byte{0})
	return f.Store.Apply(&bare)
}

// Snapshot implements raft.FSM.
func (f *slowFSM) Snapshot() (raft.FSMSnapshot, error) {
	s := &paddedSnapshot{size: int(f.snapshotSize)}
	return s, f.Save(&s.contents)
}

// Restore implements raft.FSM.
func (f *slowFSM) Restore(r io.ReadCloser) error {
	defer r.Close()
	if err := f.Store.Restore(io.NopCloser(r)); err != nil {
		return err
	}
	_, err := io.Copy(io.Discard, r)
	return err
}

// paddedSnapshot is the contents of the store, with zeros after them up to a size.
type paddedSnapshot struct {
	contents bytes.Buffer
	size     int
}

// Persist implements raft.FSMSnapshot.
func (s *paddedSnapshot) Persist(sink raft.SnapshotSink) error {
	zeros := make([]byte, 64<<10)
	_, err := sink.Write(s.contents.Bytes())
	for left := s.size - s.contents.Len(); left > 0 && err == nil; left -= len(zeros) {
		_, err = sink.Write(zeros[:min(left, len(zeros))])
	}
	if err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

// Release implements raft.FSMSnapshot.
func (s *paddedSnapshot) Release() {}
