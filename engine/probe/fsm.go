package probe

import (
	"github.com/hashicorp/raft"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Hasher is a state machine that can hash its contents. The probe records the hash after each
// entry.
type Hasher interface{ Hash() string }

// Annotator is a state machine that records its own attributes, including the hash.
type Annotator interface {
	// Annotate gets the machine of the entry at index after its apply, or that of a restore up to that entry. It must
	// not block or call the probe.
	Annotate(m *sm.Machine, index uint64)
}

// FSM wraps inner. The result implements raft.BatchingFSM and raft.ConfigurationStore only if inner
// does. A nil probe returns inner.
func (p *Probe) FSM(inner raft.FSM) raft.FSM {
	if p == nil {
		return inner
	}
	f := &fsm{inner: inner, probe: p}
	f.hasher, _ = inner.(Hasher)
	f.annotator, _ = inner.(Annotator)
	f.batching, _ = inner.(raft.BatchingFSM)
	f.configurations, _ = inner.(raft.ConfigurationStore)
	switch {
	case f.batching != nil && f.configurations != nil:
		return f
	case f.batching != nil:
		return struct{ raft.BatchingFSM }{f}
	case f.configurations != nil:
		return struct{ raft.ConfigurationStore }{f}
	}
	return struct{ raft.FSM }{f}
}

type fsm struct {
	inner          raft.FSM
	batching       raft.BatchingFSM        // inner, or nil
	configurations raft.ConfigurationStore // inner, or nil
	probe          *Probe
	hasher         Hasher
	annotator      Annotator
}

// Apply implements raft.FSM.
func (f *fsm) Apply(log *raft.Log) any {
	f.probe.applying(log)
	resp := f.inner.Apply(log)
	f.applied(log)
	return resp
}

func (f *fsm) applied(log *raft.Log) {
	hash := ""
	if f.hasher != nil && f.annotator == nil {
		hash = f.hasher.Hash()
	}
	f.probe.applied(log, hash, f.annotator)
}

// ApplyBatch implements raft.BatchingFSM.
func (f *fsm) ApplyBatch(logs []*raft.Log) []any {
	f.probe.applying(logs...)
	resps := f.batching.ApplyBatch(logs)
	for _, log := range logs {
		f.applied(log)
	}
	return resps
}

// StoreConfiguration implements raft.ConfigurationStore.
func (f *fsm) StoreConfiguration(index uint64, configuration raft.Configuration) {
	log := &raft.Log{Index: index, Type: raft.LogConfiguration}
	f.probe.applying(log)
	f.configurations.StoreConfiguration(index, configuration)
	f.applied(log)
}

// applying records that raft's FSM goroutine passes entries to the state machine in one call.
func (p *Probe) applying(logs ...*raft.Log) {
	if p.skipsWork() {
		return
	}
	var entries []*sm.Machine
	due, anyTracked := sm.Time(0), false
	for _, log := range logs {
		m, tracked := p.reachFSM(log.Index)
		if m != nil {
			entries = append(entries, m)
		}
		anyTracked = anyTracked || tracked
	}
	if anyTracked && p.opt.BeginApply != nil {
		due = p.opt.BeginApply(logs, entries)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, m := range entries {
		m.MoveDue(catalog.EntryApplying, due)
	}
}

// reachFSM marks an entry that has reached the FSM goroutine as committed, and returns its machine.
func (p *Probe) reachFSM(index uint64) (m *sm.Machine, tracked bool) {
	p.lockAndObserve()
	defer p.mu.Unlock()
	p.commit(index) // raft can get here before Attach, when the probe cannot ask for the commit index yet
	e := p.entries.get(index)
	if e == nil {
		return nil, !p.opt.Untracked.Has(index)
	}
	e.machine.SetLane(laneFSM)
	if index <= p.foundData {
		e.machine.Attr(catalog.AttrAgain, int64(p.foundData))
	}
	return e.machine, true
}

func (p *Probe) applied(log *raft.Log, hash string, annotator Annotator) {
	if p.skipsWork() {
		return
	}
	p.lockAndObserve()
	defer p.mu.Unlock()
	e := p.entries.get(log.Index)
	if e == nil {
		return
	}
	if annotator != nil {
		annotator.Annotate(e.machine, log.Index)
	} else if hash != "" {
		e.machine.AttrText(catalog.AttrHash, hash)
	}
	e.machine.Move(catalog.EntryApplied)
	p.entries.noteApplied(e)
}

// FoundData reports a state machine that has kept its data, up to the entry at index. Call it
// before raft.NewRaft. The hash may be empty.
func (p *Probe) FoundData(index uint64, hash string) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped.Load() {
		return
	}
	p.foundData = index
	p.node.Attr(catalog.AttrData, int64(index))
	if hash != "" {
		p.node.AttrText(catalog.AttrHash, hash)
	}
}

// Skips reports entries that such a state machine lacks, and that raft will not give it.
func (p *Probe) Skips(first, last uint64) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.stopped.Load() {
		p.node.AttrText(catalog.AttrSkipped, rangeSubject(first, last))
	}
}
