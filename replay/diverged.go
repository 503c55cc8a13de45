package replay

import (
	"raftscope/replay/keyframe"
	"raftscope/replay/rules"
)

// noteDivergences keeps what the watcher has found out about wrong data at the newest event.
func (t *Timeline) noteDivergences() {
	all := t.watcher.Divergences()
	for ; t.diverged < len(all); t.diverged++ {
		t.addFinding(keyframe.Finding{Event: max(0, t.rows.length-1), Divergence: new(all[t.diverged])})
	}
}

// Diverged says why a running node's data is wrong through no fault of raft. ok is false if nothing
// like that is known.
func (v View) Diverged(node string) (d rules.DataDivergence, ok bool) {
	n := v.t.node(node)
	if n == nil {
		return d, false
	}
	if newest := stepAt(&n.diverged, v.n); newest != nil && newest.Entry != 0 && v.Node(node).Up {
		return *newest, true
	}
	return d, false
}
