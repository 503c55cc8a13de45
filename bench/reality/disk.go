package main

import (
	"errors"
	"io"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"raftscope/internal/base/quantity"
	"raftscope/replay/grammar"
)

// disk slows down a real node's files as the embedded cluster's disk does. The
// log, the term and the vote are in one bbolt file, which takes one write at a
// time. Snapshots are files of their own.
type disk struct {
	time grammar.DelayRange
	rate quantity.Rate
	bolt sync.Mutex // held during a write

	mu      sync.Mutex
	rules   []grammar.Fault
	appends []int // how many entries each write had
}

func newDisk(opt grammar.Cluster) *disk { return &disk{time: opt.Disk, rate: opt.DiskRate} }

// add adds a rule: from now on, operations of a kind take longer or fail.
func (d *disk) add(rule grammar.Fault) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.rules = append(d.rules, rule)
}

// spend sleeps for as long as an operation of a kind takes. It returns an error if the
// operation is to fail.
func (d *disk) spend(kind string) error {
	took, err := d.apply(kind)
	time.Sleep(draw(d.time) + took)
	return err
}

// transfer sleeps until some bytes have passed at the disk's rate. The time since the real call began is part of that, or the disk
// would be slower than the workload says.
func (d *disk) transfer(bytes int64, began time.Time) {
	time.Sleep(timeFor(bytes, d.rate) - time.Since(began))
}

// apply applies all rules to an operation. It returns the time that they add.
func (d *disk) apply(kind string) (took time.Duration, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for i := range d.rules {
		rule := &d.rules[i]
		if rule.Ops.Kind != kind {
			continue
		}
		if rule.Verb == grammar.Fail {
			err = errors.New("input/output error")
		} else {
			took += draw(rule.By)
		}
		if rule.Count == 1 {
			rule.Ops.Kind = "" // this was the last time
		}
		rule.Count = max(rule.Count, 1) - 1 // zero is without limit
	}
	return took, err
}

func draw(r grammar.DelayRange) time.Duration { return r.Lo + rand.N(r.Hi-r.Lo+1) }

// begin counts the entries of a write.
func (d *disk) begin(entries int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.appends = append(d.appends, entries)
}

// counted returns how many entries each write had so far.
func (d *disk) counted() []int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.appends
}

// slowStore is a raft-boltdb file on a disk. Reads take no extra time.
type slowStore struct {
	*raftboltdb.BoltStore
	disk *disk
}

func (s slowStore) write(kind string, bytes int, call func() error) error {
	s.disk.bolt.Lock()
	defer s.disk.bolt.Unlock()
	if err := s.disk.spend(kind); err != nil {
		return err
	}
	began := time.Now()
	err := call()
	s.disk.transfer(int64(bytes), began)
	return err
}

// StoreLog implements raft.LogStore.
func (s slowStore) StoreLog(log *raft.Log) error { return s.StoreLogs([]*raft.Log{log}) }

// StoreLogs implements raft.LogStore.
func (s slowStore) StoreLogs(logs []*raft.Log) error {
	s.disk.begin(len(logs))
	bytes := 0
	for _, log := range logs {
		bytes += len(log.Data)
	}
	return s.write("append", bytes, func() error { return s.BoltStore.StoreLogs(logs) })
}

// DeleteRange implements raft.LogStore.
func (s slowStore) DeleteRange(from, to uint64) error {
	return s.write("delete", 0, func() error { return s.BoltStore.DeleteRange(from, to) })
}

// Set implements raft.StableStore.
func (s slowStore) Set(key, value []byte) error {
	return s.write("meta", 0, func() error { return s.BoltStore.Set(key, value) })
}

// SetUint64 implements raft.StableStore.
func (s slowStore) SetUint64(key []byte, value uint64) error {
	return s.write("meta", 0, func() error { return s.BoltStore.SetUint64(key, value) })
}

// slowSnapshots are the snapshots on a disk. Writing one takes the time for its bytes as they come, and the disk's delay when raft
// closes it. Reading one takes both when raft opens it: the store then reads it all for its checksum, which fills the page cache.
type slowSnapshots struct {
	raft.SnapshotStore
	disk *disk
}

// Create implements raft.SnapshotStore.
func (s slowSnapshots) Create(version raft.SnapshotVersion, index, term uint64, members raft.Configuration,
	membersIndex uint64, transport raft.Transport,
) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(version, index, term, members, membersIndex, transport)
	return &slowSink{SnapshotSink: sink, disk: s.disk, pace: pace{rate: s.disk.rate}}, err
}

// Open implements raft.SnapshotStore.
func (s slowSnapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	if err := s.disk.spend("restore"); err != nil {
		return nil, nil, err
	}
	began := time.Now()
	meta, r, err := s.SnapshotStore.Open(id)
	if err == nil {
		s.disk.transfer(meta.Size, began)
	}
	return meta, r, err
}

// slowSink is a snapshot that is being written.
type slowSink struct {
	raft.SnapshotSink
	disk    *disk
	pace    pace
	written time.Time // when the disk has all bytes so far
	once    sync.Once // the state machine closes it, and then raft does
}

// Write implements raft.SnapshotSink.
func (s *slowSink) Write(b []byte) (int, error) {
	s.written = s.pace.pass(len(b))
	return s.SnapshotSink.Write(b)
}

// Close implements raft.SnapshotSink.
func (s *slowSink) Close() (err error) {
	time.Sleep(time.Until(s.written))
	s.once.Do(func() { err = s.disk.spend("snapshot") })
	return errors.Join(err, s.SnapshotSink.Close())
}
