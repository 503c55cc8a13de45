package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// userRestoreFinding describes a call of Raft.Restore.
func userRestoreFinding(v replay.View, m replay.MachineView) explainedHeadline {
	node, told := m.Node(), m.Text(catalog.AttrTold)
	switch m.StateName() {
	case catalog.Done:
		return newHeadline("Restoring the backup took "+timeOf(m), "All writes after entry "+itoa(m.Number(catalog.AttrBackup))+" were undone, even the acknowledged ones.")
	case catalog.Failed:
		f := newHeadline("Restoring the backup failed", JoinSentences(whyError(v, m, told)))
		if snapshot := newestEffect(v, m, catalog.Snapshot, ""); snapshot.Known() && (snapshot.StateName() == catalog.Done || snapshot.DoneAnyway()) {
			f.More, f.Why = "But "+node+" has it on its disk.", "If another node leads next, it knows nothing of the backup, and "+node+"'s data can differ from then on."
		}
		return f
	case catalog.Start:
		if disk := facts.MainBlockerOf(v, node).Root; disk.Known() {
			return newHeadline("Restoring the backup is waiting for "+node+"'s disk"+ByUser(disk), node+" is "+diskWorkWords(v, disk)+". Meanwhile, it takes no writes.")
		}
		return newHeadline(node+" is about to restore the backup", "It aborts all writes in flight. Then it stores the backup as a snapshot, and loads it.")
	}
	return newHeadline("Restoring the backup is waiting for a majority to install it", human.Sentence(setBack(v, m)))
}

// withData adds to the finding of an entry or a node what follows from data on disk.
func withData(v replay.View, f explainedHeadline, m replay.MachineView) explainedHeadline {
	switch kind := m.Kind().Model(); {
	case kind == catalog.Entry && m.Number(catalog.AttrAgain) > 0:
		f.More = human.Sentence(appliedAgain(m))
		f.Why = "Raft does not remember what it has applied. After a restart, it applies all entries after its snapshot. Until it reaches entry " +
			itoa(m.Number(catalog.AttrAgain)) + ", old values can come back."
	case kind == catalog.Node && m.Open() && m.Text(catalog.AttrSkipped) != "":
		if r := v.Newest(catalog.Restore, m.Node()); r.Known() && r.Life() == m.Life() && r.StateName() == catalog.Done {
			break // a leader's snapshot has repaired it
		}
		f.More, f.Why = human.Sentence(skipsEntries(m)), "With NoSnapshotRestoreOnStart, raft trusts that the data on disk is as new as the snapshot."
	case kind == catalog.Node && m.Open() && v.DiffersSince(m.Node()) > 0:
		f.More = "Its state differs since entry " + itoa(v.DiffersSince(m.Node())) + "."
	case kind == catalog.Node && m.Open() && f.More == "":
		if d, ok := v.Diverged(m.Node()); ok {
			f.More = human.Sentence(d.String())
		}
	}
	return f
}

// recoveryFinding describes a life in which a node was recovered.
func recoveryFinding(v replay.View, life replay.MachineView) explainedHeadline {
	r, ok := v.Timeline().RecoveryOf(life.Machine)
	if !ok {
		return newHeadline(life.Node() + " was recovered")
	}
	f := newHeadline(life.Node()+" was recovered with "+recoveredVoters(r), human.Sentence(human.Capital(recoveredLog(r)))+" RecoverCluster applies every entry, committed or not.")
	f.More = human.Sentence(recoveryCost(life.Node(), r))
	return f
}

// lostInRecovery describes a committed write that no member has since a recovery.
func lostInRecovery(what string, o replay.Outcome, nodes string) explainedHeadline {
	text := what + " is lost"
	if o.Told == catalog.ToldOK {
		text += ", although it was acknowledged"
	}
	return onlyFate(newHeadline(text, "Entry "+itoa(facts.IndexOf(o.Entry))+" was committed. But since the recovery of "+nodes+", no member of the cluster has it."))
}
