package probe

// The functions in this file implement Op.Unreported. A node that is down shows what is on its
// disk, so they record what the operation changed there. Raft's memory, like its configuration,
// stays as it was, and the crash abandons the operation's machine.

func (p *Probe) unreportedAppend(w *appendCall) func() {
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		for _, e := range w.entries {
			p.store(e)
			p.node.After(e.machine) // the crash comes last
		}
	}
}

func (p *Probe) unreportedDelete(d *deleteCall) func() {
	return func() {
		p.lockAndObserve()
		defer p.mu.Unlock()
		last := p.entries.get(min(d.to, p.last))
		p.forgetDeleted(d)
		if last != nil {
			p.node.After(last.machine) // the crash comes last
		}
	}
}

// unreported shows the snapshot if the node's next life starts from it. The store sorts snapshots
// by term and index, and one from the leader can be older than the node's own.
func (s *snapshotSink) unreported() {
	p := s.probe
	p.mu.Lock()
	defer p.mu.Unlock()
	if s.term > p.covered.Term || s.term == p.covered.Term && s.index > p.covered.Index {
		p.cover(s.index, s.term)
	}
}
