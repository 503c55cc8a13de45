package replay

import (
	"fmt"

	"raftscope/sm/catalog"
)

// commit records that the node knows an index to be committed.
func (l *nodeLife) commit(event uint32, index uint64) {
	if index > lastValue(&l.commitPeaks) && !l.commitRecorded { // the FSM may still apply entries from before a fall
		raise(&l.commits, event, index)
	}
}

// recordCommit handles a commit index that a node reports. A simulated node only does so once the derived one is wrong, and then
// at each change.
func (t *Timeline) recordCommit(l *nodeLife, event uint32, index uint64) {
	if t.Records().ExternalNodes {
		l.commit(event, index)
		return
	}
	l.commitRecorded = true
	set(&l.commits, event, index)
}

// followCommit applies a follower's rule to an accepted AppendEntries: its commit index becomes the lower of the leader's and its
// own last index (raft.go, appendEntries). If a bug has cost the follower committed entries, the index falls. No entry moves then,
// nor while the index climbs back.
func (t *Timeline) followCommit(request MachineView, event uint32) {
	l := lifeView{request.life, request.n}
	if l.end().Index >= l.commit() && l.commit() == l.highestCommit() || t.Records().Gaps { // those may lack entries
		return
	}
	if leaders := request.Number(catalog.AttrCommit); leaders > l.commit() && !l.commitRecorded {
		_, last := request.view().RaftEnd(l.node.name)
		raise(&l.commitPeaks, event, l.commit())
		set(&l.commits, event, min(leaders, last))
	}
}

// commit returns raft's commit index, or the end of its snapshot until raft has learned that much.
func (l lifeView) commit() uint64 { return stepAt(&l.commits, l.n) }

// highestCommit returns the highest commit index of this life so far.
func (l lifeView) highestCommit() uint64 { return max(l.commit(), stepAt(&l.commitPeaks, l.n)) }

// commitTerm returns what cond.CommitTerm compares.
func (v View) commitTerm() (term uint64) {
	for l := range v.eachLife {
		if !l.up() {
			continue
		}

		term = max(term, l.snapshot().Term)
		if entry := l.inUse(l.commit()); entry != nil {
			term = max(term, entry.key.Term)
		}
	}
	return term
}

func (v View) describeCommitTerm() string {
	if term := v.commitTerm(); term > 0 {
		return fmt.Sprintf("the newest committed entry has term %d", term)
	}
	return "no running node knows of a committed entry"
}
