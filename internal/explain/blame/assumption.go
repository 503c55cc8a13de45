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
