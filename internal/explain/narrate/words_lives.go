package narrate

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func usedAlone(node string) string { return node + "'s disk is in use without raft" }

func startsAgain(m replay.MachineView) string {
	text := m.Node() + " starts again" + atAddress(m)
	if m.Upgraded() {
		text += ", upgraded"
	}
	return text
}

// EndOf is the verb for a state in which a node's life has ended, or "".
func EndOf(state string) string {
	switch state {
	case catalog.Crashed:
		return "crashes"
	case catalog.Stopped:
		return "shuts down"
	}
	return ""
}

// whyNoStart says why raft did not start in a node's life, and which rule of raft is behind it
// (api.go, NewRaft). Both are empty if the life ended in another way.
func whyNoStart(v replay.View, life replay.MachineView) (cause, rule string) {
	crash := catalog.ParseCrash(life.Text(catalog.AttrReason))
	if crash.Cause == catalog.CrashNoStart {
		rule = "NewRaft returns \"" + human.Clip(crash.Text, sentenceMax) + "\"."
		if failed := failedRestore(v, life); failed.Known() {
			why, _, _ := failed.Failure()
			return "it cannot load any of its snapshots (" + clipReason(why) + ")", rule
		}
		if strings.Contains(crash.Text, "last log") {
			return "it cannot read its last entry", rule
		}
		return "raft returns an error", rule
	}
	if crash.Cause != catalog.PanicAtStart {
		return "", ""
	}
	entry := "entry " + itoa(crash.Index)
	rule = "At a start, raft reads every entry after the snapshot that it has loaded, and panics if it cannot."
	switch {
	case !crash.LacksEntry():
		return "it cannot read " + entry, rule
	case failedRestore(v, life).Known():
		return "it cannot load its newest snapshot, and its log no longer has " + entry, "Raft falls back to an older snapshot. It then needs every entry after that one, and panics with \"log not found\"."
	}
	return "its log does not have " + entry, rule
}

// restoresBack is more than the snapshots that a node keeps.
const restoresBack = 4

// failedRestore returns the newest snapshot that a node could not load in one of its lives, or the zero view.
func failedRestore(v replay.View, life replay.MachineView) replay.MachineView {
	for m := range facts.AtEnd(v, life).Recent(catalog.Restore, life.Node(), restoresBack) {
		if m = v.Of(m.Machine); m.Life() == life.Life() && m.StateName() == catalog.Failed {
			return m
		}
	}
	return replay.MachineView{}
}

// recoveryLine says what RecoverCluster did in a life of a node.
func recoveryLine(t *replay.Timeline, life replay.MachineView) string {
	r, ok := t.RecoveryOf(life.Machine)
	if !ok {
		return life.Node() + " is recovered"
	}
	return life.Node() + " is recovered with " + recoveredVoters(r) + ": " + recoveredLog(r) + Around(". ", recoveryCost(life.Node(), r), "")
}

func recoveredVoters(r replay.Recovery) string {
	return listDoes(r.Members.Voters, " as the only voter", " as voters")
}

func recoveredLog(r replay.Recovery) string {
	if r.Last.Index == 0 {
		return "it has no entries, so its new snapshot only names the voters"
	}
	return "a snapshot up to entry " + itoa(r.Last.Index) + " replaces its whole log"
}

// recoveryCost says what a recovery commits and what it lacks, without the last period. It is "" if that is nothing.
func recoveryCost(node string, r replay.Recovery) string {
	var all []string
	if c := r.Commits; c.First > 0 {
		all = append(all, "That commits "+c.Entries()+", which raft was not known to have committed")
	}
	if c := r.Lacks; c.First > 0 {
		all = append(all, node+" lacks the committed "+c.Entries())
	}
	if !slices.Contains(r.Members.Voters, node) {
		all = append(all, node+" itself is not a voter, so it starts no election")
	}
	return strings.Join(all, ". ")
}

// shutdownWait is what keeps one of raft's goroutines from ending, so that Raft.Shutdown has not finished.
type shutdownWait struct {
	What    string // "its FSM to apply entry 3, which you hold"
	Why     string
	machine *replay.Machine // nil if no event shows it
}

// shutdownWaits returns what a stopping node waits for.
func shutdownWaits(v replay.View, n replay.NodeState) (w shutdownWait, ok bool) {
	m := facts.ShutdownWait(v, n)
	if !m.Known() {
		return w, false
	}
	_, peer := endsOf(m)
	switch kind := m.Kind().Model(); {
	case facts.IsReading(m):
		w.What, w.Why = "its disk to read the snapshot for "+peer, "Raft does not interrupt a disk operation."
	case kind == catalog.Replication:
		return shutdownWait{"its deadlocked replication to " + peer, "That never ends, and its heartbeats can keep " + peer + " from voting. Crash " + n.Name + ".", m.Machine}, true
	case kind == catalog.Entry:
		w.What = "its FSM to apply entry " + indexOf(m)
		w.Why = "Raft does not interrupt an apply. It may leave the entries after it in the queue, and never answer their clients."
	case facts.SnapshotInCapture(v, n.Name).Machine == m.Machine:
		w.What, w.Why = "its FSM.Snapshot to return", "Raft does not interrupt the FSM."
	case catalog.IsDisk(kind):
		a := actionOf(v, m)
		w.What, w.Why = "its disk to "+a.Do+" "+a.Object, "Raft does not interrupt a disk operation."
	default:
		w.What, w.Why = peer+" to answer a request", "Raft closes its transport last, so the request must get its response or time out."
	}
	return shutdownWait{w.What + ByUser(m), w.Why, m.Machine}, true
}

// beginsShutdown describes the call of Raft.Shutdown.
func beginsShutdown(v replay.View, node string) string {
	text := node + " calls Shutdown, so its raft refuses new work"
	if _, committed := v.Members(node); v.Node(node).Role == catalog.Leader && committed != nil && committed.Of(node) != replay.Voter && v.Suffrage(node) != replay.Voter {
		text = node + " is no longer a voter, so its raft calls Shutdown and refuses new work"
	}
	if w, ok := shutdownWaits(v, v.Node(node)); ok {
		text += ". It waits for " + w.What
	}
	return text
}
