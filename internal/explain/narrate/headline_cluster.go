package narrate

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// clusterFinding says who leads, and which call began last. That need not be the last write in the log:
// calls can overtake each other.
func clusterFinding(v replay.View) explainedHeadline {
	if v.Timeline().Derived() {
		return loggedLeaders(v)
	}
	if !v.Records().Roles {
		return newHeadline("This recording does not say which node leads")
	}
	if v.Timeline().Traced() {
		return tracedCluster(v)
	}
	leader, election := v.NewestLeader(), v.Newest(catalog.Election, "")
	switch {
	case leader == "":
		if f, ok := unseenLeader(v); ok {
			return f
		}
		return leaderless(v)
	case v.CutOff(leader) && facts.MainBlockerOf(v, leader).Disk.Known():
		return newHeadline(leader+" still leads, but it is cut off", "It can commit nothing. It steps down when its lease has expired and its disk write is done.")
	case v.CutOff(leader):
		return newHeadline(leader+" still leads, but it is cut off", "It can commit nothing, and steps down when its lease expires.")
	case v.Leader() == "" && facts.IsOpen(election) && facts.RoundOf(election) == catalog.VoteRPC:
		return electionFinding(v, election)
	case v.Leader() == "":
		return newHeadline(leader + " is the leader, but the cluster does not agree on that")
	}
	f := newHeadline(leader+" is the leader", human.Sentence(stillWaiting(v)))
	switch last := v.LastExec(); {
	case !last.Known() && v.Timeline().Joined():
		f.Text += " No write is recorded so far."
	case !last.Known():
		f.Text += " Nothing has been written yet."
	case last.Open() || last.Interrupted() || !facts.IsKind(last, catalog.Exec):
	case v.Outcome(last.Machine).Told == catalog.ToldOK:
		f.More = "The last call was " + callName(last) + "."
	default:
		f.More = "The last call, " + callName(last) + ", got an error."
	}
	return f
}

// leaderless says why there is no leader.
func leaderless(v replay.View) explainedHeadline {
	if v.Timeline().Events() == 0 {
		return newHeadline("There are no events yet")
	}

	all := v.Roster()
	if members := v.Cluster(); members != nil {
		all = members.Voters
	}
	if v.Missing() > 0 && slices.ContainsFunc(all, func(name string) bool { return v.Node(name).Role == "" }) {
		return newHeadline("It is not known who leads", "Earlier events are missing.")
	}
	if text := unelectable(v); text != "" {
		return newHeadline(text, whoCounts(v))
	}
	if e := v.Newest(catalog.Election, ""); facts.IsOpen(e) {
		return electionFinding(v, e)
	}
	return newHeadline("There is no leader", "Each node waits for a random time, between one and two HeartbeatTimeouts. The first one whose wait ends starts an election.")
}

// unelectable says that the cluster has no leader and cannot elect one, or returns "".
func unelectable(v replay.View) string {
	if few := v.TooFewVoters(); few != "" && v.NewestLeader() == "" {
		return "No leader can be elected: " + few + "."
	}
	return ""
}

// unelectableSince is unelectable, if that was already so when a machine ended. Nodes that went down later explain nothing.
func unelectableSince(v replay.View, m replay.MachineView) string {
	if !m.Open() && unelectable(facts.AtEnd(v, m)) == "" {
		return ""
	}
	return unelectable(v)
}

// whoCounts explains why the running nodes are no majority.
func whoCounts(v replay.View) string {
	text, members := "An election takes a majority of the voters.", v.Cluster()
	if members == nil {
		return text
	}
	if down := downOf(v, members.Voters); len(down) > 0 && slices.ContainsFunc(v.Nodes(), func(name string) bool { return v.Node(name).Up }) {
		text += " " + stillCount(down) + " until a leader removes " + human.Pick(len(down), "it.", "them.")
	}
	others := slices.DeleteFunc(slices.Clone(v.Nodes()), func(name string) bool { return !v.Node(name).Up || members.Of(name) == replay.Voter })
	if len(others) > 0 {
		text += " " + listDoes(others, " has", " have") + " no vote, and only a leader can change that."
	}
	return text
}

// downOf returns the nodes that are not running.
func downOf(v replay.View, nodes []string) []string {
	return slices.DeleteFunc(slices.Clone(nodes), func(name string) bool {
		down := DownWords(v, v.Node(name))
		return down == "" || down == NotKnown || down == NotRecorded
	})
}

// stillCount is "n3 is down, but it counts".
func stillCount(down []string) string {
	return listDoes(down, " is down, but it counts", " are down, but they count")
}
