package probe

import (
	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// SnapshotStore wraps inner. Each snapshot gets a machine and is one disk operation. It begins when
// raft closes the sink, because an incomplete snapshot does not count. A nil probe returns inner.
func (p *Probe) SnapshotStore(inner raft.SnapshotStore) raft.SnapshotStore {
	if p == nil {
		return inner
	}
	return &snapshotStore{SnapshotStore: inner, probe: p}
}

type snapshotStore struct {
	raft.SnapshotStore
	probe *Probe
}

// AskSnapshot records that a user wants a snapshot, and returns its machine. Pass that to
// AskedSnapshot just before you call Raft.Snapshot.
func (p *Probe) AskSnapshot() *sm.Machine {
	if p == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped.Load() {
		return nil
	}
	return p.bornSnapshot(catalog.WhyAsked, "")
}

// bornSnapshot creates the machine of a snapshot that raft's snapshot goroutine takes. at is its
// last entry, or "". p.mu is held.
func (p *Probe) bornSnapshot(why, at string) *sm.Machine {
	label := "due"
	switch why {
	case catalog.WhyAsked:
		label = "asked for"
	case catalog.WhyRecovery:
		label = "of the recovery"
	}
	m := p.opt.Buffer.Born(catalog.Snapshot, catalog.SnapshotStart, laneSnap, at, label)
	m.AttrText(catalog.AttrWhy, why)
	return m
}

// AskedSnapshot records that Raft.Snapshot is about to be called. If raft is already taking a
// snapshot, this one comes next.
func (p *Probe) AskedSnapshot(m *sm.Machine) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.asked = m
}

// timeoutReader is the part of *raft.Raft that knows its timeouts.
type timeoutReader interface{ ReloadableConfig() raft.ReloadableConfig }

// checksSnapshot is called when raft reads the last index from its store. A running raft does that
// only every SnapshotInterval, to decide whether it needs a snapshot (snapshot.go, shouldSnapshot).
// If so, that snapshot comes before any that users have requested.
func (p *Probe) checksSnapshot(last uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if s, ok := p.raft.(timeoutReader); ok { // not while raft is starting
		p.due = last-p.covered.Index >= s.ReloadableConfig().SnapshotThreshold
	}
}

// snapshotBeingTaken returns the machine of the snapshot that raft's snapshot goroutine is taking. at is its
// last entry, or "". p.mu is held.
func (p *Probe) snapshotBeingTaken(at string) *sm.Machine {
	switch {
	case p.taking != nil:
	case p.asked != nil && !p.due:
		p.taking, p.asked = p.asked, nil
	case p.due:
		p.taking = p.bornSnapshot(catalog.WhyThreshold, at)
	default:
		p.taking = p.bornSnapshot(catalog.WhyAsked, at) // somebody called Raft.Snapshot without AskSnapshot
	}
	return p.taking
}

