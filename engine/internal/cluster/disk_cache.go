package cluster

import (
	"cmp"
	"math"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/probe"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// writeCache is the cache of a disk that does not sync. It belongs to the machine, so it outlasts the node's process.
//
// raft.db always has what raft has written. The durable state is a copy of it:
//
//	the first cached write   copies raft.db, and starts the timer
//	the timer                deletes the copy
//	a power cut              puts the copy back
//
// So entries, removals, the term and the vote return together, to a state that the node once had. Snapshots stay, and so
// does node.replacedTo, which describes one. Only virtual time has caches, where one goroutine runs at a time.
type writeCache struct {
	world      *World
	node       *node
	flushAfter time.Duration

	timer     *time.Timer // nil while the cache is empty
	durable   catalog.StoredState
	from      uint64          // the lowest index whose entry may differ from the durable one
	untracked probe.Untracked // of the durable log
}

// cacheSpeedup is how many times faster a write is without its syncs.
const cacheSpeedup = 20

// isCached reports whether an operation only goes to the cache. Raft syncs its snapshots itself (file_snapshot.go, Close).
func (n *node) isCached(op probe.Op) bool {
	return n.cache != nil && !op.Reads && op.Kind != catalog.Snapshot.Name()
}

func (w *World) skipsSyncs(name string) bool {
	n := w.nodes[name]
	return n != nil && n.cache != nil
}

func (w *World) stopSyncing(n *node, c grammar.Disk) {
	n.cache = &writeCache{world: w, node: n, flushAfter: cmp.Or(c.Flush, grammar.DefaultFlush)}
	n.cache.note(catalog.CacheOn)
}

func (n *node) syncAgain() {
	if n.cache == nil {
		return
	}
	n.cache.flush()
	n.cache.note(catalog.CacheOff)
	n.cache = nil
}

func (c *writeCache) isDirty() bool { return c != nil && c.timer != nil }

// noEntries is the first index of a write that stores none.
const noEntries = math.MaxUint64

// beforeWrite precedes each write to a log. c is nil if the disk syncs.
func (c *writeCache) beforeWrite(log nodeLog, first uint64) (err error) {
	if c == nil || c.isDirty() && first >= c.from {
		return nil
	}

	if !c.isDirty() {
		c.world.chance.Isolate(func() { err = c.keepDurable(log) })
		if err != nil {
			return err
		}
		c.timer = time.AfterFunc(c.flushAfter, c.flush)
	}
	c.from = min(c.from, first)
	c.note(catalog.CacheFills)
	return nil
}

func (c *writeCache) keepDurable(log nodeLog) (err error) {
	if tail, ok := log.(*tailLog); ok { // its entries count as synced, but may not be in the file yet
		if err := tail.flush(); err != nil {
			return err
		}
		log = tail.nodeLog
	}

	c.durable, err = nodedir.ReadStored(log, log)
	if err != nil {
		return err
	}
	c.from = c.durable.End.Index + 1
	c.untracked = c.node.untracked
	return nodedir.KeepDurable(c.node.dir)
}

// flush makes all writes durable. c may be nil.
func (c *writeCache) flush() {
	if !c.isDirty() {
		return
	}

	var err error
	c.world.chance.Isolate(func() { err = nodedir.DropDurable(c.node.dir) })
	if err != nil {
		c.world.fail(c.world.hostError(c.node, err))
	}
	c.empty(catalog.CacheFlushes)
}

// flushBeforeEdit precedes a user's change to the files of a node that is down. Call it once the command can no longer be refused.
func (c *writeCache) flushBeforeEdit() {
	if c.isDirty() {
		c.flush()
		c.world.flush() // so that the note precedes the events of the change
	}
}

func (c *writeCache) empty(how catalog.CacheChange) {
	c.timer.Stop()
	c.timer = nil
	c.note(how)
}

func (c *writeCache) note(change catalog.CacheChange) {
	note := catalog.CacheNote{Node: c.node.name, Change: change, From: c.from, Stored: c.durable}
	c.world.buffer.NoteOf(catalog.NoteCache, 0, note.String())
}

// cachedLog tells a node's cache, if it has one, about raft's writes.
type cachedLog struct {
	nodeLog
	node *node
}

func (s cachedLog) StoreLog(log *raft.Log) error { return s.StoreLogs([]*raft.Log{log}) }

func (s cachedLog) StoreLogs(logs []*raft.Log) error {
	var first uint64 = noEntries
	if len(logs) > 0 {
		first = logs[0].Index
	}
	return s.write(first, func() error { return s.nodeLog.StoreLogs(logs) })
}

func (s cachedLog) DeleteRange(from, to uint64) error {
	return s.write(noEntries, func() error { return s.nodeLog.DeleteRange(from, to) })
}

func (s cachedLog) Set(key, value []byte) error {
	return s.write(noEntries, func() error { return s.nodeLog.Set(key, value) })
}

func (s cachedLog) SetUint64(key []byte, value uint64) error {
	return s.write(noEntries, func() error { return s.nodeLog.SetUint64(key, value) })
}

func (s cachedLog) write(first uint64, call func() error) error {
	if err := s.node.cache.beforeWrite(s.nodeLog, first); err != nil {
		return err
	}
	return call()
}
