package cluster

import (
	"raftscope/engine/app/nodedir"
	"raftscope/engine/probe"
	"raftscope/sm/catalog"
)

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
