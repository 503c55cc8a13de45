package narrate

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// clusterFinding says who leads, and what was written last.
func clusterFinding(v replay.View) finding {
	if !v.Timeline().HasRoles() {
		return found("This recording does not say which node leads", "")
	}
	leader, election := v.NewestLeader(), v.Newest(catalog.Election, "")
	switch {
	case leader == "":
		return leaderless(v)
	case v.CutOff(leader) && busyDisk(v, leader).Known():
		return found(leader+" still leads, but it is cut off", "It can commit nothing. It steps down when its lease has expired and its disk write is done.")
	case v.CutOff(leader):
		return found(leader+" still leads, but it is cut off", "It can commit nothing, and steps down when its lease expires.")
	case v.Leader() == "" && election.Known() && election.Open() && requestKind(election) == catalog.VoteRPC:
		return electionFinding(v, election)
	case v.Leader() == "":
		return found(leader+" is the leader, but not all nodes follow it yet", "")
	}
	f := found(leader+" is the leader", sentence(stillWaiting(v)))
	switch last := v.LastExec(); {
	case !last.Known():
		f.Text += " Nothing has been written yet."
	case last.Open() || last.Kind().Model() != catalog.Exec:
	case v.Outcome(last.Machine).Told == "ok":
		f.More = "The last write was " + replay.Clip(request(last), labelMax) + "."
	default:
		f.More = "The last write, " + replay.Clip(request(last), labelMax) + ", got an error."
	}
	return f
}

// leaderless says why there is no leader.
func leaderless(v replay.View) finding {
	up, all := 0, v.Roster()
	if members := v.Cluster(); members != nil {
		all = members.Voters
	}
	for _, name := range all {
		n := v.Node(name)
		if n.Role == "" && v.Missing() > 0 {
			return found("It is not known who leads", "Earlier events are missing.")
		}
		if n.Up {
			up++
		}
	}
	if len(all) > 0 && up <= len(all)/2 {
		f := found("No leader can be elected: only "+itoa(uint64(up))+" of "+replay.Plural(len(all), "voter")+plural(up, " is", " are")+" running", "An election takes a majority of the voters.")
		if up == 0 {
			f.Text = "No leader can be elected: no voter is running."
		}
		others := slices.DeleteFunc(slices.Clone(v.Nodes()), func(name string) bool { return !v.Node(name).Up || slices.Contains(all, name) })
		if len(others) > 0 {
			f.More = list(others) + plural(len(others), " has", " have") + " no vote."
		}
		return f
	}
	if e := v.Newest(catalog.Election, ""); e.Known() && e.Open() {
		return electionFinding(v, e)
	}
	return found("There is no leader", "Each node waits for a random time, between one and two HeartbeatTimeouts. The first one whose wait ends starts an election.")
}
