package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// missedValue says what a consistent read would have returned, unless the missed write says that itself.
func missedValue(read replay.MachineView, m facts.MissedWrites) string {
	key := clipLabel(catalog.ParseRequest(read.Label()).Args)
	switch value := m.Newest.Text(catalog.AttrResult); {
	case m.Writes == 1 && (isSet(m.Newest) || value == ""):
		return ""
	case value != "":
		return "By then, " + key + " was " + clipLabel(value) + "."
	}
	return "The last one was " + callName(m.Newest) + "."
}

// appliedLater says when the node of a read applied an entry that the read missed.
func appliedLater(v replay.View, read replay.MachineView, entry *replay.Machine) string {
	if at, ok := facts.AppliedAfter(v, read.Node(), entry, read.BornEvent()); ok {
		return read.Node() + " caught up " + human.Duration(at-read.Since()) + " later."
	} else if v.Now() > read.Since() {
		return read.Node() + " has not caught up since."
	}
	return ""
}

// whyAbsent says why a leader got no answers from a node, or returns "".
func whyAbsent(v replay.View, leader, node string) string {
	if why := facts.AbsenceOf(v, leader, node); why != facts.Present {
		return latency.AbsentNode{Node: node, Why: why}.Clause("was") + "."
	}
	return ""
}

// whyBehind says what kept the leader's entries from a node, or returns "".
func whyBehind(v replay.View, node string) string {
	leader := v.NewestLeader()
	switch {
	case leader == "":
		return "There was no leader."
	case leader == node:
		return ""
	case v.Suffrage(node) == replay.Outside:
		return node + " was not a member."
	}
	return human.Sentence(lackClause(v, facts.LackOf(v, leader, node), inPast))
}

// whyMissed says why a node had not applied a committed entry.
func whyMissed(v replay.View, node string, entry *replay.Machine) string {
	_, at, _ := entry.Position()
	index := "entry " + itoa(at)
	skips, _ := facts.ApplyBlockage(v, node)
	switch own := v.CopyOn(node, entry); {
	case skips.Exists():
		return human.Sentence(latency.ChangedVariable(skips).Clause())
	case v.Node(node).Commit >= at:
		text := node + " knew that " + index + " was committed, but had not applied it."
		if busy := facts.EntryInApply(v, node); busy.Known() {
			text += " Its FSM was applying entry " + indexOf(busy) + stuck.ByUser(v, busy) + "."
		} else if busy := facts.SnapshotInCapture(v, node); busy.Known() {
			text += " Its FSM was in FSM.Snapshot" + stuck.ByUser(v, busy) + "."
		}
		return text
	case facts.IsIn(own, catalog.Stored):
		text := node + " had " + index + entryMedium(v, node, facts.IndexOf(own.Machine)).inIts() + ", but did not know that it was committed. " + whyUntold(v, node)
		if _, backsOff := v.Paused(node); backsOff || v.CutOff(node) {
			return JoinSentences(text, whyBehind(v, node))
		}
		return text
	}
	return JoinSentences(node+" had not stored "+index+" yet.", whyBehind(v, node))
}

// whyUntold says how a node whose commit index is behind learns the right one.
func whyUntold(v replay.View, node string) string {
	n := v.Node(node)
	_, waits := v.Waits(node)
	switch {
	case node == v.NewestLeader():
		return "A new leader learns the commit index by committing an entry of its own term."
	case v.Node(n.Leader).Role == catalog.Leader && cannotSend(v, n.Leader, node) != "":
		return human.Sentence(cannotSend(v, n.Leader, node))
	case !waits && !n.Frozen && n.Leader != node && facts.HearsLeader(v, n.Leader, node):
		return "The commit index comes with the next entries, or after one to two CommitTimeouts. Heartbeats do not carry it."
	case n.Life > 1 && n.Commit <= n.Snapshot:
		return "A node forgets the commit index when it restarts, and needs a leader to learn it again."
	}
	return "It learns the commit index when it accepts a request from a leader."
}
