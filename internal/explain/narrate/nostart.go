package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// whyNoStart says why raft did not start in a node's life, and which rule of raft is behind it
// (api.go, NewRaft). Both are empty if the life ended in another way.
func whyNoStart(v replay.View, life replay.MachineView) (cause, rule string) {
	crash := catalog.ParseCrash(life.Text(catalog.AttrReason))
	if crash.Cause == catalog.CrashNoStart {
		rule = "NewRaft returns \"" + human.Clip(crash.Text, sentenceMax) + "\"."
		if failed := failedRestore(v, life); failed.Known() {
			why, _, _ := failed.Failure()
			return "it cannot load any of its snapshots (" + human.Clip(why, reasonMax) + ")", rule
		}
		return "it cannot read its last entry", rule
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
