package cluster

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/probe"
)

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
