package narrate

import (
	"cmp"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeSnapshots describes snapshots that are written, installed or restored.
func (s *stepEvents) describeSnapshots() {
	s.describeCaptures()
	s.describeEach(catalog.Install, "", "", s.describeInstall)
	s.describeEach(catalog.Snapshot, "", "", func(c *machineChange) {
		snapshot := snapshotName(c.m)
		switch {
		case c.done:
			s.say(rankDiskDone, c.node, " has its ", snapshot, " on its disk", Around(". ", nothingToCompact(s.after, c.m), ""))
		case c.failed:
			s.describeNoSnapshot(c)
		case c.born && !isWritten(c) && s.t.Joined():
			s.say(rankDiskBegun, callsSnapshot(c.node))
		case c.born && !isWritten(c):
			s.say(rankUser, "the user asks ", c.node, " for a snapshot of its FSM")
		case c.born:
			s.say(rankDiskBegun, whySnapshot(s.after, c), s.heldOrQueued(c))
		case c.began(false):
			s.say(rankDiskBegun, c.node, " writes its ", snapshot, " to its disk", s.heldOrQueued(c))
		default:
			s.say(rankDiskBegun, s.diskBegins(c), "write its ", snapshot)
		}
	})
	s.describeEach(catalog.Restore, "", "", func(c *machineChange) {
		snapshot := snapshotName(c.m)
		switch {
		case c.done:
			s.say(rankApplied, c.node, " has restored its ", snapshot, s.replacedEntries(c), waitsForLeader(s.after, c))
		case c.failed:
			s.say(rankDiskDone, c.node, diskFailureWords(c, "restore", "restored", "its "+snapshot), failureReason(c))
		case c.born:
			s.say(rankDiskBegun, c.node, " begins to restore its ", snapshot, s.heldOrQueued(c))
		default:
			s.say(rankDiskBegun, s.diskBegins(c), "restore its ", snapshot)
		}
	})
}

// nothingToCompact says why a snapshot that a user has asked for removes no entries, or returns "".
func nothingToCompact(v replay.View, snapshot replay.MachineView) string {
	then, ok := facts.KeepsWholeLog(v, snapshot)
	if !ok {
		return ""
	}
	return facts.TrailingLogs(then, snapshot.Node()) + " keeps " + snapshot.Node() + "'s whole log, so there is nothing to compact"
}

// waitsForLeader says what a node does after it has restored its own snapshot.
func waitsForLeader(v replay.View, c *machineChange) string {
	if facts.IsPartOfInstall(v, c.m) || c.text(catalog.AttrWhy) == catalog.WhyBackup || !v.Node(c.node).Up {
		return ""
	}
	return "; it " + awaitsLeader(v, c.node)
}

func whySnapshot(v replay.View, c *machineChange) string {
	why := ""
	switch c.text(catalog.AttrWhy) {
	case catalog.WhyBackup:
		return c.node + " writes the backup to its disk, as its " + snapshotName(c.m)
	case catalog.WhyInstall:
		return c.node + " writes " + senderOf(facts.CauseAs(v, c.m, catalog.Writes)) + snapshotName(c.m) + " to its own disk"
	case catalog.WhyAsked:
		why = " takes the snapshot that it was asked for: it"
	case catalog.WhyThreshold:
		why = " has reached SnapshotThreshold, so it"
	}
	return c.node + why + " writes its " + snapshotName(c.m) + " to its disk"
}

// senderOf is "n1's ", or "the " if the sender is not known.
func senderOf(m replay.MachineView) string {
	if from, _ := endsOf(m); m.Known() && from != "" {
		return from + "'s "
	}
	return "the "
}

func (s *stepEvents) describeNoSnapshot(c *machineChange) {
	if !isWritten(c) {
		why, next := cmp.Or(Colon(replay.Refusal(c.failure())), failureReason(c)), ""
		if c.text(catalog.AttrWhy) == catalog.WhyThreshold {
			next = ". Raft tries again after SnapshotInterval"
		}
		s.say(rankDiskDone, c.node, " takes no snapshot", why, next)
		return
	}
	what := "; its log is not compacted"
	if facts.IsPartOfInstall(s.after, c.m) || c.text(catalog.AttrWhy) == catalog.WhyBackup {
		what = ""
	}
	s.say(rankDiskDone, c.node, diskFailureWords(c, "write", "written", "its "+snapshotName(c.m)+" to its disk"), failureReason(c), what)
}

// isWritten reports whether raft began to write the snapshot.
func isWritten(c *machineChange) bool { return c.num(catalog.AttrIndex) > 0 }

// replacedEntries names the log entries that an installed snapshot replaces.
func (s *stepEvents) replacedEntries(c *machineChange) string {
	indexes := s.markEntries(c.node, catalog.Replaced)
	if len(indexes) == 0 {
		return ""
	}
	return ", which replaces " + entryList(indexes) + " of its log"
}

// describeInstall describes a leader's snapshot on its receiver.
func (s *stepEvents) describeInstall(c *machineChange) {
	from, to := c.from, c.to
	call := s.markRequest(c)
	what := messageWords(c.m)
	if isCopy(c.m) {
		what = "a second copy of " + what
	}
	switch {
	case c.done:
		s.markDescribed(catalog.Compact, to, catalog.Done)
		s.say(rankCommit, to, " has installed ", what, ": its log continues after that", keptEntries(c), s.answerLost(c, call))
	case c.entered(catalog.Rejected):
		s.say(rankRejection, to, " refuses ", what, ": ", s.refusal(c, call), s.answerLost(c, call))
	case c.failed:
		s.markDescribed(catalog.Snapshot, to, catalog.Failed)
		s.markDescribed(catalog.Restore, to, catalog.Failed)
		s.say(rankRejection, to, " answers ", from, " that it could not install ", what, failureReason(c), s.answerLost(c, call))
	case c.entered(catalog.Processing):
		s.describeInstallBegins(c, what)
	default:
		s.say(rankArrived, what, " arrives at ", to, whyWaiting(s.after, to))
	}
}

// keptEntries names the entries that stay on disk after a snapshot is installed.
func keptEntries(c *machineChange) string {
	r, ok := catalog.ParseRange(c.text(catalog.AttrKept))
	if !ok {
		return ""
	}
	return " (" + EntriesAre(r.First, r.Last, "stays", "stay") + " on its disk because of TrailingLogs, and it may still send " + pronoun(r.First, r.Last) + " if it becomes leader)"
}

func (s *stepEvents) describeInstallBegins(c *machineChange, what string) {
	f := s.first(catalog.Snapshot, c.to, "")
	if f == nil || !f.born || !facts.IsPartOfInstall(s.after, f.m) {
		s.describeNewTerm(c)
		return
	}
	f.described = true
	s.say(rankArrived, c.to, " handles ", what, ", and writes it to its own disk before anything else", s.follows(c.to, f.m.Node()), s.heldOrQueued(f))
}

// describeInstallRPCs describes snapshots and TimeoutNow requests as their sender sees them.
func (s *stepEvents) describeInstallRPCs() {
	s.describeEach(catalog.InstallRPC, "", "", func(c *machineChange) {
		from, to := c.from, c.to
		switch {
		case c.done:
			next := c.num(catalog.AttrLastIndex) + 1
			then := ": it continues with entry " + itoa(next)
			if lacks := lacksFor(s.after, from, next, inPresent); lacks != "" {
				then = ", but that is not enough anymore: " + to + " needs entry " + itoa(next) + " next, and " + lacks
			}
			s.say(rankArrived, from, " hears that ", to, " has installed its ", snapshotName(c.m), then)
		case c.entered(catalog.Rejected):
			s.describeRejectionReceived(c)
		case c.failed:
			s.describeNotInstalled(c)
		case c.born:
			_, lost := receivers(s.after, c)
			s.say(rankSent, from, " sends its ", snapshotName(c.m), " to ", to, ": ", whySnapshotSent(s.after, from, to, inPresent), lost, s.withFault(c, false))
		default:
			s.describeUnderway(c)
		}
	})
	s.describeEach(catalog.TimeoutNow, "", "", func(c *machineChange) {
		from, to := c.from, c.to
		switch {
		case c.done:
			place := ""
			if s.before.Node(from).Role == catalog.Leader { // the elect command lets any node send it
				place = " in its place"
			}
			s.say(rankArrived, from, " hears that ", to, " begins an election", place)
		case c.failed:
			s.say(rankArrived, s.timeoutNowFails(c))
		case c.born:
			s.say(rankSent, s.timeoutNowLeaves(c))
		default:
			s.say(rankArrived, from, "'s TimeoutNow is at ", to, s.withFault(c, true))
		}
	})
}

func (s *stepEvents) describeNotInstalled(c *machineChange) {
	if r := facts.EffectAs(s.after, c.m, catalog.ArrivesAs); facts.IsIn(r, catalog.Failed) && s.before.Of(c.m.Machine).StateName() == catalog.Answered {
		s.say(rankRejection, c.from, " hears that ", c.to, " could not install its ", snapshotName(c.m), failureReason(c))
		return
	}
	s.say(rankArrived, s.unanswered(c, "its "+snapshotName(c.m)))
}
