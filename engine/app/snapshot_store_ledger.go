package app

import (
	"fmt"
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

// SnapshotLedger is what was written to a snapshot store, across restarts. It knows snapshots by their last entry,
// because a store may rename or merge them. The zero value is empty.
type SnapshotLedger struct {
	mu      sync.Mutex
	records []*snapshotRecord
	needed  *raft.SnapshotMeta // raft may have compacted its log up to here
	frozen  bool
}

type snapshotState int

const (
	writing snapshotState = iota
	complete
	abandoned // it was canceled, or its node went down
)

type snapshotRecord struct {
	meta     raft.SnapshotMeta
	state    snapshotState
	received bool // by a running node, from a leader or a backup
}

func nameOf(m *raft.SnapshotMeta) string { return fmt.Sprintf("snapshot %d/%d", m.Term, m.Index) }

func (l *SnapshotLedger) begin(meta raft.SnapshotMeta, running bool) *snapshotRecord {
	l.mu.Lock()
	defer l.mu.Unlock()
	r := &snapshotRecord{meta: meta, received: running}
	l.records = append(l.records, r)
	return r
}

// keep notes that a snapshot comes from the node's own state machine.
func (l *SnapshotLedger) keep(r *snapshotRecord) {
	l.mu.Lock()
	defer l.mu.Unlock()
	r.received = false
}

func (l *SnapshotLedger) end(r *snapshotRecord, how snapshotState) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if r.state == writing {
		r.state = how
	}
}

func (l *SnapshotLedger) need(meta *raft.SnapshotMeta) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.frozen {
		l.needed = &raft.SnapshotMeta{Term: meta.Term, Index: meta.Index}
	}
}

// Freeze notes a crash. A snapshot that is completed after it does not reach the node's files.
func (l *SnapshotLedger) Freeze() { l.setFrozen(true) }

func (l *SnapshotLedger) setFrozen(frozen bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.frozen = frozen
}

// newest returns the snapshot that raft relies on, or nil.
func (l *SnapshotLedger) newest() *raft.SnapshotMeta {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.needed
}

// last returns the snapshot that was created last, or zeros.
func (l *SnapshotLedger) last() (meta raft.SnapshotMeta) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := len(l.records); n > 0 {
		meta = l.records[n-1].meta
	}
	return meta
}

// has reports whether a snapshot was created with the last entry of m, and fits a test, which may be nil.
func (l *SnapshotLedger) has(m *raft.SnapshotMeta, test func(*snapshotRecord) bool) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(l.records, func(r *snapshotRecord) bool {
		return r.meta.Index == m.Index && r.meta.Term == m.Term && (test == nil || test(r))
	})
}

// checkList returns what is wrong with the result of List, or "". Raft uses the first snapshot, unless that fails.
func (l *SnapshotLedger) checkList(all []*raft.SnapshotMeta, needed *raft.SnapshotMeta) string {
	switch {
	case len(all) == 0 && needed == nil:
		return ""
	case len(all) == 0:
		return "returns nothing instead of " + nameOf(needed)
	case needed != nil && all[0].Index < needed.Index && all[0].Term <= needed.Term:
		return "begins with " + nameOf(all[0]) + " instead of " + nameOf(needed)
	}
	return l.checkMeta(all[0])
}

// checkMeta returns what is wrong with a snapshot, or "". A store may also make snapshots by itself.
func (l *SnapshotLedger) checkMeta(m *raft.SnapshotMeta) string {
	sameMembers := func(r *snapshotRecord) bool {
		return r.meta.ConfigurationIndex == m.ConfigurationIndex && slices.Equal(r.meta.Configuration.Servers, m.Configuration.Servers)
	}
	switch {
	case !l.has(m, nil):
	case !l.has(m, func(r *snapshotRecord) bool { return r.state != abandoned }):
		return "returns " + nameOf(m) + ", which was never completely written"
	case !l.has(m, sameMembers):
		return "returns " + nameOf(m) + " without the configuration that Create got"
	}
	return ""
}
