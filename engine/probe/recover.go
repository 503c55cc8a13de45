package probe

import (
	"github.com/hashicorp/raft"

	"raftscope/sm/catalog"
)

// Recovers records that this life is a call of raft.RecoverCluster with the given members. term is
// the one on the node's disk, which stays. Call it first.
func (p *Probe) Recovers(members raft.Configuration, term uint64) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.recovering, p.term = true, term
	p.node.AttrText(catalog.AttrRecovery, indexedConfig{members, 1}.text())
	p.node.Attr(catalog.AttrTerm, int64(term))
}
