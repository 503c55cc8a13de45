package probe

import (
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// bornBarrier creates the machine of a removal's barrier. Only devices that work in the background
// have barriers. p.mu is held.
func (p *Probe) bornBarrier(d *deleteCall, lane sm.Lane) {
	if p.background() == nil {
		return
	}
	d.barrier = p.opt.Buffer.BornOf(d.machine, catalog.Sets, catalog.DiskBarrier, catalog.DiskBarrierSet, lane, rangeSubject(d.from, d.to), d.op.Kind)
	blocks := int64(1)
	if d.op.Passes {
		blocks = 0
	}
	d.barrier.Attr(catalog.AttrBlocks, blocks)
	d.op.Barrier = func(state sm.State) { d.barrier.Move(state) }
	if !d.op.Passes {
		p.blockers = append(p.blockers, d.barrier)
	}
}

// release records the end of a removal. p.mu is held.
func (p *Probe) release(d *deleteCall) {
	if d.barrier.State() != catalog.DiskBarrierReleased {
		d.barrier.Move(catalog.DiskBarrierReleased)
	}
	p.blockers = without(p.blockers, d.barrier)
}

// blocker returns the barrier that a new write must wait for, or nil. p.mu is held.
func (p *Probe) blocker() *sm.Machine {
	if n := len(p.blockers); n > 0 {
		return p.blockers[n-1]
	}
	return nil
}

// deferDelete passes a truncation to a device that works in the background. Until it is done, the
// log is read as if it were done already.
func (s *logStore) deferDelete(device BackgroundDevice, d *deleteCall, ended func(error)) {
	p := s.probe
	d.op.Machine = d.machine
	s.hide(d.from)
	// Raft's main goroutine continues in the meantime.
	d.machine.SetLane(laneDisk)
	d.barrier.SetLane(laneDisk)
	device.Defer(d.op, onBegin(d.machine, d.running), timed(d.machine, func() error { return s.LogStore.DeleteRange(d.from, d.to) }), func(err error) {
		s.unhide(d.from)
		// Raft's main goroutine waits for the barrier, so its next events come after these.
		d.machine.SetLane(laneMain)
		d.barrier.SetLane(laneMain)
		p.endDelete(d, err)
		if ended != nil {
			ended(err)
		}
	})
}

// hide makes the log end before from.
func (s *logStore) hide(from uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.hidden = append(s.hidden, from)
}

// unhide ends a hide, because the removal is done or has failed.
func (s *logStore) unhide(from uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.hidden = without(s.hidden, from)
}

// end returns the first hidden index, or zero.
func (s *logStore) end() (first uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.hidden) == 0 {
		return 0
	}
	return slices.Min(s.hidden)
}

// FirstIndex implements raft.LogStore.
func (s *logStore) FirstIndex() (uint64, error) {
	first, err := s.LogStore.FirstIndex()
	if end := s.end(); end != 0 && first >= end {
		return 0, err
	}
	return first, err
}

// LastIndex implements raft.LogStore.
func (s *logStore) LastIndex() (uint64, error) {
	last, err := s.lastIndex()
	if err == nil {
		s.probe.checksSnapshot(last)
	}
	return last, err
}

func (s *logStore) lastIndex() (uint64, error) {
	last, err := s.LogStore.LastIndex()
	end := s.end()
	if err != nil || end == 0 || last < end {
		return last, err
	}
	if first, err := s.LogStore.FirstIndex(); err != nil || first >= end {
		return 0, err
	}
	return end - 1, nil
}

// get reads an entry of the log as raft must see it.
func (s *logStore) get(index uint64, log *raft.Log) error {
	if end := s.end(); end != 0 && index >= end {
		return raft.ErrLogNotFound
	}
	return s.LogStore.GetLog(index, log)
}
