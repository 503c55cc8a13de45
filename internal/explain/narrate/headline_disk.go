package narrate

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// action is what a disk operation does, in the forms that sentences need.
type action struct {
	do, doing, did, done string // "write", "writing", "wrote", "written"
	what                 string // "entries 4–6 to disk"
}

func actionOf(m replay.MachineView) action {
	switch m.Kind().Model() {
	case catalog.Append:
		return action{"write", "writing", "wrote", "written", span(m) + " to disk"}
	case catalog.Truncate, catalog.Compact:
		return action{"remove", "removing", "removed", "removed", "its " + span(m)}
	case catalog.Meta:
		return action{"write", "writing", "wrote", "written", savedWords(m) + " to disk"}
	case catalog.Restore:
		return action{"load", "loading", "loaded", "loaded", "the snapshot" + covers(m)}
	}
	return action{"save", "saving", "saved", "saved", "a snapshot" + covers(m)}
}

// savedWords is what a write of the term or the vote contains: "term 3", "its vote for n1".
func savedWords(m replay.MachineView) string {
	label := human.Clip(m.Label(), labelMax)
	switch l := catalog.ParseLabel(m.Label()); {
	case l.Form == catalog.LabelVoteFor && l.Text == m.Node():
		return "its vote for itself"
	case l.Form == catalog.LabelVoteFor, l.Form == catalog.LabelVoteTerm:
		return "its " + label
	}
	return label
}

// covers is " of entries 1–14" for a snapshot.
func covers(m replay.MachineView) string {
	if last := max(m.Number(catalog.AttrIndex), m.Number(catalog.AttrLastIndex)); last > 0 {
		return " of " + entries(1, last)
	}
	return ""
}

// diskFinding describes one operation of a disk.
func diskFinding(v replay.View, m replay.MachineView) finding {
	a, node := actionOf(m), m.Node()
	switch state := m.StateName(); {
	case m.Abandoned() && m.DoneAnyway():
		return found(node+" "+a.did+" "+a.what+", and went down right after that", "")
	case m.DoneAnyway():
		reason, _, _ := m.Failure()
		return found(node+" "+a.did+" "+a.what+", but got an error"+colon(human.Clip(reason, reasonMax)), "")
	case m.Abandoned():
		return found(wentDown(m)+" before it had "+a.done+" "+a.what, "")
	case state == catalog.Done:
		_, took := m.Motion()
		return found(node+" "+a.did+" "+a.what+" in "+human.Duration(took)+fileAfter(m), "")
	case state == catalog.Failed:
		reason, _, _ := m.Failure()
		return found(node+" could not "+a.do+" "+a.what+colon(human.Clip(reason, reasonMax)), "")
	case state == catalog.Writing, state == catalog.Deleting:
		return found(node+" is "+a.doing+" "+a.what+butUser(m), "")
	}
	f := found(node+" is about to "+a.do+" "+a.what+butUser(m), "")
	if other := facts.BlockerOf(v, node).Root; other.Known() && other.Machine != m.Machine {
		f.why = "Its disk is still busy " + working(other) + "."
	}
	return f
}

// fileAfter is a second sentence about the database after a disk operation, or "" if the run did not
// measure it.
func fileAfter(m replay.MachineView) string {
	size, free := m.Number(catalog.AttrFileSize), m.Number(catalog.AttrFreePages)
	if size == 0 {
		return ""
	}
	return ". Its raft.db is " + itoa(size>>10) + " KiB, with " + itoa(free) + human.Pick(int(free), " free page", " free pages")
}

// working is what a disk does: "writing entries 4–6 to disk".
func working(m replay.MachineView) string {
	a := actionOf(m)
	return a.doing + " " + a.what
}

// butUser says what a user does to a disk operation, as the end of a sentence.
func butUser(m replay.MachineView) string {
	switch by := byUser(m); by {
	case youHold:
		return ", but you hold its disk"
	case youDelay:
		return ", but you slow down its disk"
	default:
		return by
	}
}

