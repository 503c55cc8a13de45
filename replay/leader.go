package replay

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/election"
	"raftscope/sm"
)

// Leader returns the name of the leader, or "" if the cluster does not agree on one. There must be
// a single node in the role of leader. No member may have seen a higher term, and a majority of
// the voters must know the leader, or be unseen.
func (v View) Leader() string { return v.agreedLeader().nodeName() }

// TooFewVoters says that no majority of the voters is running: "only 2 of 4 voters are running". It
// returns "" if a majority is running, or if the events do not say.
func (v View) TooFewVoters() string {
	up, all := 0, v.Roster()
	if members := v.Cluster(); members != nil {
		all = members.Voters
	}
	for _, name := range all {
		if n := v.Node(name); n.Up || n.Unseen || n.Role == "" && v.Missing() > 0 {
			up++
		}
	}
	switch {
	case len(all) == 0 || up >= election.Majority(len(all)):
		return ""
	case up == 0:
		return "no voter is running"
	}
	return fmt.Sprintf("only %d of %s %s running", up, human.Plural(len(all), "voter"), human.Pick(up, "is", "are"))
}

// agreedLeader returns the leader that the cluster agrees on, or the zero value.
func (v View) agreedLeader() lifeView {
	var leader lifeView
	for l := range v.eachLife {
		if l.leads() {
			if leader.nodeLife != nil {
				return lifeView{}
			}
			leader = l
		}
	}
	if leader.nodeLife == nil {
		return lifeView{}
	}
	// A node outside the cluster may have a higher term, but the members ignore it.
	members := leader.membersNow()
	for l := range v.eachLife {
		if l.term() > leader.term() && (members == nil || members.Of(l.node.name) != Outside) {
			return lifeView{}
		}
	}
	follows := func(voter string) bool {
		l := v.life(voter)
		return v.Unseen(voter) || l.up() && l.leader() == leader.node.name
	}
	if !v.Quorum(leader.node.name).Majority(follows) {
		return lifeView{}
	}
	return leader
}

// newestLeader returns the leader in the highest term. The others will have to follow its log.
func (v View) newestLeader() (leader lifeView) {
	for l := range v.eachLife {
		if l.leads() && (leader.nodeLife == nil || l.term() > leader.term()) {
			leader = l
		}
	}
	return leader
}

// noteFollowing ends the claim of a leader that its own AppendEntries has deposed, over a loopback address. Raft clears leaderID
// without telling its observers (raft.go, runLeader), so only its next log line shows it.
func (t *Timeline) noteFollowing(line *sm.Event, event uint32) {
	if !strings.HasPrefix(line.Text, "entering follower state") || !strings.HasSuffix(line.Text, "leader-id=") {
		return
	}
	if l := (View{t: t, n: event}).life(line.Node); l.nodeLife != nil && l.leader() == line.Node && !l.leads() {
		set(&l.leaders, event, "")
	}
}
