package voters

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// IsStalled reports whether the lack of a leader matters more than anything else: nobody can win, or elections keep failing.
// While a follower's timer still runs, the user is watching what has led there, so that does not count yet.
func IsStalled(v replay.View) bool {
	if !facts.IsLeaderless(v) {
		return false
	}
	campaigns := Campaign(v).Known()
	if s, ok := facts.StalemateOf(v); ok {
		nobodyWill := v.Records().SimulatedNetwork && len(s.Out) >= len(withoutCandidate(v).Rows) // the recordings of real servers often end so
		return campaigns || nobodyWill
	}
	_, keepsFailing := stuck.FailedElections(v)
	return campaigns && keepsFailing
}

// Campaign returns the running election that says most about a cluster without a leader, or the zero view. It prefers a candidate
// that reaches many voters, and goes by name among equal ones, so that it does not change with every timeout.
func Campaign(v replay.View) (best replay.MachineView) {
	most := -1
	for _, node := range v.Nodes() {
		election := v.Newest(catalog.Election, node)
		if !facts.IsOpen(election) || !CanShow(v, election) {
			continue
		}
		if n := reach(v, node); n > most {
			best, most = election, n
		}
	}
	return best
}

// reach returns how many voters a node can ask.
func reach(v replay.View, node string) (n int) {
	if facts.FaultOn(facts.MainBlockerOf(v, node).Root).Held() {
		return 0
	}
	q := v.Quorum(node)
	for _, voter := range v.Voters(node) {
		if q.Reaches(voter) {
			n++
		}
	}
	return n
}
