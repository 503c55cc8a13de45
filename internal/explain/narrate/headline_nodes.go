package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// nodeFinding describes a node in one of its lives.
func nodeFinding(v replay.View, m replay.MachineView) explainedHeadline {
	node, n := m.Node(), v.Node(m.Node())
	term := " of term " + itoa(m.Number(catalog.AttrTerm))
	state := m.StateName()
	switch {
	case v.Timeline().Traced() && m.Open():
		return newHeadline(node + " is " + roleWords(state) + termAfter(" in ", m))
	case m.IsRecovery():
		return recoveryFinding(v, m)
	case state == catalog.Unseen:
		return newHeadline(unseenWords(m), "It was "+roleWords(m.Kind().StateName(m.StateBefore()))+term+", and may have run on.")
	case PowerLoss(v, m) != "":
		f := newHeadline(node + " lost power")
		f.More = PowerLoss(v, m)
		return f
	case state == catalog.Crashed && facts.EndsByPowerCut(m):
		return newHeadline(node + " lost power" + cacheAtEnd(v, m))
	case state == catalog.Crashed:
		if cause, rule := whyNoStart(v, m); cause != "" {
			return newHeadline(node+" cannot start: "+cause+facts.TamperingBeforePanic(v, m).Postscript(), rule)
		}
		if why := whyEnded(v, m); why != "" {
			return newHeadline(node+" crashed", human.Sentence(human.Capital(why)))
		}
		return newHeadline(node+" crashed"+cacheAtEnd(v, m), "What is on its disk survives. Everything in its memory is gone.")
	case state == catalog.Stopped, m.Abandoned():
		return newHeadline(node + " was shut down")
	case state == catalog.Alone:
		return newHeadline(node+" runs without raft", "You use its disk directly.")
	case n.Stopping:
		return shutdownFinding(v, n)
	case n.Paused:
		return newHeadline(node+" is frozen", "Not even raft's timers continue. To the others, it looks dead.")
	case n.Frozen && n.Role == catalog.Leader && facts.MainBlockerOf(v, node).Root.Known():
		return newHeadline(node+" is frozen", "Raft is waiting for its disk, so it cannot even step down. To the others, it looks dead.")
	case n.Frozen:
		return newHeadline(node+" is frozen", "Only raft's timers continue. To the others, it looks dead.")
	case state == catalog.Candidate:
		if e := v.Newest(catalog.Election, node); facts.IsOpen(e) {
			return electionFinding(v, e)
		}
		return newHeadline(node + " wants to become leader")
	}
	f := newHeadline(node + " is the leader" + term)
	if state != catalog.Leader {
		f = newHeadline(node + " follows " + n.Leader + " in term " + itoa(n.Term))
		if n.Leader == "" {
			f = newHeadline(node+" is waiting for a leader", "If none contacts it within its HeartbeatTimeout, it starts an election.")
			switch {
			case v.Restoring(node).Known():
				f = newHeadline(node+" is starting", "Until its snapshot is loaded, it answers no other node and starts no election.")
			case !v.Quorum(node).HasVote():
				f.Why = "It is not a voter, so it does not start an election."
				f.More = unelectable(v)
			}
		}
	}
	full, _ := facts.BadDisk(v, node)
	lacks, wait := leftBehind(v, n)
	switch disk, entry := facts.MainBlockerOf(v, node).Root, slowApply(v, node); {
	case lacks > 0 && cannotSend(v, wait.Leader, node) != "":
		f.More = "It is " + itoa(lacks) + " behind, and " + cannotSend(v, wait.Leader, node) + "."
	case lacks > 0:
		f.More = "It is " + itoa(lacks) + " behind, and " + wait.Leader + " waits before it retries."
		f.Why = wait.Leader + " backs off after " + human.Plural(wait.Failures, "failed request") + ". The wait doubles with each failure, up to 10 s. A restart of " + node + " does not shorten it."
	case catchingUp(v, n) != "":
		f.More = "It is " + catchingUp(v, n) + "."
	case disk.Known():
		f.More = "It is " + diskWorkWords(v, disk) + butUser(disk) + "."
	case v.CutOff(node):
		f.More = "It is cut off."
	case state == catalog.Leader && full:
		f.More, f.Why = "Its disk is full.", "Heartbeats need no disk, so it only steps down when a write fails."
	case state == catalog.Leader && awaitsOthers(v, n).Machine != nil:
		f.More = "It is waiting for other nodes to store its entries."
	case entry.Known():
		f.More = "It is applying entry " + indexOf(entry) + " of " + itoa(n.Commit) + ByUser(entry) + "."
	case f.More == "":
		f.More = Around("It has not synced ", CacheContents(v, node), ".")
	}
	return f
}

// shutdownFinding describes a node that is stopping.
func shutdownFinding(v replay.View, n replay.NodeState) explainedHeadline {
	if w, ok := shutdownWaits(v, n); ok {
		return newHeadline(n.Name+"'s shutdown is waiting for "+w.What, w.Why)
	}
	f := newHeadline(n.Name+" is shutting down", "Raft refuses new work, and its goroutines end.")
	if m := v.Newest(catalog.Replication, n.Name); m.Known() && m.Life() == n.Life { // heartbeats have no events
		f.More, f.Why = "No event shows what it waits for. It may be a heartbeat in flight.", "Raft closes its transport last."
	}
	return f
}

// withShutdown adds a shutdown that takes time to the finding about the cluster.
func withShutdown(v replay.View, f explainedHeadline) explainedHeadline {
	for _, name := range v.Nodes() {
		if n := v.Node(name); n.Stopping && !f.Shutdown {
			f.More = shutdownFinding(v, n).Text
		}
	}
	return f
}

// neverAnswered describes a call that raft still had when it shut down.
func neverAnswered(v replay.View, m replay.MachineView, what string, o replay.Outcome) explainedHeadline {
	node := m.Node()
	f := newHeadline(what+" will never get a response, because "+node+" has shut down", "The call was in a buffered channel of "+node+"'s raft, which nobody reads after Shutdown. The caller blocks forever.")
	switch entry := v.Of(o.Entry); {
	case entry.Known():
		f.More = "Its entry is " + o.Fate + "."
		f.Why = "Entry " + indexOf(entry) + " was in the queue of " + node + "'s FSM, which nobody reads after Shutdown. The caller blocks forever."
	case o.Fate == replay.FateNeverStored:
		f.More = "Nothing was stored."
		if facts.IsKind(m, catalog.Exec) {
			f.Why = "The write was in the buffer of BatchApplyCh, which nobody reads after Shutdown. The caller blocks forever."
		}
	}
	return f
}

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
