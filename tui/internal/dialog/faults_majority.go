package dialog

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay/election"
	"raftscope/replay/grammar"
)

// majorityWithout says whether a majority is left once some nodes no longer take part. If not, it says
// who else is missing: "So is n3, so no majority is left." also is how the nodes are missing:
// cut off, down or frozen.
func (b *menuBuilder) majorityWithout(g nodeGroup, also absenceReason) string {
	_, members := b.leader()
	voters := members.Voters
	if len(voters) == 0 {
		voters = b.Nodes()
	}

	others := except(voters, g.nodes)
	if len(others) == len(voters) {
		return g.textFor("NODE has no vote, so the others do not need it.", "They have no vote, so the others do not need them.")
	}

	leader := b.NewestLeader()
	hitsLeader := slices.Contains(g.nodes, leader)
	needed := election.Majority(len(voters))
	if left := b.largestGroup(others); len(left) >= needed {
		return b.majorityOf(left, hitsLeader)
	}
	if own := b.largestGroup(except(voters, others)); also == cutOff && len(own) >= needed { // a cut keeps the links within a side
		return b.majorityOf(own, leader != "" && !hitsLeader)
	}
	return b.noMajority(others, also)
}

// majorityOf says what the nodes that have a majority can do.
func (b *menuBuilder) majorityOf(nodes []string, needsLeader bool) string {
	if needsLeader {
		return b.names(nodes) + " can elect a new leader."
	}
	return b.names(nodes) + human.Pick(len(nodes), " still has", " still have") + " a majority."
}

// noMajority says why the other voters are too few.
func (b *menuBuilder) noMajority(others []string, also absenceReason) string {
	how := map[absenceReason][]string{}
	for _, n := range others {
		if why := b.missing(n); why != "" {
			how[why] = append(how[why], n)
		}
	}
	var why []string
	for _, m := range [...]absenceReason{cutOff, down, frozen} {
		all := how[m]
		switch are := human.Pick(len(all), " is ", " are "); {
		case len(all) == 0:
		case m == also:
			why = slices.Insert(why, 0, "So"+are+b.names(all))
		default:
			why = append(why, b.names(all)+are+string(m))
		}
	}
	if len(why) == 0 {
		return "No majority is left."
	}
	return human.JoinAnd(why) + ", so no majority is left."
}

// absenceReason is why a node does not take part.
type absenceReason string

const (
	cutOff absenceReason = "cut off"
	down   absenceReason = "not running"
	frozen absenceReason = "frozen"
)

// missing returns why a node does not take part, or "" if it does.
func (b *menuBuilder) missing(name string) absenceReason {
	switch {
	case !b.up(name):
		return down
	case b.Node(name).Frozen:
		return frozen
	case b.isolated(name):
		return cutOff
	}
	return ""
}

// isolated reports whether no messages pass between a node and any other.
func (b *menuBuilder) isolated(node string) bool {
	others := b.others(node)
	return len(others) > 0 && !slices.ContainsFunc(others, func(n string) bool { return !b.IsCut(n, node) || !b.IsCut(node, n) })
}

// others returns all nodes but some.
func (b *menuBuilder) others(nodes ...string) []string { return except(b.Roster(), nodes) }

func except(all, some []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(n string) bool { return slices.Contains(some, n) })
}

// largestGroup returns the most nodes that one of them can work with, itself included.
func (b *menuBuilder) largestGroup(nodes []string) (best []string) {
	for _, a := range nodes {
		group := slices.DeleteFunc(slices.Clone(nodes), func(n string) bool { return !b.Quorum(a).Reaches(n) })
		if len(group) > len(best) {
			best = group
		}
	}
	return best
}

// elect offers a leadership transfer that does not wait for the node to catch up.
// It begins with a message from another node: the leader, or else the
// first that is running.
func (b *menuBuilder) elect(name string, is grammar.NodeStatus) MenuItem {
	c, n := grammar.Elect{Node: name}, b.name(name)
	senders := slices.DeleteFunc(b.others(name), func(o string) bool { return !b.up(o) })
	if leader := b.NewestLeader(); slices.Contains(senders, leader) {
		senders = []string{leader}
	}
	effect := ""
	switch {
	case len(senders) == 0:
	case b.IsCut(senders[0], name):
		effect = "Nothing changes: " + b.name(senders[0]) + " sends the message that starts it, and cannot reach " + n + "."
	case is.Frozen:
		effect = n + " starts it once it is no longer frozen."
	case is.Leads:
		effect = n + " stops leading, and asks the others for their votes. " + b.outcome(name)
	default:
		effect = "A leadership transfer: " + n + " asks for votes, and even a healthy leader steps down. " + b.outcome(name)
	}
	it := checkState(item("e", "force a transfer", c, effect), is)
	return refuseIf(it, len(senders) == 0, "No other node is running that could tell "+n+" to do it.")
}

// outcome says whether a node can win an election now. A voter refuses if its own log is newer.
func (b *menuBuilder) outcome(name string) string {
	_, members := b.leader()
	q := b.Quorum(name)
	if !slices.Contains(members.Voters, name) || !q.HasVote() {
		return "It has no vote, so nobody votes for it."
	}
	newer := slices.DeleteFunc(slices.Clone(b.Voters(name)), func(o string) bool { return !q.Reaches(o) || q.UpToDate(o) })
	mayHaveVoted := func(o string) bool { return q.Reaches(o) && b.Node(o).Term > b.Node(name).Term }
	can := "cannot win"
	isElectable := slices.ContainsFunc(facts.Winners(b.View), func(w election.Winner) bool { return w.Name == name })
	switch wins := q.CanWin(q.Reaches); {
	case wins && !isElectable: // a voter's own configuration lacks it
		return ""
	case wins && len(newer) > 0: // the others may get these entries before they vote
		can = "can fail"
	case wins && slices.ContainsFunc(b.Voters(name), mayHaveVoted):
		return ""
	case wins:
		return "It can win."
	case len(newer) == 0:
		return "It cannot win, because no majority can hear it."
	}
	if len(newer) == 1 {
		return "It " + can + ", because the log of " + b.names(newer) + " is newer."
	}
	return "It " + can + ", because the logs of " + b.names(newer) + " are newer."
}
