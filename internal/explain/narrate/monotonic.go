package narrate

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// After it has restored a snapshot, raft empties a monotonic store instead of compacting it (snapshot.go, removeOldLogs).

// uncovered names the entries that a compaction drops although they are after the snapshot, or returns "".
func uncovered(v replay.View, compact *change) string {
	first, last, _ := compact.m.Range()
	covered := v.Node(compact.node).Snapshot
	if covered == 0 || last <= covered || !isPartOfInstall(v, compact.m) {
		return ""
	}
	return entriesOf(catalog.Range{First: max(first, covered+1), Last: last}.String())
}

// harmOfKeeping says what follows from a failed compaction.
func (s *scene) harmOfKeeping(compact *change) string {
	if !compact.m.DoneAnyway() && (s.logged(compact.node, "failed to reset logs") || s.logged(compact.node, "failed to remove old logs")) {
		return "; its monotonic store will refuse entries that do not follow them directly"
	}
	return "; that does no harm"
}

// storeFailure says why a store has not taken a request's entries.
func storeFailure(r catalog.Rejection) string {
	if catalog.ParseFailure(r.Text) == catalog.FailNonMonotonic {
		return "store refused"
	}
	return "disk failed"
}
