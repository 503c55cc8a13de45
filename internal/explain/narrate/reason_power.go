package narrate

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// withPowerLoss puts the loss of a write and the power cuts behind it into the headline. That says more than a violation, which moves
// to the explanation.
func withPowerLoss(v replay.View, f finding, write replay.MachineView) finding {
	if len(v.PowerCuts()) == 0 || !blame.Explains(v, write) || facts.IsRetried(write) || facts.ExtentOf(v, write) == facts.AttemptLost {
		return f
	}
	o := v.Outcome(write.Machine)
	isTakenBack := o.Told == catalog.ToldOK && facts.IsTakenBack(v, v, write.Machine)
	if !isTakenBack && !o.IsGone() {
		return f
	}

	var nodes []string
	for _, cut := range blame.PowerCutsBehind(v, write) {
		nodes = append(nodes, cut.Node)
	}
	if len(nodes) == 0 {
		return f
	}
	slices.Sort(nodes)
	nodes = slices.Compact(nodes)

	if f.Broken != nil {
		f.Why = JoinSentences(Violation(SpelledOut(*f.Broken)), f.Why)
		f.Broken = nil
	}
	lost := " is lost"
	if isTakenBack {
		lost = " was acknowledged and is lost"
	}
	f.Text = called(write) + lost + ", after a power cut on " + List(nodes) + human.Pick(len(nodes), ", whose disk", ", whose disks") + " did not sync."
	f.More = ""
	return onlyFate(f)
}

// withForgotten adds what a power cut has done to the entry. ok is false if it has only acted as a crash.
func (t *teller) withForgotten(c statement) (_ statement, ok bool) {
	cuts := t.v.PowerCuts()
	at := slices.IndexFunc(cuts, func(cut rules.PowerCut) bool { return cut.Command == c.event })
	if at < 0 || t.Entry == nil || !t.Faults().Has(cuts[at].Cache.Command) {
		return c, false
	}

	forgotten := t.forgottenIn(cuts[at])
	c.one += Around(" and forgot ", human.JoinAnd(forgotten), "")
	c.many = c.one
	return c, len(forgotten) > 0
}

// forgottenIn lists what a power cut has taken, as far as it concerns the entry.
func (t *teller) forgottenIn(cut rules.PowerCut) (all []string) {
	term, index, _ := t.Entry.Position()
	lost, _ := cut.Entries()
	switch row := t.Nodes.On(cut.Node); {
	case slices.Contains(row.Revivals, cut):
		return []string{"the removal of " + t.entry}
	case row.IsLostIn(cut):
		all = append(all, t.entry)
	case lost.First <= index && index <= lost.Last:
		all = append(all, "another "+t.entry)
	}

	switch {
	case cut.ForgetsVote() && cut.Had.VoteTerm == term && cut.Had.Term == term:
		all = append(all, "a vote in term "+itoa(term))
	case cut.ForgetsTerm() && cut.Had.Term >= term:
		all = append(all, "term "+itoa(cut.Had.Term))
	}
	return all
}

// tellMiscount tells that the leader has committed the entry with copies that power cuts had taken.
func (t *teller) tellMiscount() {
	if event, nodes := t.Nodes.Miscounted(t.v, t.Entry); len(nodes) > 0 {
		copies := human.Pick(len(nodes), " copy", " copies")
		t.add(says(event, t.Entry.Node()+" still counted "+possessive(nodes)+copies+", and committed "+t.entry))
	}
}
