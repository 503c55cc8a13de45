package probe

import (
	"io"
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A leader reads a snapshot before it sends it. That read has no machine of its own: a restore would say that the leader's state
// machine changes. It is the first step of the replication's state "snapshot".

// readingDevice is a Device on which that read can be an operation.
type readingDevice interface{ ReadsToSend() bool }

// readToSend runs the read of an open snapshot, if a replication has opened it. Unless it succeeds, it closes the file.
func (s *snapshotStore) readToSend(file io.Closer, size int64) error {
	p := s.probe
	if p.reading == nil || !p.reading.ReadsToSend() {
		return nil
	}
	size = snapshotSize(p.sized, size)
	r := s.beginRead(size)
	if r == nil {
		return nil
	}
	read, began := false, p.opt.Runtime.Now()
	defer func() { // the device ends this goroutine if the node crashes
		if !read {
			file.Close()
		}
	}()
	op := Op{Kind: catalog.Restore.Name(), Bytes: int(size), Reads: true, Machine: r.machine}
	err := p.opt.Device.Do(op, func(due sm.Time) { r.machine.Attr(catalog.AttrDue, int64(due)) }, func() error { return nil })
	read = err == nil

	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped.Load() || !slices.Contains(p.replications, r) {
		return err
	}
	r.requests--
	r.machine.Attr(catalog.AttrDue, 0)
	r.machine.Attr(catalog.AttrReading, 0)
	switch {
	case read:
		r.readFor = p.since(began)
	case r.failures > 0: // raft does not count this failure, but repeats the backoff of earlier ones
		p.replicationPauses(r, false)
	default:
		r.rest(p)
	}
	return err
}

// beginRead returns the replication that runs on the calling goroutine, or nil.
func (s *snapshotStore) beginRead(size int64) *replication {
	p, goroutine := s.probe, s.probe.opt.Runtime.Goroutine()
	p.mu.Lock()
	defer p.mu.Unlock()
	i := slices.IndexFunc(p.replications, func(r *replication) bool { return r.goroutine == goroutine })
	if i < 0 || p.stopped.Load() {
		return nil
	}
	r := p.replications[i]
	r.begin()
	r.move(catalog.ReplicationSnapshot)
	r.machine.Attr(catalog.AttrReading, size)
	return r
}
