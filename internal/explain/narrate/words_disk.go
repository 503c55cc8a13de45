package narrate

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/sm/diskwork"
)

// butError ends the clause on a disk operation that was done, but failed.
const butError = ", but gets an error"

// workOf returns the words for a disk operation.
func workOf(m replay.MachineView) diskwork.Words { return diskwork.Of(m.Kind().Ordinary()) }

// diskObject is what a disk writes, reads or removes.
func diskObject(v replay.View, m replay.MachineView) string {
	object := workOf(m).Object
	switch {
	case object.IsEntries():
		return spanWords(m)
	case object.IsSnapshot():
		return "its " + snapshotName(m)
	case object == diskwork.TermOrVote:
		return metaWords(v, m)
	}
	return object.String()
}

// diskAction is what a disk operation does, in the forms that sentences need.
type diskAction struct {
	diskwork.Verb
	Object string // "entries 4–6"
	Place  string // " to disk", or empty
}

// What returns the object with its place.
func (a diskAction) What() string { return a.Object + a.Place }

// destination is the Place of an action.
func destination(v replay.View, m replay.MachineView) string {
	switch work := workOf(m); {
	case work.Place == "":
		return ""
	case work.Object == diskwork.OldEntries:
		return " from " + writeMedium(v, m).short
	}
	return writeMedium(v, m).toShort()
}

func actionOf(v replay.View, m replay.MachineView) diskAction {
	work := workOf(m)
	a := diskAction{work.Verb, work.Object.String(), destination(v, m)}
	switch work.Object {
	case diskwork.NewEntries:
		a.Object = spanWords(m)
	case diskwork.OldEntries:
		a.Object = "its " + spanWords(m)
		a.Place = "" // "its" says where they are
	case diskwork.TermOrVote:
		a.Object = savedWords(m)
	case diskwork.NewSnapshot:
		a.Object = "a " + snapshotName(m)
	case diskwork.OldSnapshot:
		a.Object = "the " + snapshotName(m)
	}
	return a
}

// savedWords is what a write of the term or the vote contains: "term 3", "its vote for n1".
func savedWords(m replay.MachineView) string {
	switch label := metaLabel(m); label.Form {
	case catalog.LabelVoteTerm: // the candidate takes another write
		return "the term of its vote (" + itoa(label.Term) + ")"
	case catalog.LabelVoteFor:
		return "its " + savedNoun(m)
	}
	return savedNoun(m)
}

// savedNoun is savedWords for a label: "vote for n1".
func savedNoun(m replay.MachineView) string {
	if l := catalog.ParseLabel(m.Label()); l.Form == catalog.LabelVoteFor && l.Text == m.Node() {
		return "vote for itself"
	}
	return clipLabel(m.Label())
}

// snapshotName names a snapshot by its last entry.
func snapshotName(m replay.MachineView) string { return "snapshot" + Around(" ", upTo(m), "") }

// lacksFor says why a leader cannot send the entries from next on, or returns "" if it can.
func lacksFor(v replay.View, leader string, next uint64, tense tense) string {
	gap, ok := facts.GapBefore(v, leader, next)
	setting := ""
	if gap.Compacted {
		setting = " (" + gap.Setting + ")"
	}
	switch {
	case !ok:
		return ""
	case gap.First == 0:
		return leader + tense("'s log is empty", "'s log was empty") + setting
	case next < gap.First:
		return leader + "'s log " + tense("begins", "began") + " at entry " + itoa(gap.First) + setting
	}
	return leader + tense(" no longer has entry ", " no longer had entry ") + itoa(next-1) + setting + ", and AppendEntries needs its term"
}

// whySnapshotSent says why a leader sends a snapshot and not entries.
func whySnapshotSent(v replay.View, leader, peer string, tense tense) string {
	next := v.Progress(leader, peer).Next
	switch lacks := lacksFor(v, leader, next, tense); {
	case lacks != "" && v.Node(peer).Commit >= next:
		return leader + tense(" does not know that ", " did not know that ") + peer + tense(" already has entry ", " already had entry ") + itoa(next) + ", and " + lacks
	case lacks != "":
		return peer + tense(" needs entry ", " needed entry ") + itoa(next) + " next, but " + lacks
	}
	if r := v.Newest(catalog.UserRestore, leader); r.Known() {
		if hole := newestEffect(v, r, catalog.Snapshot, ""); hole.Known() && next <= hole.Number(catalog.AttrIndex)+1 {
			return leader + " has restored a backup, and left a hole in its log"
		}
	}
	return leader + "'s log lacks an entry that it needs to bring " + peer + " up to date"
}
