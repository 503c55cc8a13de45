package blame

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// Loss is the part of Write that says why an acknowledged write is gone at the end of a run.
func Loss(v replay.View, write replay.MachineView) Causes {
	q := collectorFor(v, write)
	if q.entry != nil {
		q.askLoss()
		q.add(withTheirDisks(q.powerCuts()))
	}
	return q.causes
}

// askLoss adds what has kept an acknowledged entry from some voters, and what has taken it from the others.
func (q *causeCollector) askLoss() {
	v, entry := q.v, q.entry
	if v.UndoneByBackup(entry) {
		undone := facts.FirstView(v, entry.BornEvent()+1, func(then replay.View) bool { return then.UndoneByBackup(entry) })
		q.add(newestFault[grammar.Restore](undone, nil))
		return
	}

	told := facts.AtEnd(v, q.attempt)
	decided := facts.ViewAtDecision(v, entry)
	gone := v
	if decided.Events() > told.Events() {
		gone = decided
	}
	if s, ok := facts.StepDownAfter(gone, entry.Node(), entry.BornEvent()); ok {
		q.add(Causes{s.Event})
	}

	q.askMissingCopies(gone)
	if winner, ok := facts.SuccessorOf(decided, entry); ok && !winner.HadEntry {
		q.askElection(winner)
	}
	q.add(departures(v, q.accountAt(v)), edits(gone, entry.BornEvent(), told.Voters(entry.Node())...), corruptions(told, entry.Node()))
}

// departures returns the faults that have taken an entry from disks. A truncation for a leader's log needs none.
func departures(v replay.View, account facts.EntryAccount) (all Causes) {
	for _, c := range account {
		switch d := c.Departure; d.Way {
		case replay.LeftByForge:
			all = Join(all, Causes{d.Command})
		case replay.LeftByBackup:
			all = Join(all, newestFault[grammar.Restore](v.Timeline().At(d.Event), nil))
		}
	}
	return Join(all, removals(v, account))
}

// removals returns the faults behind the truncations of some copies.
func removals(v replay.View, account facts.EntryAccount) (all Causes) {
	for _, c := range account {
		if c.Departure.Way == replay.LeftByTruncation {
			all = Join(all, removal(v, v.Machine(c.Departure.Machine).RemovedBy()))
		}
	}
	return all
}

// removal returns the command that has asked for a disk operation, or the fault that has repeated the request behind it. op may be the
// zero view.
func removal(v replay.View, op replay.MachineView) (all Causes) {
	if !op.Known() {
		return nil
	}
	if before := facts.ViewBefore(v, op); facts.IsIn(before.Newest(catalog.Node, op.Node()), catalog.Alone) {
		return newestFault(before, func(c grammar.DiskQueue) bool { return c.Node == op.Node() && c.Op == grammar.QueueTruncate })
	}

	handler := cmp.Or(facts.CauseAs(v, op, catalog.TruncatesBy), facts.CauseAs(v, op, catalog.CompactsBy))
	request := facts.CauseAs(v, handler, catalog.ArrivesAs)
	if !request.Known() || request.Fault().Verb != catalog.FaultDuplicated {
		return nil
	}
	isEarlier := func(other replay.MachineView, role string) bool {
		return role == catalog.ArrivesAs && other.ID() < handler.ID()
	}
	if !facts.Effect(v, request, isEarlier).Known() {
		return nil
	}
	return commandOf(v.Timeline().At(facts.SetAt(request, catalog.AttrFault)), request, facts.FaultOf(request.Fault()).By)
}

// OutagesBehindLoss returns the power cuts and the wipes that have lost an attempt. It is empty unless that is lost, and may be
// the zero view. A wipe only counts for an acknowledged one: any other can be lost without it.
func OutagesBehindLoss(v replay.View, attempt replay.MachineView) (all rules.Outages) {
	if !v.HasLostStorage() || !attempt.Known() || !Explains(v, attempt) || !facts.IsBeyondRescue(v, attempt.Machine) {
		return nil
	}

	for _, cut := range PowerCutsBehind(v, attempt) {
		all = append(all, facts.OutageOf(v, cut))
	}
	if v.Outcome(attempt.Machine).Told == catalog.ToldOK {
		all = append(all, collectorFor(v, attempt).wipes()...)
	}
	slices.SortFunc(all, func(a, b rules.Outage) int { return cmp.Compare(a.Seq, b.Seq) })
	return all
}

// wipes returns those that have taken the entry from a voter while it could still stay.
func (q *causeCollector) wipes() (all rules.Outages) {
	v := q.v
	if q.entry == nil || v.LostInRecovery(q.entry) != nil || v.UndoneByBackup(q.entry) {
		return nil
	}

	sealed := q.sealed()
	for _, c := range q.accountAt(v) {
		d := c.Departure
		if d.Way != replay.LeftByForge || d.Event >= sealed {
			continue
		}

		t := v.Timeline()
		forge, _ := t.CommandAt(d.Command).Typed.(grammar.Forge)
		if forge.Empty && t.At(d.Event).Configuration().Of(c.Node) == replay.Voter {
			note := t.Event(d.Event)
			all = append(all, rules.Outage{Node: c.Node, At: note.At, Seq: note.Seq, IsWipe: true})
		}
	}
	return all
}

// sealed returns the position from which a lost copy changes nothing, because the rival that replaces the entry exists.
func (q *causeCollector) sealed() int {
	if rival := q.v.CommittedInstead(q.entry); rival != nil {
		return facts.FirstCopy(q.v, rival).BornEvent()
	}
	return q.v.Events()
}
