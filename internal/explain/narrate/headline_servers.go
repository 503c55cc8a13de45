package narrate

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func derivedFinding(m replay.MachineView) explainedHeadline {
	label := human.Clip(m.Label(), clauseMax)
	switch m.Kind().Model() {
	case catalog.LoggedServer:
		return newHeadline(serverWords(m), Clock(m.Machine))
	case catalog.LoggedLine:
		level, text := m.Logged()
		return newHeadline(label, strings.TrimSpace(Source(m)+" "+level+" "+human.Clip(text, clauseMax)))
	case catalog.LoggedFinding:
		return newHeadline(label, m.Now().Text(catalog.AttrDetail))
	case catalog.LoggedElection:
		return newHeadline("The "+label+" "+electionEnds[min(int(m.State()), len(electionEnds)-1)], "")
	case catalog.LoggedSilence:
		if !m.Open() {
			return newHeadline(m.Node() + " logs no more failures to reach " + m.Subject())
		}
		return newHeadline(label)
	}
	return newHeadline(stateDoc(m))
}

var electionEnds = [...]string{
	catalog.CampaignRunning: "is running", catalog.CampaignWon: "was won", catalog.CampaignLost: "was not won",
	catalog.CampaignTimeout: "timed out", catalog.CampaignUnknown: "has no end in the log",
}

// loggedLeaders says who leads, as far as the logs show.
func loggedLeaders(v replay.View) explainedHeadline {
	leaders := v.LoggedLeaders()
	var names []string
	aligned := true
	for _, m := range leaders {
		names = append(names, m.Node())
		of := m.AtBirth().Text(catalog.AttrClockOf)
		aligned = aligned && of != "" && of == leaders[0].AtBirth().Text(catalog.AttrClockOf)
	}
	switch {
	case len(leaders) == 1:
		return newHeadline(serverWords(leaders[0]))
	case len(leaders) > 1 && aligned:
		return newHeadline(human.JoinAnd(names) + " each take themselves for the leader")
	case len(leaders) > 1:
		return newHeadline(human.JoinAnd(names) + " may lead at the same time, or their clocks differ")
	case v.Events() > 0 && v.Count(catalog.LoggedServer, catalog.LoggedServer.StateName(catalog.ServerUnknown)) == 0:
		return newHeadline("No server leads")
	}
	return newHeadline("No leader is known at this moment")
}

// unseenLeader says who leads if no recorded node does, and some node is not recorded.
func unseenLeader(v replay.View) (f explainedHeadline, ok bool) {
	if leader := v.UnseenLeader(); leader != "" {
		return newHeadline(leader+" is the leader, but it is not recorded now", "Writes only show in the recording of the leader."), true
	}
	unseen := false
	for _, name := range v.Roster() {
		if n := v.Node(name); n.Up {
			return f, false // it knows no leader
		} else if n.Unseen {
			unseen = true
		}
	}
	return newHeadline("No server is recorded at this moment"), unseen
}

// interruptedCall describes a write whose answer is not in the recording.
func interruptedCall(m replay.MachineView, what string, o replay.Outcome) explainedHeadline {
	f := newHeadline(wentDown(m) + " before " + what + " was answered")
	switch {
	case o.Fate == replay.FateApplied, o.Fate == replay.FateCommitted:
		f.More = "Its entry is " + o.Fate + "."
	case o.IsGone():
		f.More = "Its entry is lost."
	}
	return f
}

// tracedCluster says who leads.
func tracedCluster(v replay.View) explainedHeadline {
	if leader := v.NewestLeader(); leader != "" {
		return newHeadline(leader + " is the leader")
	}
	if leader := v.UnseenLeader(); leader != "" {
		return newHeadline(leader + " is the leader, but the trace does not have its lines")
	}
	return newHeadline("The trace shows no leader at this moment")
}
