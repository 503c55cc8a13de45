package narrate

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// butError ends the clause on a disk operation that was done, but failed.
const butError = ", but gets an error"

// diskObject is what a disk writes, reads or removes.
func diskObject(v replay.View, m replay.MachineView) string {
	if _, ok := catalog.ParseRange(m.Subject()); ok {
		return spanWords(m)
	}
	if facts.Is(m, catalog.Meta) {
		return metaWords(v, m)
	}
	return "its " + covering(m)
}

// action is what a disk operation does, in the forms that sentences need.
type action struct {
	Do, Doing, Did, Done string // "write", "writing", "wrote", "written"
	What                 string // "entries 4–6 to disk"
}

func actionOf(m replay.MachineView) action {
	switch m.Kind().Model() {
	case catalog.Append:
		return action{"write", "writing", "wrote", "written", spanWords(m) + " to disk"}
	case catalog.Truncate, catalog.Compact:
		return action{"remove", "removing", "removed", "removed", "its " + spanWords(m)}
	case catalog.Meta:
		return action{"write", "writing", "wrote", "written", savedWords(m) + " to disk"}
	case catalog.Restore:
		return action{"load", "loading", "loaded", "loaded", "the " + covering(m)}
	}
	return action{"save", "saving", "saved", "saved", "a " + covering(m)}
}

// savedWords is what a write of the term or the vote contains: "term 3", "its vote for n1".
func savedWords(m replay.MachineView) string {
	label := clipLabel(m.Label())
	switch l := catalog.ParseLabel(m.Label()); {
	case l.Form == catalog.LabelVoteFor && l.Text == m.Node():
		return "its vote for itself"
	case l.Form == catalog.LabelVoteFor, l.Form == catalog.LabelVoteTerm:
		return "its " + label
	}
	return label
}

// covering names a snapshot by its last entry.
func covering(m replay.MachineView) string { return "snapshot" + Around(" ", upTo(m), "") }

// lacksFor says why a leader cannot send the entries from next on, or returns "" if it can.
func lacksFor(v replay.View, leader string, next uint64) string {
	gap, ok := facts.GapBefore(v, leader, next)
	setting := ""
	if gap.Compacted {
		setting = " (" + gap.Setting + ")"
	}
	switch {
	case !ok:
		return ""
	case gap.First == 0:
		return leader + "'s log is empty" + setting
	case next < gap.First:
		return leader + "'s log begins at entry " + itoa(gap.First) + setting
	}
	return leader + " no longer has entry " + itoa(next-1) + setting + ", and AppendEntries needs its term"
}

// whySnapshotSent says why a leader sends a snapshot and not entries.
func whySnapshotSent(v replay.View, leader, peer string) string {
	next := v.Progress(leader, peer).Next
	switch lacks := lacksFor(v, leader, next); {
	case lacks != "" && v.Node(peer).Commit >= next:
		return leader + " does not know that " + peer + " already has entry " + itoa(next) + ", and " + lacks
	case lacks != "":
		return peer + " needs entry " + itoa(next) + " next, but " + lacks
	}
	if r := v.Newest(catalog.UserRestore, leader); r.Known() {
		if hole := newestEffect(v, r, catalog.Snapshot, ""); hole.Known() && next <= hole.Number(catalog.AttrIndex)+1 {
			return leader + " has restored a backup, and left a hole in its log"
		}
	}
	return leader + "'s log lacks an entry that it needs to bring " + peer + " up to date"
}