// truncateFinding describes a removal of entries that conflict with the leader's.
func truncateFinding(v replay.View, m replay.MachineView) finding {
	f := diskFinding(v, m)
	request := causeIn(v, m, catalog.TruncatesBy)
	if !request.Known() || m.Abandoned() {
		return f
	}
	leader, _ := ends(request)
	first, _, _ := m.Range()
	switch m.StateName() {
	case catalog.Done:
		f.Text = strings.TrimSpace(m.Node() + " removed its " + span(m) + ". " + lossOf(v, m))
		for _, entry := range v.Timeline().At(m.BornEvent()).LogBetween(m.Node(), first, first) {
			f.why = whyRemoved(v, entry, m.BornEvent())
		}
		if r, ok := catalog.ParseRollback(m.Text(catalog.AttrRollsBack)); ok {
			f.why += " This restored the configuration " + human.Clip(r.To.Members, labelMax) + "."
		}
	case catalog.Failed:
		f.why = "So it rejected " + leader + "'s entries, and " + leader + " has to send them again."
	default:
		f.why = m.Node() + conflict(v, v, m, request, leader) + ". " + m.Node() + " stores " + leader + "'s entries once its own are gone."
	}
	return f
}

// lossOf says which writes a truncation has cost: "set a 1 is lost."
func lossOf(v replay.View, truncate replay.MachineView) string {
	if names, many := lostWrites(v, truncate, func(w replay.MachineView) string { return human.Clip(request(w), labelMax) }); names != "" {
		return names + human.Pick(many, " is lost.", " are lost.")
	}
	first, last, _ := truncate.Range()
	if e := newest(v, truncate, catalog.Entry, catalog.Removes); first == last && e.Known() && e.Label() == catalog.TypeNoOp {
		return "It was a no-op, so no write is lost."
	}
	return ""
}

// snapshotFinding describes a snapshot that a node takes or gets.
func snapshotFinding(v replay.View, m replay.MachineView) finding {
	reason, _, failed := m.Failure()
	if failed && m.Number(catalog.AttrIndex) == 0 {
		if why := replay.Refusal(reason); why != "" {
			reason = why
		}
		return found(m.Node()+" takes no snapshot"+colon(human.Clip(reason, reasonMax)), "")
	}
	if facts.Capturing(v, m.Node()).Machine == m.Machine {
		return found(m.Node()+" is in FSM.Snapshot", "Raft calls it on the goroutine that applies entries, so those wait.")
	}
	f := diskFinding(v, m)
	switch why := m.Text(catalog.AttrWhy); {
	case failed || m.Abandoned():
	case why == catalog.WhyBackup:
		f.why = "It holds a user's backup, under an index that no entry has."
	case why == catalog.WhyRecovery:
		f.why = "RecoverCluster wrote it. It holds the whole log, and the new configuration."
	case why == catalog.WhyInstall && m.Open():
		f.why = "It got the snapshot from the leader. Next, it loads it into its state machine."
	case why == catalog.WhyInstall:
		f.why = "It got the snapshot from the leader."
	case m.StateName() == catalog.Done:
		f.why = "Entries that the snapshot covers can be removed from the log. The newest stay for followers that are behind. TrailingLogs says how many."
	case why == catalog.WhyThreshold:
		f.why = "Its log has grown by SnapshotThreshold entries since the last snapshot."
	}
	return f
}

// barrierFinding describes a barrier in the queue of a disk.
func barrierFinding(m replay.MachineView) finding {
	node, what := m.Node(), span(m)
	switch {
	case !m.Open():
		return found(node+" no longer holds back disk writes", "")
	case m.StateName() == catalog.Draining || m.Number(catalog.AttrBlocks) == 0:
		return found(node+" finishes earlier disk writes before it removes its "+what, "")
	}
	return found("New disk writes wait until "+node+" has removed its "+what, "They use the indexes that the removal frees.")
}
