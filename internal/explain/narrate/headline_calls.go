package narrate

import (
	"cmp"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// callFinding describes what a client or a user asked for: a write, a read, a configuration change
// or a transfer. path is the critical path of a write, or nil if the caller has none.
func callFinding(v replay.View, m replay.MachineView, path []latency.PathStretch) explainedHeadline {
	what := callName(m)
	if facts.IsKind(m, catalog.Transfer) {
		what = "The leadership transfer"
	}
	f := callOutcome(v, m, what, path)
	f.Call = m
	return f
}

// attemptOutcome describes one attempt of a call.
func attemptOutcome(v replay.View, m replay.MachineView, what string, path []latency.PathStretch) explainedHeadline {
	if path == nil {
		path = latency.Path(v, m.Machine)
	}
	o := v.Outcome(m.Machine)
	var f explainedHeadline
	switch recovered := v.LostInRecovery(o.Entry); {
	case recovered != nil:
		f = lostInRecovery(what, o, human.JoinAnd(recovered))
	case o.Fate == replay.FateReplaced && v.UndoneByBackup(o.Entry):
		f = newHeadline(what+" was undone by the restore of a backup", "The backup is older than its entry "+indexOf(v.Of(o.Entry))+".")
	case o.Never:
		f = neverAnswered(v, m, what, o)
	case facts.IsKind(m, catalog.UserRestore):
		f = userRestoreFinding(v, m)
	case !o.Answered && m.Interrupted():
		f = interruptedCall(m, what, o)
	case !o.Answered && m.Abandoned():
		f = withBlocker(path, newHeadline(what+" got no response, because "+m.Node()+" went down"), o)
	case facts.ProposesNothing(v, m):
		f = handlerFinding(v, m, what, o)
	case !o.Answered && o.IsGone():
		f = fateFinding(v, what, o)
	case !o.Answered:
		f = callWaits(v, m, what, path)
	case o.Told == catalog.ToldOK && o.IsGone():
		f = onlyFate(newHeadline(what + " is lost, although it was acknowledged"))
	case o.Told == catalog.ToldOK:
		f = withRisk(v, successHeadline(v, m, what, o, path), o.Entry)
	default:
		f = withBlocker(path, errorHeadline(v, m, what, o), o)
	}
	f.Why = JoinSentences(comparison(m), f.Why, timeoutWords(v, m))
	f.Side, f.Value = "client", clientStatus(m, o)
	return withApplyError(v, f, m)
}

// ClientStatus says what the client of a call knows: "ok", "error: leadership lost", "no answer yet". It is not yet safe to print.
func ClientStatus(v replay.View, call replay.MachineView) string {
	return clientStatus(call, v.Outcome(call.Machine))
}

// clientStatus is what the client knows.
func clientStatus(m replay.MachineView, o replay.Outcome) string {
	switch {
	case !o.Answered && m.Interrupted():
		return NotRecorded
	case o.Never:
		return "no response, ever"
	case !o.Answered:
		return "no response yet"
	case o.Told != catalog.ToldOK:
		return "error: " + clipReason(catalog.ShortError(o.Told))
	case o.Result != "" && facts.IsKind(m, catalog.Exec) && !isSet(m):
		return "ok, result " + clipLabel(o.Result)
	}
	return "ok" + Around(", result ", clipLabel(m.Text(catalog.AttrAnswer)), "")
}

// callWaits describes a request that has not been answered.
func callWaits(v replay.View, m replay.MachineView, what string, path []latency.PathStretch) explainedHeadline {
	if node := v.Node(m.Node()); node.Frozen {
		f := newHeadline(what+" is waiting for "+node.Name+", which is frozen", "A frozen node writes, sends and receives nothing.")
		f.Named.absent = []facts.PeerVoter{{Node: node.Name, Absence: facts.Frozen}}
		return f
	} else if node.Stopping {
		f := newHeadline(what+" is waiting for "+node.Name+", which is shutting down", "Raft finishes the disk write and the apply in progress. Calls that it leaves in its queues never get a response.")
		f.More = shutdownFinding(v, node).Text
		return f
	}
	//raftscope:covers userRequestKind
	//raftscope:except Exec UserRestore: they wait like writes
	switch m.Kind().Model() {
	case catalog.Read:
		return readWaits(v, m, what)
	case catalog.ConfigChange:
		return changeWaits(v, m, what)
	case catalog.Transfer:
		return transferWaits(v, m, what)
	}

	wait := latency.Last(path)
	f := withWait(v, writeWaits(v, m, what), what, wait)
	f.Since = cmp.Or(f.Since, wait.From)
	return f
}

// writeWaits says how far a write has got, and what must happen next.
func writeWaits(v replay.View, m replay.MachineView, what string) explainedHeadline {
	node := m.Node()
	switch m.StateName() {
	case catalog.Start:
		doing := node + " is executing " + what
		if facts.InLesson(v) { // a learner would take that for applying it
			doing = node + " has just received " + what
		}
		if v.Node(node).Role != catalog.Leader {
			return newHeadline(doing, "Only a leader can store writes, and "+node+" is not the leader.")
		}
		return newHeadline(doing, "Then it passes the result to raft, which replicates it.")
	case catalog.Queued:
		return newHeadline(what+" is waiting for earlier writes on "+node, "It reads before it writes, so it must see what they wrote.")
	case catalog.AwaitFSM:
		return awaitApplied(v, m, what)
	}
	apply := newestEffect(v, m, catalog.Apply, catalog.Proposes)
	return applyWaits(v, apply, what, facts.Proposer(v, m.Machine))
}

// readWaits describes a read that has not been answered.
func readWaits(v replay.View, m replay.MachineView, what string) explainedHeadline {
	node := m.Node()
	switch m.StateName() {
	case catalog.Start:
		return newHeadline(node + " is handling " + what)
	case catalog.AwaitFSM:
		return awaitApplied(v, m, what)
	}
	q := majorityWords{facts.Confirmations(v, node)}
	f := newHeadline(what+" is waiting for "+node+" to confirm that it is still the leader", "If another node had taken over, "+node+"'s data could be old.")
	switch needed := q.Needs - q.Known; {
	case needed > len(q.Open):
		f.Text = human.Sentence(what + " is waiting for a majority, but " + q.absent())
	case needed > 0:
		f.Text = human.Sentence(what + " is waiting for " + anyOf(nodesOf(q.Open), needed) + " to confirm that " + node + " is still the leader")
	}
	return f
}

// awaitApplied describes a request that must see all earlier writes. It may have a barrier, which is
// an entry that is applied after all of them.
func awaitApplied(v replay.View, m replay.MachineView, what string) explainedHeadline {
	if barrier := newestEffect(v, m, catalog.Apply, catalog.WaitsFor); facts.IsOpen(barrier) {
		f := pathlessWaits(v, barrier, "The barrier of "+what)
		f.Why = "Once " + m.Node() + " has applied the barrier, it has applied all earlier writes too. Then " + what + " sees them."
		return f
	}
	return newHeadline(what+" is waiting until "+m.Node()+" has applied all earlier entries", "It must see all earlier writes.")
}

// changeWaits describes a configuration change that has not been answered.
func changeWaits(v replay.View, m replay.MachineView, what string) explainedHeadline {
	latest, committed := v.Members(m.Node())
	if latest != nil && committed != nil && latest.Index != committed.Index && !newestEffect(v, m, catalog.Entry, "").Known() {
		return newHeadline(what+" is waiting until the change before it is committed", "Raft changes one member at a time, so that the old and the new majority always overlap.")
	}
	return pathlessWaits(v, m, what)
}

// applyFinding describes a request to raft like the call that made it.
func applyFinding(v replay.View, m replay.MachineView) explainedHeadline {
	for _, role := range []string{catalog.Proposes, catalog.WaitsFor} {
		if call := facts.CauseAs(v, m, role); call.Known() && catalog.IsUserRequest(call.Kind().Model()) {
			return callFinding(v, call, nil)
		}
	}
	if !m.Open() {
		return otherFinding(m)
	}
	return pathlessWaits(v, m, clipLabel(m.Label()))
}

// pathlessWaits is applyWaits with the blocker, for a request that has no path: a barrier or a configuration change.
func pathlessWaits(v replay.View, m replay.MachineView, what string) explainedHeadline {
	f := applyWaits(v, m, what, m.Node())
	if entry := newestEffect(v, m, catalog.Entry, ""); entry.Known() && !f.Located {
		return withWait(v, f, what, latency.PendingEntry(v, entry))
	}
	return f
}

// applyWaits describes a request to raft that has not been answered.
func applyWaits(v replay.View, apply replay.MachineView, what, node string) explainedHeadline {
	if !apply.Known() {
		return newHeadline(what + " is waiting for " + node)
	}
	if entry := newestEffect(v, apply, catalog.Entry, ""); entry.Known() {
		return entryWaits(v, entry, what)
	}
	return queueFinding(v, what+" is", node, apply.Since())
}

// entryWaits describes a request whose entry is in the leader's log, or on its way there.
func entryWaits(v replay.View, entry replay.MachineView, what string) explainedHeadline {
	node, index := entry.Node(), "entry "+indexOf(entry)
	switch entry.StateName() {
	case catalog.Created:
		disk := newestEffect(v, entry, catalog.Append, "")
		f := newHeadline(what+" is waiting for "+node+"'s disk"+ByUser(disk), node+" first writes "+index+" to its own "+nodeMedium(v, node).noun+". Then it sends it to the other nodes.")
		f.Named.operations = []replay.MachineView{disk}
		return f
	case catalog.Stored:
		return quorumFinding(v, entry, what)
	case catalog.Committed, catalog.Applying:
		if c, isClaimed := facts.ClaimOf(v, entry); isClaimed {
			f := quorumFinding(v, entry, what)
			f.Why = JoinSentences(human.Sentence(claimedEntriesWords(c, index)), f.Why)
			return f
		}
		return committedFinding(v, entry, what)
	case catalog.Applied, catalog.Compacted:
		return newHeadline(what + " is applied. The response is on its way")
	}
	return newHeadline(what + " is waiting for " + node)
}

// quorumFinding describes a request that waits for a majority.
func quorumFinding(v replay.View, entry replay.MachineView, what string) explainedHeadline {
	q := majorityWords{facts.MajorityOf(v, entry)}
	if q.Known >= q.Needs {
		return commitFinding(v, q, entry, what)
	}
	f := newHeadline(what+" "+q.waits(v), q.next(v, entry.Machine))
	if b := facts.CommitBlockage(v, q.Leader, q.Index); b.Exists() { // the next answer may commit nothing
		f.Why = JoinSentences(whereStored(v, entry.Machine), human.Sentence(latency.ChangedVariable(b).Clause()))
	}
	group, _ := q.Deciding()
	f.Absent = len(group) == 0
	f.Named = q.named(v)
	f.Stalled = f.Absent || group[0].Stage == facts.Resending
	if f.Stalled { // the wait is for the majority, whatever the leader has tried since
		_, f.Since, _ = entry.Entered(catalog.EntryStored)
	}
	f.Located = !f.Absent && group[0].Stage < facts.Unsent && group[0].Stage != facts.Handling
	f.More = q.copies()
	switch needs := strconv.Itoa(q.Needs); {
	case q.Stored >= q.Needs:
		f.More += ", but " + q.Leader + " does not know that yet."
	case q.Unseen > 0:
		f.More += ", as far as is recorded; " + needs + " are needed."
	default:
		f.More += "; " + needs + human.Pick(q.Needs, " is needed.", " are needed.")
	}
	return f
}

// commitFinding describes a request that a majority has stored, as the leader knows.
func commitFinding(v replay.View, q majorityWords, entry replay.MachineView, what string) explainedHeadline {
	majority := outOf(q.Known, q.Voters) + q.nouns() + " have entry " + itoa(q.Index)
	why := majority + ". That is a majority."
	if b := facts.CommitBlockage(v, q.Leader, q.Index); b.Exists() {
		return newHeadline(what+" is waiting for "+latency.ChangedVariable(b).Noun(), whereStored(v, entry.Machine))
	}
	if facts.MainBlockerOf(v, q.Leader).Disk.Known() || facts.BlockingApply(v, q.Leader).Known() {
		why = majority + ", so it can be committed. But " + q.Leader + "'s raft does one thing at a time."
		return newHeadline(what+" is waiting for "+q.Leader+" to commit it", why)
	}
	return newHeadline(q.Leader+" is about to commit "+what, why)
}

// handlerFinding describes a call for which a handler has not called Apply. It may be a read.
func handlerFinding(v replay.View, m replay.MachineView, what string, o replay.Outcome) explainedHeadline {
	node, to := m.Node(), m.Text(catalog.AttrForwarded)
	switch barrier := newestEffect(v, m, catalog.Apply, catalog.WaitsFor); {
	case o.Told == catalog.ToldOK:
		return newHeadline(what + " " + answerWords(m) + " after " + timeOf(m))
	case o.Answered:
		return errorHeadline(v, m, what, o)
	case facts.IsOpen(barrier):
		return awaitApplied(v, m, what)
	case to != "":
		return newHeadline(node + "'s handler has forwarded " + what + " to " + to)
	case v.Node(node).Frozen, v.Node(node).Stopping:
		return callWaits(v, m, what, nil)
	}
	return newHeadline(node + " is handling " + what)
}
