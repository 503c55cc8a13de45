package cluster

import (
	"bytes"
	"errors"
	"slices"
	"sync"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/runtimeseed"
)

const (
	// tailBatch is how many entries wait for one transaction. So many stay in memory after it, too.
	tailBatch = 256
	// tailBytesMax is the largest entry that the tail takes.
	tailBytesMax = 4 << 10
)

// tailLog keeps the newest entries of a raft.db in memory, and writes them in batches. Otherwise, a third
// of a busy cluster's time goes into transactions and decoding. It is below the simulated disk, which has
// already decided that these entries are durable. So a crash writes them, too.
//
// It must not change a run, but raft-boltdb draws from the runtime's generators: each type assertion does,
// until the runtime has cached it, after some thousand calls. Those draws shift raft's next select. So all
// calls go to the file until a read and a write have drawn nothing. Only calls without an effect are left out.
type tailLog struct {
	nodeLog
	chance *runtimeseed.Source

	mu         sync.Mutex
	readsWarm  bool
	writesWarm bool
	tail       []*raft.Log // without gaps; the first one is always in the file
	written    int         // how many of them are in the file
}

// withTail puts a tail in front of the node's raft.db, unless the run depends on each transaction:
//   - The wall clock and file-size=on measure them.
//   - No seed follows a pipelined disk's removals, and what they draw depends on the pages of the file.
func (w *World) withTail(n *node, file nodeLog) nodeLog {
	if w.opt.WriteThrough || w.cfg.Wall || w.cfg.FileSize || w.cfg.Pipelined {
		return file
	}
	t := &tailLog{nodeLog: file, chance: w.chance}
	n.tail.Store(t)
	return t
}

// writeTails makes each raft.db current, for those who read it between commands.
func (w *World) writeTails() {
	for _, name := range w.names {
		n := w.nodes[name]
		if t := n.tail.Load(); t != nil {
			if err := t.flush(); err != nil && w.err == nil {
				w.err = w.hostError(n, err)
			}
		}
	}
}

// GetLog implements raft.LogStore.
func (t *tailLog) GetLog(index uint64, log *raft.Log) (err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.tail) > 0 && t.tail[0].Index <= index && index <= t.last() {
		*log = detached(t.tail[index-t.tail[0].Index])
		return nil
	}
	if t.readsWarm {
		return t.nodeLog.GetLog(index, log)
	}
	drawn := t.chance.Observe(func() { err = t.nodeLog.GetLog(index, log) })
	t.readsWarm = err == nil && !drawn.Turns && !drawn.Numbers
	return err
}

// StoreLog implements raft.LogStore.
func (t *tailLog) StoreLog(log *raft.Log) error { return t.StoreLogs([]*raft.Log{log}) }

// StoreLogs implements raft.LogStore.
func (t *tailLog) StoreLogs(logs []*raft.Log) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.tail) == 0 || !fitTail(logs) || logs[0].Index != t.last()+1 {
		return t.restart(logs)
	}
	t.keep(logs)
	if t.waiting() < tailBatch {
		return nil
	}
	return t.write()
}

// restart writes entries to the file at once, and begins a new tail with them if it may.
func (t *tailLog) restart(logs []*raft.Log) error {
	err := t.drop()
	if err != nil {
		return err
	}
	drawn := t.chance.Observe(func() { err = t.nodeLog.StoreLogs(logs) })
	if err != nil || !fitTail(logs) {
		return err
	}
	// Each transaction draws numbers for its maps. They have no effect, because the disk seeds after a write.
	t.writesWarm = t.writesWarm || !drawn.Turns
	if t.readsWarm && t.writesWarm {
		t.keep(logs)
		t.written = len(t.tail)
	}
	return nil
}

// LastIndex implements raft.LogStore.
func (t *tailLog) LastIndex() (uint64, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	last, err := t.nodeLog.LastIndex()
	if len(t.tail) > 0 {
		last = max(last, t.last())
	}
	return last, err
}

// DeleteRange implements raft.LogStore.
func (t *tailLog) DeleteRange(from, to uint64) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.drop(); err != nil {
		return err
	}
	return t.nodeLog.DeleteRange(from, to)
}

// Close writes the waiting entries, and closes the file.
func (t *tailLog) Close() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return errors.Join(t.drop(), t.nodeLog.Close())
}

// flush writes the waiting entries.
func (t *tailLog) flush() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.write()
}

// write is flush. t.mu is held, as for the methods below.
func (t *tailLog) write() (err error) {
	if t.waiting() == 0 {
		return nil
	}
	t.chance.Isolate(func() { err = t.nodeLog.StoreLogs(t.tail[t.written:]) })
	if err != nil {
		return err
	}
	t.tail = slices.Delete(t.tail, 0, max(0, len(t.tail)-tailBatch))
	t.written = len(t.tail)
	return nil
}

// drop writes the waiting entries, and empties the tail.
func (t *tailLog) drop() error {
	if err := t.write(); err != nil {
		return err
	}
	t.tail, t.written = nil, 0
	return nil
}

func (t *tailLog) keep(logs []*raft.Log) {
	for _, log := range logs {
		t.tail = append(t.tail, new(detached(log)))
	}
}

func (t *tailLog) waiting() int { return len(t.tail) - t.written }

func (t *tailLog) last() uint64 { return t.tail[len(t.tail)-1].Index }

// fitTail reports whether there are entries, and whether they are small and have no gaps.
func fitTail(logs []*raft.Log) bool {
	for i, log := range logs {
		if log.Index != logs[0].Index+uint64(i) || len(log.Data)+len(log.Extensions) > tailBytesMax {
			return false
		}
	}
	return len(logs) > 0
}

// detached returns an entry as the file would: with bytes of its own, which an app may change, and without the
// monotonic clock.
func detached(log *raft.Log) raft.Log {
	c := *log
	c.Data, c.Extensions, c.AppendedAt = bytes.Clone(log.Data), bytes.Clone(log.Extensions), log.AppendedAt.Round(0)
	return c
}
