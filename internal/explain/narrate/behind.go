package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// writesBack limits the search for the write that a read missed.
const writesBack = 64

// MissedWrite names the acknowledged write that a stale read did not see: "set x 1". It is empty for all other machines.
func MissedWrite(v replay.View, read *replay.Machine) string {
	m := v.Of(read)
	if !m.Known() || m.Text(catalog.AttrPath) != catalog.PathStale || m.StateName() != catalog.Done {
		return ""
	}
	name, _ := missedWrite(atEnd(v, m), m)
	return human.Clean(name)
}

// missedWrite names the newest confirmed write to the key of a read, if the read's node has not
// applied it. Otherwise it returns "".
func missedWrite(v replay.View, read replay.MachineView) (name string, entry *replay.Machine) {
	get := catalog.ParseRequest(read.Label())
	if get.Verb != catalog.VerbGet {
		return "", nil
	}
	for w := range v.Recent(catalog.Exec, "", writesBack) {
		if w.StateName() != catalog.Done || !catalog.ParseRequest(w.Label()).HasKey(get.Args) {
			continue
		}
		if entry = v.Outcome(w.Machine).Entry; entry == nil {
			continue
		}
		if _, index, _ := entry.Position(); index > v.Node(read.Node()).Applied && index > keptData(v, read.Node()) {
			return human.Clip(request(w), labelMax), entry
		}
		break
	}
	return "", nil
}

// missedEarlier is like missedWrite, but only names a write that was confirmed before the read began.
// A consistent read must not miss that one.
func missedEarlier(v replay.View, read replay.MachineView) string {
	_, entry := missedWrite(v, read)
	if entry == nil {
		return ""
	}
	if name, earlier := missedWrite(v.Timeline().At(read.BornEvent()), read); earlier == entry {
		return name
	}
	return ""
}

// whyMissed says why a node had not applied a committed entry.
func whyMissed(v replay.View, node string, entry *replay.Machine) string {
	term, at, _ := entry.Position()
	index := "entry " + itoa(at)
	switch own := v.Entry(node, term, at); {
	case v.Node(node).Commit >= at:
		return node + " knew that " + index + " was committed, but had not applied it."
	case own.Known() && own.StateName() == catalog.Stored:
		return node + " had " + index + " on its disk, but did not know that it was committed. " + whyUntold(v, node)
	}
	return node + " had not stored " + index + " yet."
}

// whyUntold says how a node whose commit index is behind learns the right one.
func whyUntold(v replay.View, node string) string {
	n := v.Node(node)
	_, waits := v.Waits(node)
	switch {
	case node == v.NewestLeader():
		return "A new leader learns the commit index by committing an entry of its own term."
	case !waits && !n.Frozen && n.Leader != node && facts.HearsLeader(v, n.Leader, node):
		return "The commit index comes with the next entries, or after one to two CommitTimeouts. Heartbeats do not carry it."
	case n.Life > 1 && n.Commit <= n.Snapshot:
		return "A node forgets the commit index when it restarts, and needs a leader to learn it again."
	}
	return "It needs a leader that reaches it to learn the commit index."
}
