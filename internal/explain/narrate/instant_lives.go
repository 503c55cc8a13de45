package narrate

import (
	"cmp"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeLives describes nodes that start, stop or crash.
func (s *stepEvents) describeLives() {
	var first []string
	s.find(catalog.Node, "", "", func(c *machineChange) {
		if c.born && c.m.Resumed() {
			c.described = true
			s.describeResume(c)
		}
		if c.entered(catalog.Unseen) {
			c.described = true
			s.markAbandoned(c.node)
			s.say(rankLife, unseenWords(c.m))
			return
		}
		if end := c.ends(); end != "" {
			s.describeEnd(c, end, cacheAtEnd(s.after, c.m))
			return
		}
		if !c.born || c.described {
			return
		}
		c.described = true
		if c.entered(catalog.Alone) {
			holds := cmp.Or(s.loaded(c.node, c.m.Life()), "no entries")
			s.say(rankLife, usedAlone(c.node), "; it holds ", holds)
			return
		}
		if s.t.Joined() {
			s.describeServerStart(c)
			return
		}
		if c.m.Life() <= 1 && s.loaded(c.node, c.m.Life()) == "" {
			first = append(first, c.node)
			return
		}
		s.describeStart(c)
	})
	if len(first) > 0 {
		s.say(rankLife, listDoes(first, " starts as follower", " start as followers"))
	}
	s.describeLoaded()
}

// ends says how the node's life ended, or "" if it goes on.
func (c *machineChange) ends() string {
	for _, m := range c.moves {
		if end := EndOf(m.state); end != "" {
			return endWords(c.m, m.state)
		}
	}
	return ""
}

// describeEnd adds one clause. ofCache continues it with what becomes of the disk's cache.
func (s *stepEvents) describeEnd(c *machineChange, how, ofCache string) {
	c.described = true
	if cause, rule := whyNoStart(s.after, c.m); cause != "" {
		s.markDescribed(catalog.Restore, c.node, catalog.Failed)
		s.markDescribed(catalog.Meta, c.node, catalog.Done)
		s.say(rankLife, c.node, " cannot start: ", cause, ". ", strings.TrimSuffix(rule, "."), facts.TamperingBeforePanic(s.after, c.m).Postscript())
		return
	}
	role := s.before.Node(c.node).Role
	was := "a " + role
	switch role {
	case catalog.Leader:
		was = "the leader"
		if term := s.before.Node(c.node).Term; term > 0 {
			was += " of term " + itoa(term)
		}
	case "":
		was = "just started"
	case catalog.Alone:
		was = "whose disk was in use without raft"
		if !c.entered(catalog.Crashed) {
			s.say(rankLife, c.node, "'s disk is closed")
			return
		}
	}
	if s.t.Joined() && c.entered(catalog.Crashed) {
		s.markAbandoned(c.node)
		if p, ok := facts.PanicOf(c.m); ok {
			s.say(rankLife, c.node, ", ", was, ", crashes: ", clipReason(p.String()))
			return
		}
		s.say(rankLife, c.node, ", ", was, ", ends without a shutdown. Its last moments are not recorded")
		return
	}
	text := c.node + ", " + was + ", " + how
	if m := s.failed(catalog.Meta, c.node); m != nil && m.m.Subject() == catalog.KeyCurrentTerm && c.entered(catalog.Crashed) {
		m.described = true
		text += ": it" + diskFailureWords(m, "write", "written", metaWords(s.after, m.m)+s.medium(c).toIts()) + inBrackets(failureReason(m)) +
			", so raft panics: a node that forgets its term could vote twice in it"
	} else if at := s.crashAt(c); at != "" {
		text += at
	} else if why := c.text(catalog.AttrReason); why != "" && !facts.EndsByPowerCut(c.m) {
		text += ", because " + clipReason(why)
	}
	var writing, lost []string
	for _, o := range s.ofLife(c) {
		if !o.abandoned {
			continue
		}
		o.described = true
		switch {
		case o.kind == catalog.Append, o.kind == catalog.Truncate:
			writing = append(writing, diskDoing(s.after, o.m))
		case o.kind == catalog.Election:
			lost = append(lost, "its election")
		}
	}
	if s.crashAt(c) != "" {
		writing, lost = nil, nil
	}
	if len(writing) > 0 {
		text += " while " + List(writing)
		if simulatedDisks(s.after) { // a simulated disk does the whole operation at its end
			text += ": nothing of that reached its disk"
		} else {
			text += ": its next start will show whether that reached the disk"
		}
	} else if len(lost) > 0 && s.failed(catalog.Meta, c.node) == nil {
		text += ", and " + List(lost) + " ends with it"
	}
	s.say(rankLife, text, facts.TamperingBeforePanic(s.after, c.m).Postscript(), ofCache, s.holdsEnd(c.node))
}

// holdsEnd says what becomes of the held messages of a life that has ended.
func (s *stepEvents) holdsEnd(node string) (text string) {
	var kept, answers, released []replay.MachineView
	for _, h := range s.before.Held() {
		switch m := s.before.Of(h.Machine); {
		case m.Node() != node || !facts.IsMessage(m) || m.Outlives():
		case s.after.Of(h.Machine).Outlives():
			kept = append(kept, m)
		case s.before.FreezeExplains(m):
		case IsAnswerInFlight(m):
			answers = append(answers, m)
		default:
			released = append(released, m)
		}
	}
	name := func(all []replay.MachineView, what string) string {
		if len(all) == 1 {
			return OperationWords(s.after, all[0], IsAnswerInFlight(all[0]))
		}
		return itoa(uint64(len(all))) + " " + what
	}
	if len(kept) > 0 {
		text += ". " + strings.TrimSuffix(Sentence(s.after, name(kept, "of its messages")), ".") + human.Pick(len(kept), " stays held until it is released", " stay held until they are released")
	}
	if len(answers) > 0 {
		text += ". Nobody is left to read " + name(answers, "held responses")
	}
	if len(released) > 0 {
		text += ". That releases " + name(released, "held messages") + ", which may still arrive"
	}
	return text
}

// loaded names the entries that a node found on its disk when it started.
func (s *stepEvents) loaded(node string, life uint32) string {
	entries, _ := s.loadedEntries(node, life)
	return entries
}

// loadedEntries is loaded, and also says whether that is a single entry.
func (s *stepEvents) loadedEntries(node string, life uint32) (entries string, single bool) {
	var indexes []uint64
	s.find(catalog.Entry, node, catalog.Stored, func(c *machineChange) {
		if c.born && c.m.Life() == life {
			c.described = true
			if _, index, ok := c.m.Position(); ok {
				indexes = append(indexes, index)
			}
		}
	})
	if len(indexes) == 0 {
		return "", false
	}
	span := s.after.LogSpan(node)
	seesOnlySome := s.to-s.from >= eventsMax || span.Untracked.Last > 0
	if seesOnlySome && span.Life == life && span.First < span.Stored {
		return "entries " + catalog.Range{First: cmp.Or(span.Untracked.First, span.First), Last: span.Stored}.Text(), false
	}
	return entryList(indexes), len(indexes) == 1
}

func (s *stepEvents) describeStart(c *machineChange) {
	text := startsAgain(c.m)
	for _, o := range s.ofLife(c) { // an earlier call of loaded has marked them
		if o.kind == catalog.Entry && o.born {
			o.described = false
		}
	}
	if found, single := s.loadedEntries(c.node, c.m.Life()); found != "" {
		which := "which of them are committed"
		if single {
			which = "whether that is committed"
		}
		text += ", as follower, and finds " + found + loadedFrom(s.after, c.node) + "; it must learn again " + which
	} else {
		text += ", as follower: all it still knows is what is" + loadedFrom(s.after, c.node)
	}
	s.firstTerm(c.node)
	if at, ok := c.attr(catalog.AttrSnapshot); ok { // otherwise, its restore has a clause of its own
		text += ". It does not restore its snapshot (" + clipLabel(at.Text) + ") because of NoSnapshotRestoreOnStart"
		if c.num(catalog.AttrData) == 0 && c.text(catalog.AttrSkipped) == "" {
			text += ", so an FSM in memory lacks its data"
		}
	}
	s.say(rankLife, text)
}

// describeLoaded describes what nodes find on their disks after their start.
func (s *stepEvents) describeLoaded() {
	s.find(catalog.Entry, "", catalog.Stored, func(c *machineChange) {
		if !c.born {
			return
		}
		label := ""
		if isConfiguration(c.m) {
			label = ", " + clipLabel(configuration(c.m.Label())) + ","
		}
		found := s.loaded(c.node, c.m.Life())
		if found != "entry 1" {
			label = ""
		}
		s.say(rankLife, c.node, " finds ", found, label, loadedFrom(s.after, c.node), s.firstTerm(c.node))
	})
}

// firstTerm describes the write of the term that raft does at every start.
func (s *stepEvents) firstTerm(node string) (and string) {
	s.find(catalog.Meta, node, "", func(c *machineChange) {
		if c.born && c.m.Subject() == catalog.KeyCurrentTerm && !s.cause(c, catalog.Persists).Known() {
			c.described = true
			and = ". It writes its " + c.m.Label() + " there again, as raft does at every start"
		}
	})
	return and
}

// crashAt says at which disk operation a user made the node crash, or "".
func (s *stepEvents) crashAt(c *machineChange) string {
	for _, o := range s.ofLife(c) {
		if !o.abandoned || !catalog.IsDisk(o.kind) || !o.m.CrashedAt() {
			continue
		}
		when := " right before"
		if o.m.DoneAnyway() {
			when = " right after"
		}
		return when + " its disk is done with " + diskDoing(s.after, o.m) + withoutSync(s.after, o.m) + afterRestart(o)
	}
	return ""
}

// afterRestart says what a node will find of the disk operation at which it crashed.
func afterRestart(op *machineChange) string {
	done := op.m.DoneAnyway()
	first, last, _ := op.m.Range()
	switch removes := catalog.IsRemoval(op.kind); {
	case op.kind == catalog.Restore: // it only reads
		return ""
	case removes && done:
		return ": its log no longer has " + pronoun(first, last)
	case removes:
		return ": its log still has " + pronoun(first, last)
	case done:
		return ": that will be there when it starts again, although it never reported it"
	}
	return ": nothing of that will be there when it starts again"
}

// describeShutdowns describes calls of Raft.Shutdown, and the calls that raft has left without an answer.
func (s *stepEvents) describeShutdowns() {
	var names []string
	for _, c := range s.changes {
		if c.hasSet(catalog.AttrStopping) && c.kind == catalog.Node && c.ends() == "" {
			c.described = true
			s.say(rankLife, beginsShutdown(s.after, c.node))
		}
		if c.abandoned && catalog.IsUserRequest(c.kind) && s.after.Outcome(c.m.Machine).Never {
			c.described = true
			names = append(names, callName(c.m))
		}
	}
	if len(names) > 0 {
		s.say(rankAnswer, "the ", human.Pick(len(names), "client of ", "clients of "), List(names), " will never get a response")
	}
}

// describeUserRestore describes a call of Raft.Restore. Other clauses cover its work on the disk.
func (s *stepEvents) describeUserRestore(c *machineChange) {
	told := c.text(catalog.AttrTold)
	switch {
	case c.done:
		s.say(rankAnswer, c.node, " answers the request to restore the backup: ok, a majority has it")
	case c.failed:
		s.say(rankAnswer, c.node, " answers the request to restore the backup: \"", clipReason(told), "\"", errorMeaning(told))
	case c.born:
		s.say(rankClient, c.node, " is asked to ", clipReason(c.m.Label()))
	default:
		s.say(rankLife, setBack(s.after, c.m))
	}
}

// describeData describes state machines that keep their data on disk.
func (s *stepEvents) describeData() {
	for _, c := range s.changes {
		if c.hasSet(catalog.AttrData) && c.kind == catalog.Node {
			s.important = true
			s.say(rankRole, foundData(c.m))
		}
		if c.hasSet(catalog.AttrSkipped) && c.kind == catalog.Node {
			s.say(rankLife, skipsEntries(c.m))
		}
		if c.kind == catalog.Entry && c.entered(catalog.Applied) && c.num(catalog.AttrAgain) > 0 {
			s.important = true
			s.say(rankApplied, appliedAgain(c.m))
		}
	}
}

// describeRecoveries describes calls of RecoverCluster. One clause covers all that they do.
func (s *stepEvents) describeRecoveries() {
	s.find(catalog.Node, "", "", func(c *machineChange) {
		if !c.m.IsRecovery() {
			return
		}
		for _, o := range s.ofLife(c) {
			o.described = true
		}
		s.say(rankLife, recoveryLine(s.t, c.m))
	})
}
