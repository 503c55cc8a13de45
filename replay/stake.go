package replay

import (
	"sort"

	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// entryAtRisk is an entry whose safety is in question. The zero value is none.
type entryAtRisk struct {
	catalog.Position
	machine *Machine // any node's copy; nil if it is forged and not read yet, or if a window has forgotten it
}

// entryAtRiskOf returns the zero value for nil.
func entryAtRiskOf(entry *Machine) entryAtRisk {
	if entry == nil || entry.key == nil {
		return entryAtRisk{}
	}
	return entryAtRisk{entry.key.Position, entry}
}

func (v View) entryAtRiskAt(at catalog.Position) entryAtRisk {
	return entryAtRisk{at, v.Entry("", at.Term, at.Index).Machine}
}

func (s entryAtRisk) exists() bool { return s.Index > 0 }

// Risk says whether an entry can still be lost. The entry needs no machine.
func (v View) Risk(entry catalog.Position) election.Risk {
	return v.safety(v.entryAtRiskAt(entry)).Risk
}

// safety returns the risk of an entry of any age. If package election finds neither a rival nor a proof, the entry is still safe
// if it is committed, or precedes a safe one.
func (v View) safety(entry entryAtRisk) election.Safety {
	all := v.electorate(entry)
	safety := all.Safety()
	if safety.Risk == election.UnknownRisk && (v.isCommitted(entry) && v.TrustsCommits() || v.precedesSafe(entry, all)) {
		safety.Risk = election.Safe
	}
	return safety
}

func (v View) isCommitted(entry entryAtRisk) bool {
	fate := v.Fate(entry.machine)
	return fate == FateCommitted || fate == FateApplied
}

// isCommittedTooEarly reports whether a node can win without a committed entry, with no further power cut.
func (v View) isCommittedTooEarly(entry *Machine) bool {
	if !v.hasCorruptions() && !v.HasLostStorage() {
		return false
	}
	safety := v.electorate(entryAtRiskOf(entry)).Safety()
	return safety.Risk == election.AtRisk && !safety.NeedsPowerCut()
}

// precedesSafe reports whether a log has a safe entry after this one. Of each term, the first entry is the safest.
func (v View) precedesSafe(entry entryAtRisk, all *election.Cluster) bool {
	for _, n := range all.Nodes {
		if all.Incomplete || v.isInDoubt(entry) || !n.Disk.Has {
			continue
		}
		holder := v.voterLogs(n.Name, entryAtRisk{})
		for at := holder.nextTerm(entry.Position); at.Term > 0; at = holder.nextTerm(at) {
			if v.electorate(v.entryAtRiskAt(at)).Safety().Risk == election.Safe {
				return true
			}
		}
	}
	return false
}

// nextTerm returns the first stored entry with a later term than one of the node's entries, or zero.
func (e voterLogs) nextTerm(after catalog.Position) catalog.Position {
	left := int(e.stored.Index - after.Index)
	skipped := sort.Search(left, func(i int) bool { return e.termAt(after.Index+1+uint64(i)) > after.Term })
	if skipped >= left {
		return catalog.Position{}
	}
	index := after.Index + 1 + uint64(skipped)
	return catalog.Position{Term: e.termAt(index), Index: index}
}
