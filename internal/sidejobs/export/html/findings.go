package html

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/outcome"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// findingLine is a line of the list at the top of a page: an item of the outcome, or what only the page checks.
type findingLine struct {
	Mark  signClass
	Title string
	Texts []string
	Note  string // background, for somebody who is learning raft
	Links []labeledRef
}

// examplesMax is how many machines a finding names.
const examplesMax = 4

// findings lists what matters, the worst first.
func (b *pageBuilder) findings(n *runScan) []findingLine {
	all := b.logged()
	if b.t.Records().Writes {
		all = b.outcome(n)
	}
	if unrecorded := health.Unrecorded(b.v, n.Writes.OK); unrecorded.Line != "" {
		all = append(all, findingLine{Mark: markOpen, Title: clean(narrate.Sentence(b.v, unrecorded.Line)), Texts: []string{unrecorded.More}})
	}
	if !b.hasCluster() {
		return all
	}
	all = append(all, findingLine{Mark: markNone, Title: "At the end:", Texts: []string{clean(health.EndText(b.v))}})
	if len(n.broken) == 0 {
		safe := findingLine{Mark: markGood, Title: "raftscope found no violation of raft's safety invariants."}
		if len(n.Outcome.Items) > 0 || n.Outcome.Omissions.Doubt() != "" {
			safe.Mark = markNone // a check mark would say that all is well
		}
		if b.v.Missing() > 0 || b.t.Joined() || n.Outcome.Omissions.MayLackEvents() {
			safe.Texts = []string{"It can only check what is recorded."}
		}
		if b.t.Traced() {
			safe.Mark, safe.Texts = markNone, []string{"A trace can decide only a few of them. raftscope check says which."}
		}
		all = append(all, safe)
	}
	return all
}

// itemsMax is how many items of the outcome a page lists.
const itemsMax = 12

// outcome returns a finding for each item. A violation has one for each broken invariant, which explains it to a learner.
func (b *pageBuilder) outcome(n *runScan) (all []findingLine) {
	items := n.Outcome.Items
	for _, x := range atMost(itemsMax, items) {
		if x.Kind == outcome.Violation {
			broken := b.violations(n)
			broken[0].Texts = append(broken[0].Texts, cleanAll(x.Remarks)...)
			all = append(all, broken...)
			continue
		}

		f := findingLine{Mark: markOf(x.Kind), Title: clean(x.Harm()), Texts: []string{clean(x.Context())}}
		if m := b.t.Machine(sm.ID(x.Operation.ID)); m != nil && m.Kind().Model() != catalog.Node {
			f.Links = []labeledRef{{b.ref(m), b.label(m) + " on " + cleanLabel(m.Node())}}
		}
		for _, w := range atMost(examplesMax, x.Writes) {
			if m := b.t.Machine(sm.ID(w.Operation.ID)); m != nil && w.Operation != x.Operation {
				f.Links = append(f.Links, labeledRef{b.ref(m), b.label(m) + " on " + cleanLabel(m.Node())})
			}
		}
		all = append(all, f)
	}

	if more := len(items) - itemsMax; more > 0 {
		all = append(all, findingLine{Mark: markNone, Title: "raftscope slow --all has " + human.Thousands(more) + " more."})
	}
	return all
}

func markOf(kind outcome.ItemKind) signClass {
	switch kind {
	case outcome.Lost, outcome.WrongData, outcome.NotLinearizable, outcome.Stall, outcome.Failed, outcome.Twice, outcome.FailedReads,
		outcome.Panic, outcome.ApplyError, outcome.StoreError:
		return markBad
	case outcome.Undecided:
		return markOpen
	}
	return markWarning
}

// logged returns the findings of a run that is derived from server logs.
func (b *pageBuilder) logged() (all []findingLine) {
	found := b.v.Findings()
	for _, m := range atMost(2*examplesMax, found) {
		h, mark := narrate.HeadlineOf(b.v, m), markNone
		if m.Now().State() == catalog.FindingProblem {
			mark = markBad
		}
		all = append(all, findingLine{
			Mark: mark, Title: clean(h.Text), Texts: []string{clean(h.More)}, Links: []labeledRef{{b.ref(m), "its log lines"}},
		})
	}
	return all
}

// examples links to the first machines of a list.
func (b *pageBuilder) examples(machines []*replay.Machine, text func(*replay.Machine) string) (links []labeledRef) {
	for _, m := range atMost(examplesMax, machines) {
		links = append(links, labeledRef{b.ref(m), text(m)})
	}
	return links
}
