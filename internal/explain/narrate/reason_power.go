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

// withLoss puts the loss of a write and the outages behind it into the headline. That says more than a violation. The reason of an
// acknowledged write tells the rest: see withAdvice.
func withLoss(v replay.View, f explainedHeadline, write replay.MachineView) explainedHeadline {
	outages := blame.OutagesBehindLoss(v, write)
	if len(outages) == 0 || facts.IsRetried(write) || facts.ExtentOf(v, write) == facts.AttemptLost {
		return f
	}

	lost := " is lost"
	switch isAcknowledged := v.Outcome(write.Machine).Told == catalog.ToldOK; {
	case isAcknowledged:
		lost = " was acknowledged and is lost"
		f.Lead, f.Why = "", ""
	case f.Broken != nil:
		f.Why = JoinSentences(Violation(SpelledOut(*f.Broken)), f.Why)
	}
	f.Broken = nil
	f.Text = callName(write) + lost + ", after " + outageNouns(outages) + "."
	f.More = ""
	return onlyFate(f)
}

// outageNouns names some outages: "a power cut on n2, whose disk did not sync".
func outageNouns(all rules.Outages) string {
	var nouns []string
	if nodes := nodesOfOutages(all.Breaking(rules.VotersKeepDisks)); len(nodes) > 0 {
		nouns = append(nouns, "a wipe of the "+human.Pick(len(nodes), "voter ", "voters ")+List(nodes))
	}
	if nodes := nodesOfOutages(all.Breaking(rules.DisksSync)); len(nodes) > 0 {
		nouns = append(nouns, "a power cut on "+List(nodes)+human.Pick(len(nodes), ", whose disk", ", whose disks")+" did not sync")
	}
	return human.JoinAnd(nouns)
}

func nodesOfOutages(all rules.Outages) (nodes []string) {
	for _, o := range all {
		nodes = append(nodes, o.Node)
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// withAdvice ends the reason of an acknowledged write that outages have lost with what prevents that.
func (t *reasonBuilder) withAdvice(r ReasonText) ReasonText {
	outages := blame.OutagesBehindLoss(t.v, t.Attempt)
	if len(outages) == 0 || t.v.Outcome(t.Attempt.Machine).Told != catalog.ToldOK {
		return r
	}

	const blameless = "Raft cannot prevent that."
	advice := outages.Advice() + "."
	r.Full = JoinSentences(r.Full, blameless, advice)
	r.Plain = JoinSentences(r.Plain, blameless, advice)
	r.Brief = JoinSentences(r.Brief, advice)
	return r
}

// withForgotten adds what a power cut has done to the entry. ok is false if it has only acted as a crash.
func (t *reasonBuilder) withForgotten(c nodeStatement) (_ nodeStatement, ok bool) {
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
func (t *reasonBuilder) forgottenIn(cut rules.PowerCut) (all []string) {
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
func (t *reasonBuilder) tellMiscount() {
	if event, nodes := t.Nodes.Miscounted(t.v, t.Entry); len(nodes) > 0 {
		copies := human.Pick(len(nodes), " copy", " copies")
		t.add(plainStatement(event, t.Entry.Node()+" still counted "+possessive(nodes)+copies+", and committed "+t.entry))
	}
}
