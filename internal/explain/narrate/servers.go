package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file has the words for what only happens in the recordings of real servers.

// NotRecorded is what Down returns for a real server that is not recorded at the moment.
const NotRecorded = "not recorded"

// wentDown says why a machine was abandoned: "n1 went down". A real server may have continued after its recording ended, even
// if it was killed.
func wentDown(m replay.MachineView) string {
	if m.Interrupted() {
		return m.Node() + "'s recording ended"
	}
	return m.Node() + " went down"
}

// resumes says that a server's recording begins or continues while it runs.
func resumes(v replay.View, m replay.MachineView) string {
	verb := " begins"
	if v.Timeline().At(m.BornEvent()).Node(m.Node()).Life == m.Life() {
		verb = " continues"
	}
	return m.Node() + "'s recording" + verb
}

// describeResume describes what a running server knows when its recording begins.
func (s *scene) describeResume(c *change) {
	for _, o := range s.changes {
		o.described = o.described || o.node == c.node && o.born && o.num(catalog.AttrLoaded) > 0
	}
	n := s.after.Node(c.node)
	text := resumes(s.after, c.m) + ": it is " + roleWords(n.Role) + " in term " + itoa(n.Term)
	if n.Last > 0 {
		text += ", and its log ends with entry " + itoa(n.Last)
	}
	s.say(rankLife, text)
}

// describeServerStart describes a real server that starts. Most of its log has no machines.
func (s *scene) describeServerStart(c *change) {
	s.loaded(c.node, c.m.Life())
	text := c.node + " starts"
	if c.m.Life() > 1 {
		text = startsAgain(c.m)
	}
	if last := s.after.Node(c.node).Last; last > 0 {
		text += ", and its log ends with entry " + itoa(last)
	}
	s.say(rankLife, text)
}

// describeUnseen describes the end of a server's recording, or the beginning of a gap.
func (s *scene) describeUnseen(c *change) {
	s.markAbandoned(c.node)
	s.say(rankLife, unseenWords(c.m))
}

// describeDeath describes a real server that was killed, or has crashed. was is its role.
func (s *scene) describeDeath(c *change, was string) {
	s.markAbandoned(c.node)
	s.say(rankLife, c.node, ", ", was, ", ends without a shutdown. Its last moments are not recorded")
}

func (s *scene) markAbandoned(node string) {
	for _, o := range s.changes {
		o.described = o.described || o.node == node && o.abandoned
	}
}

// unseenWords says why a server is no longer recorded.
func unseenWords(m replay.MachineView) string {
	return m.Node() + " is no longer recorded" + colon(human.Clip(m.Text(catalog.AttrReason), reasonMax))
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
	return "a " + human.Clip(role, labelMax)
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
	return "last seen as " + human.Clip(v.LastRole(n.Name), labelMax)
}

// unseenLeader says who leads if no recorded node does, and some node is not recorded.
func unseenLeader(v replay.View) (f finding, ok bool) {
	if leader := v.UnseenLeader(); leader != "" {
		return found(leader+" is the leader, but it is not recorded now", "Writes only show in the recording of the leader."), true
	}
	var unseen []string
	for _, name := range v.Roster() {
		if n := v.Node(name); n.Up {
			return f, false // it knows no leader
		} else if n.Unseen {
			unseen = append(unseen, name)
		}
	}
	return found("No server is recorded at this moment", ""), len(unseen) > 0
}

// interruptedCall describes a write whose answer is not in the recording.
func interruptedCall(m replay.MachineView, what string, o replay.Outcome) finding {
	f := found(wentDown(m)+" before "+what+" was answered", "")
	switch {
	case o.Fate == replay.FateApplied, o.Fate == replay.FateCommitted:
		f.More = "Its entry is " + o.Fate + "."
	case o.IsGone():
		f.More = "Its entry is lost."
	}
	return f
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
	return request.Node() + " has caught up" + when + ": it got " + entries(c.From, c.Has) + " in " + human.Duration(c.Took()) + how
}

func (s *scene) describeCatchUps() {
	s.find(catalog.AppendFollower, "", catalog.Done, func(c *change) {
		if text := caughtUp(s.after, c.m); text != "" {
			s.say(rankRole, text)
		}
	})
}

// captured says how long FSM.Snapshot took for a snapshot.
func captured(snapshot replay.MachineView) string {
	took := sm.Time(snapshot.Number(catalog.AttrCaptured))
	return snapshot.Node() + "'s FSM.Snapshot took " + human.Duration(took) + ", and no entry was applied there in that time"
}

func callsSnapshot(node string) string {
	return node + " calls FSM.Snapshot, and applies no entries until that returns"
}

func (s *scene) describeCaptures() {
	for _, c := range s.changes {
		if _, ok := c.attr(catalog.AttrCaptured); ok && c.kind == catalog.Snapshot && !c.born {
			c.described = len(c.moves) == 0
			s.say(rankApplied, captured(c.m))
		} else if _, ok := c.attr(catalog.AttrCaptureDue); ok {
			c.described = true
			s.say(rankDiskBegun, callsSnapshot(c.node))
		}
	}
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
func leftBehind(v replay.View, n replay.NodeState) (lacks uint64, w replay.Wait) {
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

// instantsAhead limits the search for instants with a sentence.
const instantsAhead = 32

// recordedNext appends the sentences of the next n instants.
func recordedNext(v replay.View, n int, dst []Next) []Next {
	t, from, most := v.Timeline(), v.Events(), len(dst)+n
	if from > 0 {
		from = t.EndOfInstant(from - 1)
	}
	for range instantsAhead {
		if from == t.Events() || len(dst) == most {
			break
		}
		to := t.EndOfInstant(from)
		if text := Instant(t, from, to); text != "" {
			dst = append(dst, Next{At: t.At(to).Now(), Text: Sentence(v, text)})
		}
		from = to
	}
	return dst
}

// describeProposals describes the writes that reach a real server's raft. An inferred one only shows as its entry.
func (s *scene) describeProposals() {
	s.find(catalog.Exec, "", catalog.Proposed, func(c *change) {
		c.described = true
		waits := ""
		if busy := busyWith(s.after, c.node); s.markApply(c, catalog.Proposes) && busy != "" {
			waits = ". It has to wait, because raft is still " + busy
		}
		if !c.m.Inferred() {
			s.say(rankClient, c.node, "'s application passes ", called(c.m), " to raft", waits)
		}
	})
}
