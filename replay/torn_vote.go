package replay

import (
	"slices"

	"raftscope/replay/election"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// Package election assumes that voters compare logs. Raft skips that for a candidate that its disk already names in this term
// (raft.go, requestVote). A vote is two writes, so a crash between them leaves such a vote: see the known bug torn-vote.

// WinsByTornVote reports whether torn votes give a candidate the majority that its log does not.
func (v View) WinsByTornVote(c election.Candidate) bool {
	return !c.CanWin() && c.Log.Config.Elects(c.Name, func(voter string) bool {
		n := v.Node(voter)
		canStillAsk := slices.Contains(c.Newer, voter) && v.Node(c.Name).Term <= n.Term
		return slices.Contains(c.Voters, voter) || canStillAsk && v.tornVote(n) == c.Name
	})
}

// writesBack is how many of a node's writes of terms and votes tornVote looks at.
const writesBack = 64

// tornVote returns the candidate of an earlier term that a node's disk names for its current term, or "".
func (v View) tornVote(n NodeState) string {
	var isTorn, hasFailed bool
	for write := range v.Recent(catalog.Meta, n.Name, writesBack) {
		hasFailed = hasFailed || write.Failed()
		switch label := catalog.ParseLabel(write.Label()); {
		case !write.tookEffect(), write.isUndone():
		case label.Form == catalog.LabelVoteFor && isTorn:
			return label.Text
		case label.Form == catalog.LabelVoteFor:
			return ""
		case label.Form == catalog.LabelVoteTerm && label.Term == n.Term:
			isTorn = hasFailed || !n.Up || write.Life() < n.Life
		}
	}
	return ""
}

// isUndone reports whether a power cut has undone a disk operation.
func (m MachineView) isUndone() bool {
	return slices.ContainsFunc(m.view().PowerCuts(), func(cut rules.PowerCut) bool {
		events := m.events()
		return cut.Undoes(m.Node(), int(events[len(events)-1]))
	})
}
