package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file has the words for what only happens in the recordings of real servers.

// NotRecorded is what [DownWords] returns for a real server that is not recorded at the moment.
const NotRecorded = "not recorded"

// wentDown says why a machine was abandoned: "n1 went down". A real server may have continued after its recording ended, even
// if it was killed.
func wentDown(m replay.MachineView) string {
	if m.Interrupted() {
		return m.Node() + "'s recording ended"
	}
	return m.Node() + " went down"
}

// resumeWords says that a server's recording begins or continues while it runs.
func resumeWords(v replay.View, m replay.MachineView) string {
	verb := " begins"
	if facts.ViewBefore(v, m).Node(m.Node()).Life == m.Life() {
		verb = " continues"
	}
	return m.Node() + "'s recording" + verb
}

// unseenWords says why a server is no longer recorded.
func unseenWords(m replay.MachineView) string {
	return m.Node() + " is no longer recorded" + colonReason(m.Text(catalog.AttrReason))
}

// nameOfID returns the name of the node with an ID of raft. They only differ for real servers.
func nameOfID(t *replay.Timeline, id string) string {
	if t.Joined() {
		for _, s := range t.Join().Servers {
			if s.ID == id {
				return s.Node
			}
		}
	}
	return id
}

func roleWords(role string) string {
	if role == catalog.Leader {
		return "the leader"
	}
	return "a " + clipLabel(role)
}

// whyUnseen says in a few words why a server is not recorded.
func whyUnseen(v replay.View, n replay.NodeState) string {
	switch {
	case v.Timeline().Traced() && n.Role == "":
		return "no lines so far"
	case v.Timeline().Joined() && !v.Timeline().Join().Server(n.Name).Recorded:
		return "it has no file"
	case n.Life == 0:
		return "its recording begins later"
	}
	return "last seen as " + clipLabel(v.LastRole(n.Name))
}

// caughtUp says that a server has caught up, if this request was the last one for that. Otherwise it returns "".
func caughtUp(v replay.View, request replay.MachineView) string {
	c, ok := v.CatchUp(request.Node())
	if !ok || !c.Done() || c.Last != request.Machine {
		return ""
	}
	how := ""
	if c.First.Kind().Model() == catalog.Install {
		how = ", beginning with a snapshot"
	}
	when := ""
	if c.Start != nil {
		when = " " + human.Duration(c.SinceStart()) + " after its start"
	}
	return request.Node() + " has caught up" + when + ": it got " + Entries(c.From, c.Has) + " in " + human.Duration(c.Took()) + how
}

// captureTimeWords says how long FSM.Snapshot took for a snapshot.
func captureTimeWords(snapshot replay.MachineView) string {
	took := sm.Time(snapshot.Number(catalog.AttrCaptured))
	return snapshot.Node() + "'s FSM.Snapshot took " + human.Duration(took) + ", and no entry was applied there in that time"
}

// catchingUp says how many entries a server still has to fetch, or returns "".
func catchingUp(v replay.View, n replay.NodeState) string {
	c, ok := v.CatchUp(n.Name)
	commit := max(c.Commit, v.Node(v.NewestLeader()).Commit)
	if !ok || c.Done() || commit <= c.Has || n.Role != catalog.Follower {
		return ""
	}
	return "catching up, " + itoa(commit-c.Has) + " behind"
}

// leftBehind returns how many committed entries a real follower lacks while its leader waits to retry. It is 0 for other nodes.
func leftBehind(v replay.View, n replay.NodeState) (lacks uint64, w replay.ReplicationWait) {
	if !v.Timeline().Joined() || n.Role != catalog.Follower {
		return 0, w
	}
	w, ok := v.Paused(n.Name)
	if !ok || w.Stuck {
		return 0, w
	}
	commit := v.Node(w.Leader).Commit
	return commit - min(commit, facts.LagOf(v, w.Leader, n.Name).Has), w
}
