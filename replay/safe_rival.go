package replay

import (
	"sort"

	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// An entry has no chance left a little before its fate is lost:
//
//	n1   2/2 2/3   cut off
//	n2   2/2 3/3   leads, and has not heard from n3 yet
//	n3   2/2 3/3
//
// Nobody has committed 3/3. But it is safe, so every later leader has it, and lacks 2/3.

// SafeRival returns a safe entry that conflicts with an entry. It has the same index or a lower one.
func (v View) SafeRival(entry *Machine) (rival catalog.Position, ok bool) {
	return v.safeRival(v.t.own(entry))
}

// safeRival returns a safe entry that no log can have together with this one, which may be nil.
func (v View) safeRival(entry *Machine) (_ catalog.Position, ok bool) {
	// Where commits prove nothing, a deposed leader may yet commit and apply its entry, whatever the others keep.
	if !entryAtRiskOf(entry).exists() || !v.TrustsCommits() {
		return catalog.Position{}, false
	}

	for _, node := range v.Roster() {
		rival, conflicts := v.voterLogs(node, entryAtRisk{}).conflictWith(entry.key.Position)
		if conflicts && v.safety(v.entryAtRiskAt(rival)).Risk == election.Safe && v.whyNothingIsSafe() == "" {
			return rival, true
		}
	}
	return catalog.Position{}, false
}

// conflictWith returns the first stored entry that excludes another one, because the first is the safest. It has a later term at
// a lower index, or any other term at the same index.
func (e voterLogs) conflictWith(entry catalog.Position) (first catalog.Position, ok bool) {
	last := min(entry.Index, e.stored.Index)
	first.Index = uint64(sort.Search(int(last), func(index int) bool { return e.termAt(uint64(index)) > entry.Term }))
	first.Term = e.termAt(first.Index)

	isInItsPlace := first.Index == entry.Index && first.Term != 0 && first.Term != entry.Term
	return first, isInItsPlace || first.Term > entry.Term
}
