package narrate

import (
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// describeDisk describes the disk operations that no earlier clause covers, such as a leader's own.
func (s *stepEvents) describeDisk() {
	s.describeEach(catalog.Append, "", "", func(c *machineChange) {
		switch {
		case c.done:
			s.describeStored(c)
		case c.failed:
			s.markDescribed(catalog.Entry, c.node, catalog.Failed)
			if c.m.DoneAnyway() {
				s.markDescribed(catalog.Entry, c.node, catalog.Stored)
			}
			s.say(rankDiskDone, c.node, diskFailureWords(c, "write", "written", spanOn(s.after, c.m)+s.medium(c).toIts()), failureReason(c), storedAnywayWords(s.after, c.m))
		case c.born:
			s.describeDispatch(c)
		case c.entered(catalog.Writing):
			s.say(rankDiskBegun, s.diskBegins(c), "write ", spanOn(s.after, c.m))
		}
	})
	s.describeEach(catalog.Compact, "", "", func(c *machineChange) {
		what := spanWords(c.m)
		first, last, _ := c.m.Range()
		why := " from the front of its log"
		switch lost, ok := facts.UncoveredEntries(s.after, c.m); {
		case ok && lost.Last == 0:
			why += ", since a snapshot covers " + pronoun(first, last)
		case ok && facts.IsPartOfInstall(s.after, c.m):
			why = ", its whole log, since its store is monotonic. The snapshot does not cover " + lost.Entries()
		}
		switch {
		case c.done:
			s.say(rankDiskDone, c.node, " has dropped ", what, withoutSync(s.after, c.m), why)
		case c.failed:
			s.say(rankDiskDone, c.node, diskFailureWords(c, "drop", "dropped", what+" from the front of its log"), failureReason(c), s.harmOfKeeping(c))
		case c.born:
			s.say(rankDiskBegun, c.node, " begins to drop ", what, why, s.heldOrQueued(c))
		default:
			s.say(rankDiskBegun, s.diskBegins(c), "drop ", what, " from the front of the log")
		}
	})
	s.describeEach(catalog.Meta, "", "", s.describeMeta)
}

// diskFailureWords says that a disk operation failed: " cannot write entry 4", or " has written entry 4, but gets an error".
func diskFailureWords(c *machineChange, do, done, what string) string {
	if c.m.DoneAnyway() {
		return " has " + done + " " + what + butError
	}
	return " cannot " + do + " " + what
}

// diskDoing is what a disk does: "writing entries 4–6".
func diskDoing(v replay.View, m replay.MachineView) string {
	return workOf(m).Doing + " " + diskObject(v, m)
}

// describeStored describes a leader whose own disk has the entries.
func (s *stepEvents) describeStored(c *machineChange) {
	s.markDescribed(catalog.Entry, c.node, catalog.Stored)
	s.markDescribed(catalog.Apply, c.node, catalog.Replicating)
	first, last, _ := c.m.Range()
	counts := ""
	if n := len(s.after.Voters(c.node)); s.leads(c.node) {
		switch own := s.after.Quorum(c.node).HasVote(); {
		case own && n > 1:
			counts = " (1 of " + strconv.Itoa(n) + nodesOrVoters(s.after, c.node) + " has " + pronoun(first, last) + ", " + strconv.Itoa(election.Majority(n)) + " are needed)"
		case !own:
			counts = ", which does not count: " + c.node + " is no longer a voter (" + outOf(election.Majority(n), n) + " others are needed to commit)"
		}
	}
	s.say(rankDiskDone, onDisk(s.after, c.m), counts, s.sends(c))
}

// onDisk says that a write of entries is done: "entries 4–6 are on n1's disk".
func onDisk(v replay.View, append replay.MachineView) string {
	return spanOnAre(v, append) + writeMedium(v, append).of(append.Node())
}

// nodesOrVoters is " nodes" if every node votes, else " voters".
func nodesOrVoters(v replay.View, leader string) string {
	if len(v.Voters(leader)) == len(v.Nodes()) {
		return " nodes"
	}
	return " voters"
}

// sends names the peers that get the stored entries in the same step.
func (s *stepEvents) sends(c *machineChange) string {
	var peers []string
	first, last, ok := c.m.Range()
	s.find(catalog.AppendRPC, c.node, catalog.Sent, func(r *machineChange) {
		if a, b, carries := requestEntries(r.m); ok && carries && a <= first && b >= last && !s.hasFault(r) && !willBeLost(s.after, r) {
			r.described = true
			peers = addName(peers, r.to)
		}
	})
	if len(peers) == 0 {
		return ""
	}
	return ", and " + c.node + " sends " + pronoun(first, last) + " to " + List(peers)
}

// describeDispatch describes a leader that appends requests to its log.
func (s *stepEvents) describeDispatch(c *machineChange) {
	what := spanWords(c.m)
	due, begins := s.heldOrQueued(c), "will write "
	if c.entered(catalog.Writing) {
		begins = "starts writing "
	}
	var labels []string
	var indexes []uint64
	term := uint64(0)
	s.describeEach(catalog.Entry, c.node, catalog.Created, func(e *machineChange) {
		if t, index, ok := e.m.Position(); ok {
			term = t
			indexes = append(indexes, index)
		}
		label := e.m.Label()
		if write := s.after.Writer(e.m.Machine); write.Known() && s.t.Records().SummaryLabels {
			label = write.Command()
		}
		if label = clipLabel(label); label != "" {
			labels = append(labels, label)
		}
	})
	s.find(catalog.Apply, c.node, catalog.Appending, func(a *machineChange) { a.described = !a.entered(catalog.Replicating) })
	first, last, _ := c.m.Range()
	isPartOfBatch := len(indexes) == 1 && first < last // the scene leaves out the other writes
	switch leads := s.leads(c.node); {
	case !leads || len(labels) == 0:
		s.say(rankDiskBegun, c.node, " ", begins, spanOn(s.after, c.m), s.medium(c).toShort(), due)
	case isPartOfBatch:
		s.say(rankDiskBegun, c.node, " appends ", article(labels[0]), " to its log as ", entryList(indexes), " of term ", itoa(term),
			" and ", begins, what, s.medium(c).toShort(), due)
	case len(labels) == 1:
		s.say(rankDiskBegun, c.node, " appends ", article(labels[0]), " to its log as ", what, " of term ", itoa(term), " and ", begins, "it", s.medium(c).toShort(), due)
	default:
		const listed = 3
		which := ""
		if len(labels) <= listed {
			which = " (" + List(labels) + ")"
		}
		s.say(rankDiskBegun, c.node, " appends ", strconv.Itoa(len(labels)), " requests", which, " to its log together as ", what, " of term ", itoa(term),
			" and ", begins, "them", s.medium(c).toShort(), due)
	}
}

// article turns the label of an entry into a noun phrase.
func article(label string) string {
	switch label {
	case catalog.TypeNoOp:
		return "its no-op"
	case catalog.TypeBarrier:
		return "the barrier"
	case catalog.TypeConfiguration:
		return "the new configuration"
	}
	return label
}

// storedAnywayWords names the entries of a failed write that are on the disk anyway.
func storedAnywayWords(v replay.View, append replay.MachineView) string {
	n := append.Number(catalog.AttrWrote)
	first, last, ok := append.Range()
	if n == 0 || !ok {
		return ""
	}

	m := writeMedium(v, append)
	there := m.in + " the " + m.noun
	if append.DoneAnyway() {
		return "; raft does not know that " + EntriesAre(first, last, "is", "are") + there
	}
	return "; but " + Entries(first, min(last, first+n-1)) + human.Pick(int(n), " is", " are") + there + ", which raft does not know"
}

// hasOtherWork reports whether the disk of an operation has another one. A snapshot can also wait for its bytes.
func hasOtherWork(v replay.View, c *machineChange) bool {
	for _, kind := range catalog.DiskKinds() {
		for _, m := range v.Unfinished(kind) {
			if m.Node() == c.node && m.Machine != c.m.Machine {
				return true
			}
		}
	}
	return false
}

// heldOrQueued says why a new disk operation does not begin: a fault, or earlier operations.
func (s *stepEvents) heldOrQueued(c *machineChange) string {
	if text := s.withFault(c, false); text != "" {
		return text
	}
	begins := c.entered(catalog.Deleting) || c.entered(catalog.Writing)
	if begins || !hasOtherWork(s.after, c) {
		return ""
	}
	return "; this waits for earlier disk operations"
}

// writesWords is the verb for a new write, which may have to wait.
func writesWords(c *machineChange) string {
	if !c.entered(catalog.Writing) {
		return " will write "
	}
	return " writes "
}

// diskBegins says why a disk operation begins only now.
func (s *stepEvents) diskBegins(c *machineChange) string {
	releases := func(e sm.Event) bool { return e.Key == catalog.AttrHeld && e.Num == 0 }
	if slices.ContainsFunc(c.attrs, releases) {
		return c.node + "'s disk is released and begins to "
	}
	if hasOtherWork(s.t.At(c.m.BornEvent()), c) {
		return c.node + "'s disk has finished its earlier work and begins to "
	}
	return c.node + "'s disk begins to "
}

// barrier returns the change of the barrier that a truncation or compaction set, or nil.
func (s *stepEvents) barrier(removal replay.MachineView) *machineChange {
	return s.changeOf(facts.EffectAs(s.after, removal, catalog.Sets))
}

// releasedBarrier says what continues when the removal's barrier is released.
func (s *stepEvents) releasedBarrier(removal replay.MachineView) string {
	b := s.barrier(removal)
	if b == nil || !b.entered(catalog.Released) {
		return ""
	}
	b.described = true
	text := "; the barrier is released"
	if w := s.first(catalog.Append, removal.Node(), catalog.Writing); w != nil && !w.born {
		w.described = true
		text += ", and the write of " + spanOn(s.after, w.m) + " begins"
	}
	return text
}

// describeBarriers describes the barriers that no other clause covers.
func (s *stepEvents) describeBarriers() {
	s.describeEach(catalog.DiskBarrier, "", "", func(c *machineChange) {
		removal := s.cause(c, catalog.Sets)
		what := "the removal of " + spanWords(c.m)
		passes := c.num(catalog.AttrBlocks) == 0
		switch {
		case facts.IsKind(removal, catalog.Compact) && s.changeOf(removal) != nil: // describeDisk covers it
		case c.born && c.entered(catalog.Draining) && passes:
			s.say(rankDiskBegun, c.node, " puts ", what, " in its disk's queue; later writes do not wait for it")
		case c.born && c.entered(catalog.Draining):
			s.say(rankDiskBegun, c.node, " puts a barrier into its disk's queue: ", what, " waits for earlier operations, and later ones wait for it")
		case c.entered(catalog.Draining):
			s.say(rankDiskBegun, what, " on ", c.node, " waits for earlier operations")
		case c.entered(catalog.Blocking):
			s.say(rankDiskBegun, "the barrier on ", c.node, " blocks: the operations before ", what, " are done, and later ones wait")
		case c.entered(catalog.Released):
			s.say(rankDiskBegun, "the barrier on ", c.node, " is released")
		}
	})
}

// busyWith is the operation that blocks raft's main goroutine: "writing entry 4" or "held before
// writing entry 4". It is empty if there is none.
func busyWith(v replay.View, node string) string {
	if m := v.Restoring(node); m.Known() {
		return "starting, and restoring its " + snapshotName(m)
	}
	b := facts.MainBlockerOf(v, node)
	if m := b.Main; facts.IsKind(m, catalog.Install) {
		return "installing " + messageWords(m)
	}
	if m := b.Disk; b.Main.Known() && m.Known() {
		held, state := "", m.StateName()
		if m.IsHeld() {
			held = "held before "
			if state == catalog.Writing || state == catalog.Deleting {
				held = "held in "
			}
		}
		return held + diskDoing(v, m)
	}
	if entry := facts.BlockingApply(v, node); entry.Known() {
		return "waiting for its FSM to apply entry " + indexOf(entry)
	}
	return ""
}

// whyWaiting says why a request that has arrived must wait.
func whyWaiting(v replay.View, node string) string {
	return Around(", and waits: "+node+" is still ", busyWith(v, node), "")
}
