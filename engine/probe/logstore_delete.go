package probe

import (
	"raftscope/engine/internal/tap"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// DeleteRange implements raft.LogStore. Raft uses it for two things: to truncate a conflicting
// suffix during an AppendEntries (raft.go, appendEntries), and to compact the log after a snapshot
// (snapshot.go; raft.go, installSnapshot). The commit index cannot tell them apart, because it is
// zero after a restart.
func (s *logStore) DeleteRange(from, to uint64) error {
	if to == 0 { // RecoverCluster also empties an empty log
		return s.LogStore.DeleteRange(from, to)
	}
	p := s.probe
	d := p.beginDelete(from, to, tap.CalledBy(tap.TakeSnapshot, tap.InstallSnapshot, tap.AppendEntries))
	if device := p.background(); device != nil && d.request != nil {
		s.deferDelete(device, d, nil)
		p.mu.Lock()
		defer p.mu.Unlock()
		p.rollBack(d.from, d.machine) // raft does this at once, even if the truncation fails later
		return nil
	}
	err := p.do(d.op, d.machine, d.running, func() error { return s.LogStore.DeleteRange(from, to) })
	p.endDelete(d, err)
	return err
}

// deleteCall is one DeleteRange call.
type deleteCall struct {
	op         Op
	machine    *sm.Machine
	barrier    *sm.Machine // nil if the device has no barriers
	request    *Request    // the AppendEntries that caused a truncation
	from, to   uint64
	covered    uint64 // if not zero, the snapshot ends here, and the later entries are lost
	done, fail sm.State
	gone       sm.State // the new state of the entries
	running    sm.State
}

func (p *Probe) beginDelete(from, to uint64, caller tap.Function) *deleteCall {
	p.settle()
	p.lockAndObserve()
	defer p.mu.Unlock()
	request := p.handledAppend()
	if caller == "" { // not called by raft: guess from the indexes
		switch {
		case p.handledInstall() != nil:
			caller = tap.InstallSnapshot
		case request == nil && p.userRestore != nil: // it empties a monotonic store (raft.go, restoreUserSnapshot)
			return p.bornCompact(from, to, p.userRestore.machine, laneMain)
		case request == nil || to <= p.compactable:
			caller = tap.TakeSnapshot
		}
	}
	if caller == tap.TakeSnapshot || caller == tap.InstallSnapshot || request == nil {
		return p.beginCompact(from, to, caller == tap.InstallSnapshot)
	}
	return p.bornTruncate(from, to, request)
}

// bornTruncate creates the machine of a truncation. request is its cause, or nil. p.mu is held.
func (p *Probe) bornTruncate(from, to uint64, request *Request) *deleteCall {
	d := &deleteCall{
		op:      Op{Kind: catalog.Truncate.Name(), Main: true},
		request: request, from: from, to: to,
		running: catalog.TruncateDeleting, done: catalog.TruncateDone, fail: catalog.TruncateFailed, gone: catalog.EntryTruncated,
	}
	var cause *sm.Machine
	if request != nil {
		request.move(catalog.AppendFollowerTruncating)
		cause = request.born()
	}
	d.machine = p.opt.Buffer.BornOf(cause, catalog.TruncatesBy, catalog.Truncate, catalog.TruncateStart, laneMain, rangeSubject(from, to), entriesLabel(int(to-from+1)))
	p.between(from, to, func(e *entry) { e.machine.LinkFrom(d.machine, catalog.Removes) })
	p.bornBarrier(d, laneMain)
	d.machine.Move(catalog.TruncateAwaitBarrier)
	d.op.Unreported = p.unreportedDelete(d)
	return d
}

// beginCompact begins a compaction after a snapshot. install means that the leader
// sent the snapshot. p.mu is held.
func (p *Probe) beginCompact(from, to uint64, install bool) *deleteCall {
	if !install {
		return p.bornCompact(from, to, p.taking, laneSnap)
	}
	r := p.handledInstall()
	if r == nil {
		return p.bornCompact(from, to, nil, laneMain)
	}
	d := p.bornCompact(from, to, r.born(), laneMain)
	if r.restored != nil && to > p.covered.Index { // raft empties a monotonic store (raft.go, installSnapshot)
		d.covered = p.covered.Index
	}
	return d
}

// bornCompact creates the machine of a compaction on one of raft's goroutines. p.mu is held.
func (p *Probe) bornCompact(from, to uint64, cause *sm.Machine, lane sm.Lane) *deleteCall {
	d := &deleteCall{
		op: Op{Kind: catalog.Compact.Name(), Main: lane == laneMain}, from: from, to: to,
		running: catalog.CompactDeleting, done: catalog.CompactDone, fail: catalog.CompactFailed, gone: catalog.EntryCompacted,
	}
	d.machine = p.opt.Buffer.BornOf(cause, catalog.CompactsBy, catalog.Compact, catalog.CompactStart, lane, rangeSubject(from, to), entriesLabel(int(to-from+1)))
	d.op.Passes = !d.op.Main // raft keeps trailing entries, so the log continues after the removed ones
	p.bornBarrier(d, lane)
	d.op.Unreported = p.unreportedDelete(d)
	return d
}

func (p *Probe) endDelete(d *deleteCall, err error) {
	p.lockAndObserve()
	defer p.mu.Unlock()
	d.machine.Done(err, d.done, d.fail)
	defer p.release(d)
	if isDone(err) {
		p.forgetDeleted(d)
	}
	if err == nil && d.request != nil { // after an error, raft keeps its configuration even if the entry is gone
		p.rollBack(d.from, d.machine)
	}
	if err != nil && d.request != nil {
		d.request.storeErr = err
	}
}

// forgetDeleted records that the entries of a removal are gone. p.mu is held.
func (p *Probe) forgetDeleted(d *deleteCall) {
	to := d.to
	if d.covered > 0 {
		to = d.covered
		p.forget(max(d.from, to+1), d.to, catalog.EntryTruncated)
	}
	if d.from <= to {
		p.forget(d.from, to, d.gone)
	}
}
