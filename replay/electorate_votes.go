package replay

import (
	"slices"

	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// A voter with an entry refuses candidates without it. But it cannot take back a vote that it granted before it got the entry:
//
//	n1 and n5 campaign for term 3     n4 votes for n5, and n5's request to n3 is late
//	n1 wins with n2 and n3            n3's vote is only in its cache
//	n1, n2 and n4 sync entry 3/4      they would block any new campaign
//	n3 loses power, and votes again   n5 wins term 3 with n3 and n4, and without the entry
//
// The same goes for an entry of an earlier term that n1 has replicated.

// hasLateRival reports whether a candidate without an entry can still win its running campaign, with a voter that votes twice.
func (v View) hasLateRival(entry entryAtRisk) bool {
	if !entry.exists() || len(v.allCaches()) == 0 {
		return false
	}
	return slices.ContainsFunc(v.Unfinished(catalog.Election), func(campaign MachineView) bool { return v.isLateRival(campaign, entry) })
}

func (v View) isLateRival(campaign MachineView, entry entryAtRisk) bool {
	rival := v.voterLogs(campaign.Node(), entry)
	log := rival.node().Written
	if campaign.StateName() != catalog.Voting || rival.Term < entry.Term || log.Has {
		return false
	}

	mayCount := func(voter string) bool { return v.mayCountVote(campaign, voter, entry) }
	mayCountTwice := func(voter string) bool {
		// A power cut of the rival itself would end its campaign.
		canForget := voter != rival.Name && v.canForgetVote(voter, rival.Term)
		return (canForget || v.hasForgottenVote(voter, rival.Term)) && mayCount(voter)
	}
	return slices.ContainsFunc(log.Config.Voters, mayCountTwice) && log.Config.Majority(mayCount)
}

// mayCountVote reports whether a campaign without an entry has a node's vote, or may still get it. Raft asks each voter only
// once (raft.go, electSelf).
func (v View) mayCountVote(campaign MachineView, voter string, entry entryAtRisk) bool {
	if request := campaign.voteRequestTo(voter); request.Known() {
		if !request.Open() {
			return request.StateName() == catalog.Done
		}
		if vote := request.effect(catalog.Vote, ""); vote.Known() && vote.StateName() == catalog.Done {
			return true
		}
	}

	e := v.voterLogs(voter, entry)
	node := e.withPower(e.node())
	return !node.Keeps()
}

// voteRequestTo returns the zero view if a campaign has not asked that voter.
func (m MachineView) voteRequestTo(voter string) MachineView {
	for l := range m.EffectsBack {
		if _, to, _ := l.Machine.Ends(); to == voter && l.Machine.model() == catalog.VoteRPC {
			return MachineView{l.Machine, m.n}
		}
	}
	return MachineView{}
}

// canForgetVote reports whether a node's newest vote is only cached, and a power cut would let it vote in a term again.
func (v View) canForgetVote(node string, term uint64) bool {
	cache := v.Cache(node)
	_, voted := v.writtenVote(node)
	return cache.IsDirty && voted > cache.Since && cache.Durable.Term <= term && term <= v.Node(node).Term
}

// hasForgottenVote reports whether such a power cut has happened.
func (v View) hasForgottenVote(node string, term uint64) bool {
	return slices.ContainsFunc(v.PowerCuts(), func(cut rules.PowerCut) bool {
		return cut.Node == node && cut.ForgetsVote() && cut.Cache.Durable.Term <= term && term <= cut.Had.Term
	})
}
