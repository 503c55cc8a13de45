package probe

import (
	"io"

	"github.com/hashicorp/raft"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Open implements raft.SnapshotStore. The returned reader knows its snapshot, so that a restore
// does, too.
func (s *snapshotStore) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	meta, r, err := s.SnapshotStore.Open(id)
	if err != nil || meta == nil {
		s.probe.cannotOpen()
		return meta, r, err
	}
	if err := s.readToSend(r, meta.Size); err != nil {
		return nil, nil, err
	}
	return meta, &snapshotReader{r, meta}, nil
}

// cannotOpen notes that a snapshot is unreadable. Raft may start from an older one.
func (p *Probe) cannotOpen() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.readsMembers = true
}

// snapshotReader is an open snapshot. It implements raft.ReadCloserWrapper.
type snapshotReader struct {
	io.ReadCloser
	meta *raft.SnapshotMeta
}

// WrappedReadCloser implements raft.ReadCloserWrapper.
func (r *snapshotReader) WrappedReadCloser() io.ReadCloser { return r.ReadCloser }

// SnapshotOf returns the metadata of the snapshot that r reads. It returns nil if r does not come
// from a wrapped SnapshotStore.
func SnapshotOf(r io.ReadCloser) *raft.SnapshotMeta {
	const depthMax = 8 // raft wraps it once
	for range depthMax {
		if s, ok := r.(*snapshotReader); ok {
			return s.meta
		}
		w, ok := r.(raft.ReadCloserWrapper)
		if !ok {
			return nil
		}
		r = w.WrappedReadCloser()
	}
	return nil
}

// Snapshot implements raft.FSM.
func (f *fsm) Snapshot() (raft.FSMSnapshot, error) {
	s, err := f.inner.Snapshot()
	if err != nil || f.hasher == nil {
		return s, err
	}
	return &hashedSnapshot{s, f.hasher.Hash()}, nil
}

// hashedSnapshot is a snapshot with the hash of its state machine.
type hashedSnapshot struct {
	raft.FSMSnapshot
	hash string
}

// Persist implements raft.FSMSnapshot.
func (s *hashedSnapshot) Persist(sink raft.SnapshotSink) error {
	if w, ok := sink.(*snapshotSink); ok && s.hash != "" {
		w.machine.AttrText(catalog.AttrHash, s.hash)
	}
	return s.FSMSnapshot.Persist(sink)
}

// Restore implements raft.FSM. Raft calls it at the start, when the leader has sent a snapshot, and
// for Raft.Restore. Its main goroutine waits.
func (f *fsm) Restore(r io.ReadCloser) error {
	p := f.probe
	if p.skipsWork() {
		return nil
	}
	w := p.beginRestore(SnapshotOf(r))
	if w.user != nil {
		return p.outlive(func() error { return f.restore(w, r) })
	}
	return f.restore(w, r)
}

func (f *fsm) restore(w *restoreCall, r io.ReadCloser) error {
	p := f.probe
	err := p.do(Op{Kind: catalog.Restore.Name(), Bytes: w.bytes, Reads: true, Main: true}, w.machine, catalog.RestoreWriting,
		func() error { return f.inner.Restore(r) })
	if err == nil && f.annotator != nil {
		f.annotator.Annotate(w.machine, w.at.Index)
	} else if err == nil && f.hasher != nil {
		w.machine.AttrText(catalog.AttrHash, f.hasher.Hash())
	}
	p.endRestore(w, err)
	return err
}

// restoreCall is one Restore call.
type restoreCall struct {
	machine *sm.Machine
	request *Request         // the InstallSnapshot that caused it; nil at the start
	user    *UserRestore     // or the call of Raft.Restore
	at      catalog.Position // zero if unknown
	bytes   int
	members indexedConfig
}

func (p *Probe) beginRestore(meta *raft.SnapshotMeta) *restoreCall {
	p.settle()
	p.lockAndObserve()
	defer p.mu.Unlock()
	w := &restoreCall{request: p.handledInstall()}
	var name string
	if meta != nil {
		w.at, w.bytes = catalog.Position{Term: meta.Term, Index: meta.Index}, int(snapshotSize(p.sized, meta.Size))
		name = entrySubject(meta.Term, meta.Index)
		w.members = indexedConfig{meta.Configuration, meta.ConfigurationIndex}
	}
	buf := p.opt.Buffer
	switch {
	case w.request != nil:
		w.machine = buf.BornOf(w.request.born(), catalog.RestoresBy, catalog.Restore, catalog.RestoreStart, laneFSM, name, w.request.sentBy())
		w.machine.AttrText(catalog.AttrWhy, catalog.WhyInstall)
	case p.userRestore != nil && p.AwaitsRestore():
		w.user = p.userRestore
		w.machine = w.user.bornRestore(name)
	default:
		w.machine = buf.Born(catalog.Restore, catalog.RestoreStart, laneFSM, name, "found at the start")
		w.machine.AttrText(catalog.AttrWhy, catalog.WhyStart)
	}
	if meta != nil {
		w.machine.Attr(catalog.AttrIndex, int64(meta.Index))
		w.machine.Attr(catalog.AttrTerm, int64(meta.Term))
		showBytes(w.machine, int64(w.bytes), int64(w.bytes)-meta.Size)
		w.machine.AttrText(catalog.AttrConfiguration, ConfigText(meta.Configuration))
	}
	return w
}

func (p *Probe) endRestore(w *restoreCall, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped.Load() {
		return
	}
	p.observeCommit()
	w.machine.Done(err, catalog.RestoreDone, catalog.RestoreFailed)
	if w.request != nil {
		w.request.restored = w.machine
	}
	p.lastRestore = w.machine
	if err != nil || w.at.Index == 0 {
		p.readsMembers = true // raft may start from an older snapshot
		return
	}
	p.compactable, p.foundData = max(p.compactable, w.at.Index), 0
	p.cover(w.at.Index, w.at.Term)
	switch {
	case w.request != nil:
		p.replacedTo, w.request.members = w.at.Index, &w.members
		p.replace(w.request.born(), w.machine)
	case w.user != nil:
		w.user.restored()
	default:
		p.replace(w.machine, w.machine)
	}
}

// ReplacedTo returns the last entry that a leader's snapshot replaces. Raft can leave older entries
// in the log, and they can differ from the leader's. The next life cannot see that in the log.
func (p *Probe) ReplacedTo() uint64 {
	if p == nil {
		return 0
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.replacedTo
}

// replace marks the entries that a leader's snapshot replaces. They stay on the disk until raft
// deletes them. p.mu is held.
func (p *Probe) replace(by, after *sm.Machine) {
	// If the log does not have the snapshot's last entry, the snapshot comes from another log.
	if e := p.entries.peek(p.covered.Index); e == nil && !p.opt.Untracked.Has(p.covered.Index) || e != nil && e.term != p.covered.Term {
		p.replacedTo = p.covered.Index
	}
	p.replacedTo = min(p.replacedTo, p.covered.Index) // it is less if the newest snapshot could not be read
	p.between(p.first, p.replacedTo, func(e *entry) {
		if e.machine.State() != catalog.EntryReplaced {
			e.machine.LinkFrom(by, catalog.Replaces)
			e.machine.After(after)
			e.machine.Move(catalog.EntryReplaced)
		}
	})
}

// handledInstall returns the InstallSnapshot that raft's main goroutine is handling, or nil. p.mu
// is held.
func (p *Probe) handledInstall() *Request {
	if p.handling == nil || !p.handling.snapshot {
		return nil
	}
	return p.handling
}
