package narrate

import (
	"cmp"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// diskFinding describes one operation of a disk.
func diskFinding(v replay.View, m replay.MachineView) explainedHeadline {
	f := diskStateFinding(v, m)
	f.More = Durability(v, m)
	return f
}

func diskStateFinding(v replay.View, m replay.MachineView) explainedHeadline {
	a, node := actionOf(v, m), m.Node()
	did := node + " " + a.Did + " " + a.What()
	reason, _, _ := m.Failure()
	switch state := m.StateName(); {
	case latency.IsDoneBeforeCrash(m):
		return newHeadline(did + ", and went down right after that")
	case m.DoneAnyway():
		return newHeadline(did + ", but got an error" + colonReason(reason))
	case m.Abandoned():
		return newHeadline(wentDown(m) + " before it had " + a.Done + " " + a.What())
	case state == catalog.Done:
		f := newHeadline(did + " in " + timeOf(m))
		f.Sequel = fileAfter(m)
		return f
	case state == catalog.Failed:
		return newHeadline(node + " could not " + a.Do + " " + a.What() + colonReason(reason))
	case state == catalog.Writing, state == catalog.Deleting:
		return newHeadline(node + " is " + a.Doing + " " + a.What() + butUser(m))
	}
	f := newHeadline(node + " is about to " + a.Do + " " + a.What() + butUser(m))
	if facts.IsDisk(m) && ByUser(m) == youHold {
		f = newHeadline("You hold " + node + "'s " + workOf(m).NounOf(heldObject(v, m)))
	}
	if other := facts.MainBlockerOf(v, node).Root; other.Known() && other.Machine != m.Machine {
		f.Why = "Its disk is still busy " + diskWorkWords(v, other) + "."
	}
	return f
}

// heldObject is what a held operation is about to write, read or remove.
func heldObject(v replay.View, m replay.MachineView) string {
	if facts.IsKind(m, catalog.Meta) {
		return savedWords(m)
	}
	return diskObject(v, m)
}

// fileAfter is a second sentence about the database after a disk operation, or "" if the run did not
// measure it.
func fileAfter(m replay.MachineView) string {
	size, free := m.Number(catalog.AttrFileSize), m.Number(catalog.AttrFreePages)
	if size == 0 {
		return ""
	}
	return "Its raft.db is " + human.Bytes(int64(size)) + ", with " + human.Count(int(free), "free page") + "."
}

// diskWorkWords is what a disk does: "writing entries 4–6 to disk".
func diskWorkWords(v replay.View, m replay.MachineView) string {
	a := actionOf(v, m)
	return a.Doing + " " + a.What()
}

// butUser says what a user does to a disk operation, as the end of a sentence.
func butUser(m replay.MachineView) string {
	switch by := ByUser(m); by {
	case youHold:
		return ", but you hold its disk"
	case youDelay:
		return ", but you slow down its disk"
	default:
		return by
	}
}

// truncateFinding describes a removal of entries that conflict with the leader's.
func truncateFinding(v replay.View, m replay.MachineView) explainedHeadline {
	f := diskFinding(v, m)
	request := facts.CauseAs(v, m, catalog.TruncatesBy)
	if !request.Known() || m.Abandoned() {
		return f
	}
	leader, _ := endsOf(request)
	switch m.StateName() {
	case catalog.Done:
		f.Text = human.Sentence(Removal(m))
		f.Sequel = JoinSentences(lossOf(v, m), knownEntries(v, m))
		if entry := facts.FirstRemoved(v, m); entry.Known() {
			f.Why = ""
			f.Entry = entry.Machine
		}
		if r, ok := catalog.ParseRollback(m.Text(catalog.AttrRollsBack)); ok {
			f.Why += " This restored the configuration " + clipLabel(r.To.Members) + "."
		}
	case catalog.Failed:
		f.Why = "So it rejected " + leader + "'s entries, and " + leader + " has to send them again."
	default:
		f.Why = m.Node() + conflict(v, m, request, leader) + ". " + m.Node() + " stores " + leader + "'s entries once its own are gone."
	}
	return f
}

// lossOf says which writes a truncation has cost: "set a 1 is lost."
func lossOf(v replay.View, truncate replay.MachineView) string {
	if names, many := lostWrites(v, truncate); names != "" {
		return names + human.Pick(many, " is lost.", " are lost.")
	}
	first, last, _ := truncate.Range()
	if e := facts.FirstRemoved(v, truncate); first == last && e.Known() && e.Label() == catalog.TypeNoOp {
		return "It was a no-op, so no write is lost."
	}
	return ""
}

// knownEntries says why the tree of a real server's truncation lacks some entries, or returns "".
func knownEntries(v replay.View, truncate replay.MachineView) string {
	first, last, _ := truncate.Range()
	window := v.Timeline()
	if window.Unlinked(truncate.Machine).Last == 0 || window.LacksTree(truncate.ID()) {
		return ""
	}

	known := len(v.RemovedEntries(truncate.Machine))
	if known == 0 || uint64(known) > last-first {
		return ""
	}
	return "Only " + human.Thousands(known) + " of the " + itoa(last-first+1) + " entries" + human.Pick(known, " is", " are") + " known."
}

// snapshotFinding describes a snapshot that a node takes or gets.
func snapshotFinding(v replay.View, m replay.MachineView) explainedHeadline {
	reason, _, failed := m.Failure()
	if failed && m.Number(catalog.AttrIndex) == 0 {
		reason = cmp.Or(replay.Refusal(reason), reason)
		return newHeadline(m.Node() + " takes no snapshot" + colonReason(reason))
	}
	if facts.SnapshotInCapture(v, m.Node()).Machine == m.Machine {
		return newHeadline(m.Node()+" is in FSM.Snapshot", "Raft calls it on the goroutine that applies entries, so those wait.")
	}
	f := diskFinding(v, m)
	f.More = snapshotCost(v, m)
	f.Sequel = Around("", nothingToCompact(v, m), ".")
	switch why := m.Text(catalog.AttrWhy); {
	case failed || m.Abandoned():
	case why == catalog.WhyBackup:
		f.Why = "It holds a user's backup, under an index that no entry has."
	case why == catalog.WhyRecovery:
		f.Why = "RecoverCluster wrote it. It holds the whole log, and the new configuration."
	case why == catalog.WhyInstall && m.Open():
		f.Why = "It got the snapshot from the leader. Next, it loads it into its FSM."
	case why == catalog.WhyInstall:
		f.Why = "It got the snapshot from the leader."
	case m.StateName() == catalog.Done:
		f.Why = facts.TrailingLogs(facts.AtEnd(v, m), m.Node()) + " says how many entries stay in the log. Only a follower that is further behind needs the snapshot."
	case why == catalog.WhyThreshold:
		f.Why = "Its log has grown by SnapshotThreshold entries since the last snapshot."
	}
	return f
}

// barrierFinding describes a barrier in the queue of a disk.
func barrierFinding(m replay.MachineView) explainedHeadline {
	node, what := m.Node(), spanWords(m)
	switch {
	case !m.Open():
		return newHeadline(node + " no longer holds back disk writes")
	case m.StateName() == catalog.Draining || m.Number(catalog.AttrBlocks) == 0:
		return newHeadline(node + " finishes earlier disk writes before it removes its " + what)
	}
	return newHeadline("New disk writes wait until "+node+" has removed its "+what, "They use the indexes that the removal frees.")
}

// Removal says what a finished truncation has removed, without the writes that it has cost: "n1 removed its entries 4–6".
func Removal(truncate replay.MachineView) string {
	return human.Clean(truncate.Node() + " removed its " + spanWords(truncate))
}
