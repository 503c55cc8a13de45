package narrate

import (
	"slices"

	"raftscope/internal/base/human"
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

// storageMedium is where a node has what it has written. "On its disk" promises that it survives a power cut, so every sentence about
// raft.db takes its words from here. Each phrase begins with a blank.
type storageMedium struct {
	in, noun string
	short    string // where the owner goes without saying
}

var (
	diskMedium  = storageMedium{" on", "disk", "disk"}
	cacheMedium = storageMedium{" in", "cache", "its cache"}
)

func (m storageMedium) inIts() string   { return m.in + " its " + m.noun }
func (m storageMedium) inShort() string { return m.in + " " + m.short }
func (m storageMedium) toIts() string   { return " to its " + m.noun }
func (m storageMedium) toShort() string { return " to " + m.short }

// of is " on n1's disk", or " in n1's and n2's caches".
func (m storageMedium) of(nodes ...string) string {
	return m.in + " " + possessive(nodes) + " " + human.Pick(len(nodes), m.noun, m.noun+"s")
}

func cacheIf(isCached bool) storageMedium {
	if isCached {
		return cacheMedium
	}
	return diskMedium
}

// nodeMedium returns where a node's writes go now.
func nodeMedium(v replay.View, node string) storageMedium { return cacheIf(v.Cache(node).NoSync) }

// writeMedium returns where a disk operation goes, or went.
func writeMedium(v replay.View, op replay.MachineView) storageMedium {
	return cacheIf(facts.DurabilityOf(v, op) != facts.Synced)
}

// entryMedium returns where a node has a stored entry now.
func entryMedium(v replay.View, node string, index uint64) storageMedium {
	return cacheIf(facts.IsCached(v, node, index))
}

// medium returns where the node of a change writes to.
func (s *stepEvents) medium(c *machineChange) storageMedium { return nodeMedium(s.after, c.node) }

// placesOf says where some nodes have an entry: " on n1's disk and in n2's cache".
func placesOf(v replay.View, nodes []string, index uint64) (text string) {
	for _, m := range []storageMedium{diskMedium, cacheMedium} {
		owners := slices.DeleteFunc(slices.Clone(nodes), func(node string) bool { return entryMedium(v, node, index) != m })
		if len(owners) > 0 {
			text = Around("", text, " and") + m.of(owners...)
		}
	}
	return text
}

// loadedFrom says where a node finds its log at a start. A cache outlasts the process.
func loadedFrom(v replay.View, node string) string {
	if facts.CachedEntries(v, node).Last > 0 {
		return " on its disk or in its cache"
	}
	return diskMedium.inIts()
}
