package replay

import (
	"slices"

	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// firstLog is what a node of the embedded cluster finds at its first start. Until then, only the commands show that.
type firstLog struct {
	terms   []uint64 // from index 1, also of the entries in its snapshot
	unknown bool     // its files are those of a real server, or incomplete
}

// bootstrapTerms is the log that raft.BootstrapCluster writes.
var bootstrapTerms = []uint64{1}

// firstLog returns nil once the node has read its log.
func (v View) firstLog(node string) *firstLog {
	line := v.clusterLine()
	if line == nil || v.life(node).hasEverRead() {
		return nil
	}

	for _, f := range slices.Backward(v.Injected().All()) {
		forge, _ := f.Command.(grammar.Forge)
		switch {
		case !slices.Contains(forge.Nodes, node):
		case forge.Empty, len(forge.Terms) > 0:
			return &firstLog{terms: forge.Terms}
		case forge.From != "", forge.NoLog, forge.NoSnapshots:
			return &firstLog{unknown: true}
		}
	}

	if line.first.Of(node) == Outside {
		return &firstLog{}
	}
	return &firstLog{terms: bootstrapTerms}
}

// hasEverRead reports whether this life or an earlier one has read the node's log.
func (l lifeView) hasEverRead() bool {
	if l.nodeLife == nil {
		return false
	}
	disk := l.lifeOnDisk()
	return disk.number > 1 || disk.hasStarted() || disk.last() != nil
}

// termAt returns 0 if there is no such entry.
func (f *firstLog) termAt(index uint64) uint64 {
	if index == 0 || index > uint64(len(f.terms)) {
		return 0
	}
	return f.terms[index-1]
}

func (f *firstLog) end() catalog.Position {
	last := uint64(len(f.terms))
	return catalog.Position{Term: f.termAt(last), Index: last}
}
