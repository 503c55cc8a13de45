package cluster

import (
	"os"
	"path/filepath"

	"raftscope/engine/probe"
	"raftscope/internal/files/nodedir"
	"raftscope/sm/catalog"
)

// measureFile adds the size and the free pages of the node's database to an append or a compaction.
func (l *life) measureFile(op probe.Op) error {
	if op.Kind != catalog.Append.Name() && op.Kind != catalog.Compact.Name() {
		return nil
	}
	info, err := os.Stat(filepath.Join(l.node.dir, nodedir.Database))
	if err != nil {
		return err
	}
	// The pages that a transaction frees are pending until the next one begins.
	stats := l.log.(boltLog).Stats()
	op.Machine.Attr(catalog.AttrFileSize, info.Size())
	op.Machine.Attr(catalog.AttrFreePages, int64(stats.FreePageN+stats.PendingPageN))
	return nil
}
