package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeUserRestore describes a call of Raft.Restore. Other clauses cover its work on the disk.
func (s *scene) describeUserRestore(c *change) {
	told := c.text(catalog.AttrTold)
	switch {
	case c.entered(catalog.Done):
		s.say(rankAnswer, c.node, " answers the request to restore the backup: ok, a majority has it")
	case c.entered(catalog.Failed):
		s.say(rankAnswer, c.node, " answers the request to restore the backup: \"", human.Clip(told, reasonMax), "\"", meaning(told))
	case c.born:
		s.say(rankClient, c.node, " is asked to ", human.Clip(c.m.Label(), reasonMax))
	default:
		s.say(rankLife, setBack(s.after, c.m))
	}
}

// setBack says what the leader has done with a backup.
func setBack(v replay.View, call replay.MachineView) string {
	text := call.Node() + "'s data is back at entry " + itoa(call.Number(catalog.AttrBackup))
	if r := newest(v, call, catalog.Restore, ""); r.Known() {
		text += ", and its log skips index " + itoa(r.Number(catalog.AttrIndex)) + ", so that every follower needs the snapshot"
	}
	return text
}

// userRestoreFinding describes a call of Raft.Restore.
func userRestoreFinding(v replay.View, m replay.MachineView) finding {
	node, told := m.Node(), m.Text(catalog.AttrTold)
	switch m.StateName() {
	case catalog.Done:
		_, took := m.Motion()
		return found("Restoring the backup took "+human.Duration(took), "All writes after entry "+itoa(m.Number(catalog.AttrBackup))+" were undone, also those whose clients were told ok.")
	case catalog.Failed:
		f := found("Restoring the backup failed", whyError(v, m, told))
		if snapshot := newest(v, m, catalog.Snapshot, ""); snapshot.Known() && (snapshot.StateName() == catalog.Done || snapshot.DoneAnyway()) {
			f.More, f.why = "But "+node+" has it on its disk.", "If another node leads next, it knows nothing of the backup, and "+node+"'s data can differ from then on."
		}
		return f
	case catalog.Start:
		if disk := facts.BlockerOf(v, node).Root; disk.Known() {
			return found("Restoring the backup is waiting for "+node+"'s disk"+byUser(disk), node+" is "+working(disk)+". Meanwhile, it takes no writes.")
		}
		return found(node+" is about to restore the backup", "It aborts all writes in flight. Then it stores the backup as a snapshot, and loads it.")
	}
	return found("Restoring the backup is waiting for a majority to install it", human.Sentence(setBack(v, m)))
}

// undoneByBackup describes a write that the restore of a backup has taken back. ok is false for other writes.
func undoneByBackup(v replay.View, what string, o replay.Outcome) (f finding, ok bool) {
	if o.Fate != replay.FateReplaced || !v.UndoneByBackup(o.Entry) {
		return f, false
	}
	return found(what+" was undone by the restore of a backup", "The backup is older than its entry "+indexOf(v.Of(o.Entry))+"."), true
}