// BeginCapture records a call of FSM.Snapshot that takes time, and is expected to return at due. Call end when it returns.
func (p *Probe) BeginCapture(due sm.Time) (end func()) {
	if p == nil {
		return func() {}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped.Load() {
		return func() {}
	}
	m, began := p.snapshotBeingTaken(""), p.opt.Runtime.Now()
	m.Attr(catalog.AttrCaptureDue, int64(due))
	return func() { m.Attr(catalog.AttrCaptured, int64(p.since(began))) }
}

// tookSnapshot records the end of a snapshot, or why raft did not take it. This is only in raft's
// log. p.mu is held.
func (p *Probe) tookSnapshot(err error) {
	if err != nil {
		if m := p.snapshotBeingTaken(""); !catalog.Snapshot.Is(m.State(), sm.Final) {
			m.Fail(catalog.SnapshotFailed, sm.CodeError, err.Error())
		}
	}
	p.taking, p.due = nil, false
}

// Create implements raft.SnapshotStore. Raft calls it on its snapshot goroutine, or on its main
// goroutine for a snapshot from the leader.
func (s *snapshotStore) Create(version raft.SnapshotVersion, index, term uint64, configuration raft.Configuration,
	configurationIndex uint64, trans raft.Transport,
) (raft.SnapshotSink, error) {
	m, install := s.probe.beginSnapshot(index, term, configuration, tap.CalledBy(tap.TakeSnapshot, tap.InstallSnapshot, tap.RestoreUserSnapshot))
	sink, err := s.SnapshotStore.Create(version, index, term, configuration, configurationIndex, trans)
	if err != nil {
		m.Fail(catalog.SnapshotFailed, sm.CodeError, err.Error())
		return nil, err
	}
	return &snapshotSink{SnapshotSink: sink, probe: s.probe, machine: m, index: index, term: term, install: install}, nil
}

// beginSnapshot returns the machine of a snapshot that is about to be written. install means that
// it comes from outside, and that raft's main goroutine writes it.
func (p *Probe) beginSnapshot(index, term uint64, configuration raft.Configuration, caller tap.Function) (m *sm.Machine, install bool) {
	p.settle()
	p.lockAndObserve()
	defer p.mu.Unlock()
	buf, at := p.opt.Buffer, entrySubject(term, index)
	switch r := p.handledInstall(); {
	case r != nil && caller != tap.TakeSnapshot:
		m, install = buf.BornOf(r.born(), catalog.Writes, catalog.Snapshot, catalog.SnapshotStart, laneMain, at, r.sentBy()), true
		m.AttrText(catalog.AttrWhy, catalog.WhyInstall)
	case caller == tap.RestoreUserSnapshot && p.userRestore != nil:
		m, install = p.userRestore.bornSnapshot(at), true
	case p.recovering:
		p.commit(index) // also the entries that no state machine gets
		p.taking = p.bornSnapshot(catalog.WhyRecovery, at)
		m = p.taking
	default:
		m = p.snapshotBeingTaken(at)
	}
	m.Attr(catalog.AttrIndex, int64(index))
	m.Attr(catalog.AttrTerm, int64(term))
	m.AttrText(catalog.AttrConfiguration, ConfigText(configuration))
	return m, install
}

// snapshotSink is a snapshot that is being written.
type snapshotSink struct {
	raft.SnapshotSink
	probe       *Probe
	machine     *sm.Machine
	index, term uint64
	install     bool
	bytes       int
	closed      bool
}

// Write implements raft.SnapshotSink.
func (s *snapshotSink) Write(b []byte) (int, error) {
	n, err := s.SnapshotSink.Write(b)
	s.bytes += n
	return n, err
}

// Lend lets a state machine write to the wrapped sink, if it needs that very one.
func (s *snapshotSink) Lend(write func(raft.SnapshotSink) (bytes int64, err error)) error {
	n, err := write(s.SnapshotSink)
	s.bytes += int(n)
	return err
}

// Close implements raft.SnapshotSink. It completes the snapshot, so this is the disk operation. If
// the operation fails, the snapshot is removed. After the state machine has closed a sink, raft
// closes it again.
func (s *snapshotSink) Close() error {
	if s.closed {
		return s.SnapshotSink.Close()
	}
	s.closed = true
	p, m := s.probe, s.machine
	size := snapshotSize(p.sized, int64(s.bytes))
	showBytes(m, size, size-int64(s.bytes))
	err := p.do(Op{Kind: catalog.Snapshot.Name(), Bytes: int(size), Main: s.install, Unreported: s.unreported}, m, catalog.SnapshotWriting, s.SnapshotSink.Close)
	p.endSnapshot(m, s.index, s.term, s.install, err)
	if err != nil {
		s.SnapshotSink.Cancel() // raft does not do this for a snapshot from the leader
	}
	return err
}

func (p *Probe) endSnapshot(m *sm.Machine, index, term uint64, install bool, err error) {
	p.lockAndObserve()
	defer p.mu.Unlock()
	m.Done(err, catalog.SnapshotDone, catalog.SnapshotFailed)
	if err != nil {
		return
	}
	p.compactable = max(p.compactable, index)
	p.newest = m
	if !install { // raft uses a leader's snapshot only after restoring it
		p.cover(index, term)
	}
}

// Cancel implements raft.SnapshotSink.
func (s *snapshotSink) Cancel() error {
	if !s.closed {
		s.closed = true
		s.machine.Fail(catalog.SnapshotFailed, sm.CodeError, "it was not written to the end")
	}
	return s.SnapshotSink.Cancel()
}

// Covers reports the snapshot that raft starts with without restoring it
// (Config.NoSnapshotRestoreOnStart).
func (p *Probe) Covers(index, term uint64) {
	if p == nil || index == 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cover(index, term)
	p.replace(nil, nil)
}

// cover records the last entry of raft's new snapshot. p.mu is held.
func (p *Probe) cover(index, term uint64) {
	if p.stopped.Load() {
		return
	}
	if index < p.covered.Index { // a late snapshot takes the node back
		p.mayEndAt(index)
	}
	p.covered = catalog.Position{Term: term, Index: index}
	p.node.AttrText(catalog.AttrSnapshot, entrySubject(term, index))
	if p.opt.OnSnapshot != nil {
		p.opt.OnSnapshot(index)
	}
}

// end returns the last index as raft counts it: that of the log or of the snapshot, whichever is
// later (state.go, getLastEntry). p.mu is held.
func (p *Probe) end() uint64 { return max(p.bounds().Last, p.covered.Index) }

// sentBy returns the label of the snapshot that a request brings, and of its restore.
func (r *Request) sentBy() string {
	return catalog.Label{Form: catalog.LabelSentBy, Text: r.from}.String()
}
