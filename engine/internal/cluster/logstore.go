package cluster

import (
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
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
