package dialog

import (
	"slices"

	"raftscope/internal/grammar"
)

// elect offers an election. It begins with a message from another node: the leader, or else the
// first that is running.
func (b *builder) elect(name string, is grammar.Node) Item {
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
		effect = n + " asks the others for their votes. " + b.outcome(name)
	}
	it := able(item("e", "start an election", c, effect), is)
	return refuse(it, len(senders) == 0, "No other node is running that could tell "+n+" to do it.")
}

// outcome says whether a node can win an election now. A voter refuses if its own log is newer.
func (b *builder) outcome(name string) string {
	_, members := b.leader()
	q := b.Quorum(name)
	if !slices.Contains(members.Voters, name) || !q.HasVote() {
		return "It has no vote, so nobody votes for it."
	}
	newer := slices.DeleteFunc(slices.Clone(b.Voters(name)), func(o string) bool { return !q.Reaches(o) || q.UpToDate(o) })
	mayHaveVoted := func(o string) bool { return q.Reaches(o) && b.Node(o).Term > b.Node(name).Term }
	can := "cannot win"
	switch wins := q.CanWin(q.Reaches); {
	case wins && len(newer) > 0: // the others may get these entries before they vote
		can = "can lose"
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
