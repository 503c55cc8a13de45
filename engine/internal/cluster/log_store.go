package cluster

import (
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"raftscope/engine/app"
	"raftscope/engine/app/nodedir"
	"raftscope/engine/probe"
	"raftscope/sm/catalog"
)

// stores returns the stores for raft. The cache is in front of the probe and the disk's faults, as
// it is in front of a real disk. So a cached entry stays readable, and raft gets the cache's errors.
func (l *life) stores() (logs raft.LogStore, stable raft.StableStore) {
	log := cachedLog{l.log, l.node}
	logs, stable = badLog{log, l}, log
	if l.probe == nil {
		b := l.world.opt.bare(l)
		logs, stable = b, b
	}
	if l.world.cfg.Monotonic || l.log.IsMonotonic() {
		logs = monotonicLog{logs}
	}
	logs = l.probe.LogStore(logs)
	if size := l.world.cfg.LogCache; size > 0 {
		logs, _ = raft.NewLogCache(size, logs) // it only refuses a size below 1
	}
	if l.server != nil {
		logs = matchingLog{logs, l.server}
	}
	return logs, l.probe.StableStore(stable)
}

// monotonicLog gives a store the rules and the errors of raft-wal (wal.go, StoreLogs and
// DeleteRange): entries only come at the end, and only go from either end.
type monotonicLog struct{ raft.LogStore }

// storeRefusal is an error of a store whose disk works.
type storeRefusal string

func (e storeRefusal) Error() string { return string(e) }

// isStoreError reports whether an error comes from a store, and not from this computer's disk.
func isStoreError(err error) bool {
	return errors.As(err, new(storeRefusal)) || errors.As(err, new(*app.StoreError))
}

// IsMonotonic implements raft.MonotonicLogStore.
func (monotonicLog) IsMonotonic() bool { return true }

// StoreLog implements raft.LogStore.
func (s monotonicLog) StoreLog(log *raft.Log) error { return s.StoreLogs([]*raft.Log{log}) }

// StoreLogs implements raft.LogStore. An empty log can begin at any index.
func (s monotonicLog) StoreLogs(logs []*raft.Log) error {
	last, err := s.LastIndex()
	if err != nil {
		return err
	}
	for _, log := range logs {
		if last > 0 && log.Index != last+1 {
			return storeRefusal(fmt.Sprintf("%s: tried to append index %d after %d", catalog.FailNonMonotonic, log.Index, last))
		}
		last = log.Index
	}
	return s.LogStore.StoreLogs(logs)
}

// DeleteRange implements raft.LogStore.
func (s monotonicLog) DeleteRange(from, to uint64) error {
	first, err := s.FirstIndex()
	if err != nil {
		return err
	}
	last, err := s.LastIndex()
	if err != nil {
		return err
	}
	if first < from && from <= to && to < last {
		return storeRefusal("only suffix or prefix ranges may be deleted from log")
	}
	return s.LogStore.DeleteRange(from, to)
}

// openLog opens the node's database.
func (n *node) openLog() (db *raftboltdb.BoltStore, err error) {
	if n.gaps, err = nodedir.Gaps(n.dir, n.untracked.Last+1); err != nil {
		return nil, err
	}
	return n.syncs.Open(n.dir)
}

func (w *World) syncMode() nodedir.SyncMode {
	switch {
	case w.cfg.Wall:
		return nodedir.Synced
	case w.cfg.FileSize:
		return nodedir.RealSize
	}
	return nodedir.Unsynced
}

// loadEntries reports the entries in the database from openLog to a probe.
func (n *node) loadEntries(db raft.LogStore, p *probe.Probe) error {
	first, last, err := n.logBounds(db)
	if err != nil {
		return err
	}
	if n.untracked.Last < first || last == 0 {
		n.untracked = probe.Untracked{}
	}
	p.LoadedUntracked()
	for i := max(first, n.untracked.Last+1); i <= last; i++ {
		if gap, ok := n.gaps[i]; ok {
			i = gap
			continue
		}
		n.alive()
		var log raft.Log
		if err := db.GetLog(i, &log); err != nil {
			return fmt.Errorf("read entry %d of %s: %w", i, n.name, err)
		}
		p.Loaded(&log)
	}
	return nil
}

// garbageMax is how many bytes of a copied log raft may read between two garbage collections.
const garbageMax = 8 << 20

// hasRead counts an entry that raft has read from a copied log. Raft can read all of it in one
// instant, but garbage is only collected between instants. So from time to time, a read takes a
// nanosecond.
func (l *life) hasRead(log *raft.Log) {
	const overhead = 1 << 10 // of a transaction and a decoder
	w := l.world
	if !l.node.copied || w.garbage.Add(int64(len(log.Data)+overhead)) < garbageMax {
		return
	}
	w.clock.Now() // wakes the root
	if !l.sleep(time.Nanosecond) {
		runtime.Goexit()
	}
	l.seed()
}

// collectFreely lets Go collect garbage by itself until end is called. That is only for work on the
// root while all other goroutines of the cluster wait, so that their order does not change.
func (w *World) collectFreely() (end func()) {
	if !w.opt.GC {
		return func() {}
	}
	w.collectGarbage()
	before := debug.SetGCPercent(50)
	return func() {
		debug.SetGCPercent(before)
		debug.FreeOSMemory()
		w.collectGarbage()
	}
}

// logBounds returns the first and the last index of the node's log.
func (n *node) logBounds(db raft.LogStore) (first, last uint64, err error) {
	if first, err = db.FirstIndex(); err == nil {
		last, err = db.LastIndex()
	}
	if err != nil {
		err = fmt.Errorf("read the log of %s: %w", n.name, err)
	}
	return first, last, err
}

// measureFile adds the size and the free pages of the node's database to an append or a compaction.
func (l *life) measureFile(op probe.Op) error {
	if op.Kind != catalog.Append.Name() && op.Kind != catalog.Compact.Name() {
		return nil
	}
	size, err := nodedir.DatabaseSize(l.node.dir, l.node.fileSize.Load())
	if err != nil {
		return err
	}
	l.node.fileSize.Store(size)
	// The pages that a transaction frees are pending until the next one begins.
	stats := l.log.(boltLog).Stats()
	op.Machine.Attr(catalog.AttrFileSize, size)
	op.Machine.Attr(catalog.AttrFreePages, int64(stats.FreePageN+stats.PendingPageN))
	return nil
}
