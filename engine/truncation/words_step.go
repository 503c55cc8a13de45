package truncation

import (
	"fmt"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// NextStep says in a clause what a step waits for while no watched operation is due. It is empty if other faults hinder the truncation.
func (p Progress) NextStep(v replay.View) string {
	old, leader := p.oldLeader(v), p.newLeader(v)
	switch {
	case p.Hindrance != nil, facts.IsOpen(v.Newest(catalog.Truncate, p.Node)):
		return ""
	case p.forgets() && p.Stage != Replacing:
		return p.nextMilestone(v)
	case p.Stage == Electing && old != "":
		return p.nextOfOldLeader(v, old)
	case leader == "" && facts.IsOpen(p.campaign(v)):
		return "a candidate wins, or another election starts"
	case leader == "":
		return "a node that hears from no leader starts an election"
	case p.Stage == Committing && !hasSpread(v, leader):
		return fmt.Sprintf("%s's first entry of term %d reaches a follower", leader, v.Node(leader).Term)
	case p.Stage == Committing:
		return fmt.Sprintf("%s learns that another follower has its entry of term %d", leader, v.Node(leader).Term)
	case p.Stage == Replacing:
		return nextRequest(v, leader, p.workers(v)[0])
	case !p.isOn(v, p.Node):
		return fmt.Sprintf("another node begins to truncate its entry %d of term %d", p.Index, p.Term)
	}
	return nextRequest(v, leader, p.Node)
}

func nextRequest(v replay.View, leader, node string) string {
	for _, request := range v.Requests(leader, node) {
		m := v.Of(request)
		isLost := facts.IsIn(m, catalog.Sent) // it would be due if it could arrive
		if (isLost || isCutShort(v, m)) && !isEmptyRequest(m) {
			return leader + " gets no response from " + node
		}
	}
	return leader + " tries to reach " + node + " again"
}

// isCutShort reports whether a leader still waits for a request whose receiver has crashed over it.
func isCutShort(v replay.View, request replay.MachineView) bool {
	handling := facts.EffectAs(v, request, catalog.ArrivesAs)
	return facts.IsOpen(request) && handling.Known() && handling.Abandoned()
}

func (p Progress) nextOfOldLeader(v replay.View, leader string) string {
	quorum := v.Quorum(leader)
	canGetIt := func(node string) bool { return v.Node(node).Up && !p.isOn(v, node) }
	switch {
	case !p.entry(v).Known():
		return fmt.Sprintf("%s appends entry %d to its log", leader, p.Index)
	case leader == p.Node && !p.isSent(v) && !p.Loaded: // under load, an earlier request can block the pipeline
		return fmt.Sprintf("%s sends entry %d", leader, p.Index)
	case slices.ContainsFunc(p.CutOff, canGetIt):
		return fmt.Sprintf("entry %d reaches a node on %s's side of the partition", p.Index, leader)
	case !quorum.Majority(quorum.Reaches):
		return leader + " steps down, because it reaches no majority"
	}
	return ""
}
