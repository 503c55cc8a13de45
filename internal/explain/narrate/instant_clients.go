package narrate

import (
	"cmp"
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// describeAnswers describes what clients are told.
func (s *stepEvents) describeAnswers() {
	s.describeEach(catalog.Exec, "", catalog.Done, s.describeWriteOK)
	s.describeEach(catalog.Read, "", catalog.Done, func(c *machineChange) { s.say(rankAnswer, s.readAnswer(c)) })
	s.find(catalog.Exec, "", catalog.Failed, s.describeErrors)
	s.find(catalog.Read, "", catalog.Failed, s.describeErrors)
}

func (s *stepEvents) describeWriteOK(c *machineChange) {
	if facts.ProposesNothing(s.after, c.m) {
		s.markApply(c, catalog.WaitsFor)
		s.say(rankAnswer, c.node, "'s handler ", answerWords(c.m), " to ", callName(c.m))
		return
	}
	o := s.after.Outcome(c.m.Machine)
	result := ""
	if r := c.text(catalog.AttrResult); r != "" && !isSet(c.m) {
		result = ", result " + clipLabel(r)
	}
	why := ""
	if o.Entry != nil {
		e := s.after.Of(o.Entry)
		if ec := s.changeOf(e); ec != nil {
			ec.described = true
		}
		if _, index, ok := e.Position(); ok {
			why = ": entry " + itoa(index) + " is committed, and " + e.Node() + "'s FSM " + hasApplied(s.after, e, "it")
		}
	}
	if err := facts.ApplyError(s.after, c.m); err != "" {
		s.say(rankAnswer, "the client of ", callName(c.m), " gets the FSM's error ", QuoteProgram(err))
		return
	}
	unsafe, _ := whyUnsafe(s.after, o.Entry)
	s.say(rankAnswer, "the client of ", callName(c.m), " is told ok", result, why, Around(". ", unsafe, ""))
}

// readAnswer gives the result of a read, and what the node checked before it answered.
func (s *stepEvents) readAnswer(c *machineChange) string {
	value := clipLabel(c.text(catalog.AttrResult))
	text := callName(c.m) + " returns " + quoted(value)
	if value == catalog.ResultNone {
		text = callName(c.m) + " finds no value"
	}
	if d, ok := s.after.Diverged(c.node); ok { // no check of raft notices that
		return text + ", but " + d.String()
	}
	switch c.text(catalog.AttrPath) {
	case catalog.PathVerify:
		if isOnlyNode(s.after, c.node) {
			return text + ": " + c.node + " is the only node, so it leads"
		}
		if write := facts.MissedBy(s.after, c.m).Earlier; write.Known() {
			return text + ", which is stale: VerifyLeader has succeeded, but " + c.node + " lacks the acknowledged write " + callName(write)
		}
		if facts.IsTampered(s.after) {
			return text + ": VerifyLeader has succeeded"
		}
		return text + ": VerifyLeader has succeeded, and " + c.node + " has applied all that it knew to be committed when the read began"
	case catalog.PathBarrier:
		return text + ": " + c.node + " led when the read came, and now that its barrier is committed, it has applied every earlier entry"
	case catalog.PathStale:
		if missed := facts.MissedBy(s.after, c.m); missed.Writes > 0 {
			return text + " from " + c.node + "'s own data, which lacks " + missedWords(missed) + ": the client asked for a stale read"
		}
		return text + " from " + c.node + "'s own data, which may be old: the client asked for a stale read"
	}
	return text
}

// describeErrors describes all clients of c's node that get the same error as c.
func (s *stepEvents) describeErrors(c *machineChange) {
	told, stored := c.toldError(), c.text(catalog.AttrStored)
	var names []string
	var entries failedEntries
	again, never := 0, 0
	for _, o := range s.changes {
		failsHere := catalog.IsCall(o.kind) && o.node == c.node && o.failed
		if o.described || !failsHere || o.toldError() != told {
			continue
		}
		// The sentence also says whether the calls were stored, so that must be true of each.
		if storedDiffers := o.kind == c.kind && o.text(catalog.AttrStored) != stored; storedDiffers {
			continue
		}
		if s.isRead(o) != s.isRead(c) && stored != catalog.StoredNever {
			continue
		}
		o.described = true
		names = append(names, callName(o.m))
		if o.num(catalog.AttrRetry) > 0 {
			again++
		}
		fate := s.after.Outcome(o.m.Machine)
		if fate.Fate == replay.FateNeverStored {
			never++
		}
		if fate.Entry == nil {
			continue
		}
		switch _, index, ok := fate.Entry.Position(); {
		case !ok:
		case fate.Fate == replay.FateApplied || fate.Fate == replay.FateCommitted:
			entries.committed = append(entries.committed, index)
		case fate.Fate == replay.FateUndecided:
			entries.addUndecided(index, facts.ProspectOf(s.after, fate.Entry))
		case fate.Fate == replay.FateLost:
			entries.lost = append(entries.lost, index)
		}
	}
	s.markDescribed(catalog.Apply, c.node, catalog.Failed)
	s.say(rankAnswer, "the ", human.Pick(len(names), "client of ", "clients of "), listDoes(names, " is", " are"), " told ", strconv.Quote(told), s.consequence(c, stored, entries, never == len(names)),
		retrying(again, len(names)))
}

// isRead reports whether a call has nothing to store.
func (s *stepEvents) isRead(c *machineChange) bool {
	return c.kind == catalog.Read || facts.ProposesNothing(s.after, c.m)
}

// retrying says how many of the clients will retry.
func retrying(again, clients int) string {
	switch {
	case again == 0:
		return ""
	case clients == 1:
		return "; it will retry"
	case again == clients:
		return "; they will retry"
	}
	return "; " + strconv.Itoa(again) + " of them will retry"
}

// toldError is the error that the client gets.
func (c *machineChange) toldError() string {
	return clipReason(cmp.Or(c.text(catalog.AttrTold), c.failure()))
}

// errorMeaning explains a raft error in parentheses. It is empty if the error is clear by itself.
func errorMeaning(err string) string {
	return Around(" (", replay.Refusal(err), ")")
}

// failedEntries has the indexes of the writes that got an error. Those in safe, open and excluded are undecided.
type failedEntries struct{ committed, safe, open, excluded, lost []uint64 }

func (e *failedEntries) addUndecided(index uint64, p facts.EntryProspect) {
	switch p {
	case facts.WillTakeEffect:
		e.safe = append(e.safe, index)
	case facts.CannotTakeEffect:
		e.excluded = append(e.excluded, index)
	default:
		e.open = append(e.open, index)
	}
}

// fates returns a clause for each fate that occurs.
func (e failedEntries) fates() (clauses []string) {
	add := func(indexes []uint64, one, several, fate string) {
		if len(indexes) > 0 {
			clauses = append(clauses, entryListDoes(indexes, one, several)+" "+fate)
		}
	}
	add(e.committed, " is", " are", "committed anyway")
	add(e.safe, " was", " were", election.Undecided(facts.Safe))
	add(e.open, " was", " were", election.Undecided(facts.AtRisk))
	add(e.excluded, "", "", prospectWords[facts.CannotTakeEffect]+", because a conflicting entry is safe")
	add(e.lost, " is", " are", "lost, because a conflicting entry is committed")
	return clauses
}

// consequence says what the error means for the write: whether it is stored, lost or open.
func (s *stepEvents) consequence(c *machineChange, stored string, entries failedEntries, never bool) string {
	refused := errorMeaning(c.toldError())
	if n := s.after.Node(c.node); n.Role != catalog.Leader && n.Leader != "" && catalog.ParseFailure(c.toldError()) == catalog.FailNotLeader {
		refused = " (" + clipLabel(n.Leader) + " is, as far as " + c.node + " knows)"
	}
	switch {
	case s.isRead(c):
		return refused
	case stored == catalog.StoredNever:
		return refused + ": nothing was stored"
	case stored == catalog.StoredYes:
		return ": the entry is in the log, but the command failed"
	}
	if fates := entries.fates(); len(fates) > 0 {
		return ": " + List(fates)
	}
	if never && (simulatedDisks(s.after) || s.failed(catalog.Append, c.node) != nil) { // after a crash, a real disk may still have it
		return ": nothing was stored, but the client cannot know that"
	}
	return ": nobody can say yet whether anything was stored"
}

// describeClients describes new requests of clients and their progress.
func (s *stepEvents) describeClients() {
	s.describeNewCalls()
	s.describeEach(catalog.Exec, "", catalog.Proposed, s.describeProposal)
	s.describeHandlers()
	s.find(catalog.Apply, "", "", s.describeApply)
	s.describeEach(catalog.Exec, "", "", func(c *machineChange) {
		call := callName(c.m)
		switch {
		case c.entered(catalog.AwaitFSM):
			s.say(rankClient, "the client's ", call, " reads before it writes, so it waits until ", c.node, "'s FSM has applied all of the log and no other write of its key is in flight")
		case c.entered(catalog.Queued):
			s.say(rankClient, "the client's ", call, " waits for the one before it: it must see what that writes")
		case c.entered(catalog.Executed):
			s.say(rankClient, c.node, " has executed ", call)
		}
	})
	s.describeEach(catalog.Read, "", "", func(c *machineChange) {
		call := callName(c.m)
		switch {
		case c.entered(catalog.AwaitFSM):
			s.say(rankClient, c.node, " still leads, but may not have applied all that was committed: ", call, " waits for a barrier, an entry of its own")
		case c.entered(catalog.Verifying):
			checks := " asks the others whether"
			if isOnlyNode(s.after, c.node) {
				checks = " makes sure that"
			}
			s.say(rankClient, c.node, checks, " it still leads, before it answers ", call)
		}
	})
}

// describeProposal describes a write that reaches raft.
func (s *stepEvents) describeProposal(c *machineChange) {
	call, waits := callName(c.m), ""
	s.markApply(c, catalog.Proposes)
	if facts.IsIn(facts.EffectAs(s.after, c.m, catalog.Proposes), catalog.Queued) {
		waits = Around(". It has to wait, because raft is still ", busyWith(s.after, c.node), "")
	}
	rank := rankClient
	if s.after.Outcome(c.m.Machine).Entry != nil {
		rank = rankDetail // its effect is the news
	}
	switch {
	case s.t.Records().UnseenClients:
		if !c.m.Inferred() { // otherwise it only shows as its entry
			s.say(rankClient, c.node, "'s application passes ", call, " to raft", waits)
		}
	case facts.IsServed(c.m):
		s.say(rank, facts.Proposer(s.after, c.m.Machine), "'s handler calls Apply for ", call, waits)
	default:
		s.say(rank, c.node, " has executed ", call, " and proposes its write to raft", waits)
	}
}

// describeApply describes the call of raft's Apply for a write. It only has a step to itself if other goroutines run in between.
func (s *stepEvents) describeApply(c *machineChange) {
	write := s.cause(c, catalog.Proposes)
	switch {
	case !write.Known():
	case c.done:
		c.described = true
		s.say(rankDetail, c.node, "'s raft returns the result of ", callName(write))
	case facts.IsIn(c.m, catalog.Queued):
		c.described = true
		s.say(rankDetail, c.node, " calls Apply for ", callName(write))
	}
}

// describeHandlers describes what the handlers of an app do, besides Apply.
func (s *stepEvents) describeHandlers() {
	for _, c := range s.changes {
		switch {
		case c.described || c.m.App() == "":
		case c.kind == catalog.Exec:
			if to := c.text(catalog.AttrForwarded); to != "" && to != s.before.Of(c.m.Machine).Text(catalog.AttrForwarded) {
				c.described = true
				s.say(rankClient, c.node, "'s handler forwards ", callName(c.m), " to ", to)
			}
		case c.kind == catalog.Apply && c.born:
			if call := s.cause(c, catalog.WaitsFor); facts.IsServed(call) {
				c.described = true
				s.say(rankClient, c.node, "'s handler calls Barrier for ", callName(call))
			}
		}
	}
}

// markApply marks the apply that belongs to a client's request: its write (catalog.Proposes) or
// its barrier (catalog.WaitsFor).
func (s *stepEvents) markApply(c *machineChange, role string) {
	s.find(catalog.Apply, facts.Proposer(s.after, c.m.Machine), "", func(a *machineChange) {
		if s.cause(a, role).Machine == c.m.Machine {
			a.described = true
		}
	})
}

// describeRest describes what no other clause covers. Known kinds are mentioned only if the
// sentence would be empty otherwise. For unknown kinds, it quotes the doc of the new state.
func (s *stepEvents) describeRest() {
	for _, c := range s.changes {
		if c.described || len(c.moves) == 0 && !c.abandoned {
			continue
		}
		r := rankOther
		if c.kind != nil { // known kinds have clauses for everything important
			r = rankDetail
		}
		s.say(r, genericMove(c))
	}
}

func genericMove(c *machineChange) string {
	name := nameWithLabel(c.m) + Around(" on ", c.node, "")
	if len(c.moves) == 0 {
		return name + " ends with its node"
	}
	last := c.moves[len(c.moves)-1]
	if last.reason != "" {
		return name + " fails: " + clipReason(last.reason)
	}
	for _, state := range c.m.Kind().States() {
		if state.Name == last.state && state.Doc != "" {
			return name + ": " + lower(firstClause(state.Doc))
		}
	}
	return name + " is in the state " + strconv.Quote(clipLabel(last.state))
}

// describeNewCalls describes new requests of clients. Those to the same node share a clause,
// but each retry gets its own.
func (s *stepEvents) describeNewCalls() {
	for _, c := range s.changes {
		if !c.isNewCall() {
			continue
		}
		if before := s.after.RetryOf(c.m.Machine); before.Known() {
			c.described = true
			attempt := ""
			if n := c.num(catalog.AttrAttempt); n > 0 {
				attempt = "attempt " + itoa(n)
			}
			which := s.reader.pickWords(c.m.Name()+Around(", ", attempt, ""), attempt)
			s.say(rankClient, "the client", s.reader.tag(" of ", before, ""), " retries on ", c.node, ": ", clipLabel(c.m.Label()), Around(" (", which, ")"))
			continue
		}
		var calls []*machineChange
		for _, o := range s.changes {
			if o.isNewCall() && o.node == c.node && !s.after.RetryOf(o.m.Machine).Known() {
				o.described = true
				calls = append(calls, o)
			}
		}
		s.say(rankClient, callerWords(s.after, calls), c.node, " to ", callNames(calls, s.reader))
	}
}

// isNewCall reports whether a client just made the call and it has not moved on yet.
func (c *machineChange) isNewCall() bool {
	return !c.described && catalog.IsCall(c.kind) && c.born && len(c.moves) == 1
}

// callerWords begins a clause: "client 2 asks ". Only background clients have a number.
func callerWords(v replay.View, calls []*machineChange) string {
	first := v.Client(calls[0].m.Machine)
	isOfAnother := func(c *machineChange) bool { return v.Client(c.m.Machine) != first }
	switch {
	case first > 0 && !slices.ContainsFunc(calls, isOfAnother):
		return "client " + strconv.Itoa(first) + " asks "
	case len(calls) == 1:
		return "a client asks "
	}
	return strconv.Itoa(len(calls)) + " clients ask "
}

// callNames lists a few calls and counts many.
func callNames(calls []*machineChange, reader audience) string {
	const listed = 3
	same := true
	for _, c := range calls {
		same = same && c.m.Label() == calls[0].m.Label()
	}
	first, last := calls[0].m, calls[len(calls)-1].m
	span := reader.pickWords(" ("+first.Name()+" to "+last.Name()+")", "")
	switch {
	case len(calls) > 1 && same:
		return clipLabel(first.Label()) + span
	case len(calls) > listed:
		return "do " + strconv.Itoa(len(calls)) + " different things" + span
	}
	var names []string
	for _, c := range calls {
		names = append(names, clipLabel(c.m.Label())+reader.tag(" (", c.m, ")"))
	}
	return List(names)
}
