package html

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/outcome"
	"raftscope/replay"
	"raftscope/replay/rules"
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

	Linked linkedText // the Texts, as the page has them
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
			f.Links = []labeledRef{b.linkOn(m)}
		}
		for _, w := range atMost(examplesMax, x.Writes) {
			if m := b.t.Machine(sm.ID(w.Operation.ID)); m != nil && w.Operation != x.Operation {
				f.Links = append(f.Links, b.linkOn(m))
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

// brokenRule is the first violation of a rule.
type brokenRule struct {
	rules.Violation
	involved []*replay.Machine // without nodes, whose trees say nothing about it
}

// brokenRules returns the rules that a run breaks, in order.
func (b *pageBuilder) brokenRules(violations []rules.Violation) (all []brokenRule) {
	for _, violation := range firstOfEachRule(violations) {
		r := brokenRule{Violation: violation}
		for _, id := range violation.Machines {
			if m := b.v.Machine(id); m.Known() && !facts.IsKind(m, catalog.Node) && len(r.involved) < examplesMax {
				r.involved = append(r.involved, m.Machine)
			}
		}
		all = append(all, r)
	}
	return all
}

func firstOfEachRule(violations []rules.Violation) (firsts []rules.Violation) {
	for _, violation := range violations {
		if !slices.ContainsFunc(firsts, func(first rules.Violation) bool { return first.Rule == violation.Rule }) {
			firsts = append(firsts, violation)
		}
	}
	return firsts
}

// violationWording says in plain words what a violation of a rule means.
type violationWording struct{ rule, clause string }

// breaches has the worst first.
var breaches = [...]violationWording{
	{rules.AcknowledgedWrite, "an acknowledged write went missing"},
	{rules.ElectionSafety, "two nodes were elected leader of the same term"},
	{rules.StateMachineSafety, "nodes disagreed about committed data"},
	{rules.LeaderCompleteness, "a leader lacked a committed entry"},
	{rules.LeaderAppendOnly, "a leader replaced entries in its own log"},
	{rules.LogMatching, "two logs with the same entry did not match"},
	{rules.DurableLog, "entries were missing from a node's log"},
	{rules.OneVote, "a node voted twice in the same term"},
	{rules.OneConfiguration, "nodes disagreed about the members of the cluster"},
	{rules.StoredConfiguration, "a node used a list of members that is not in its log"},
	{rules.CachedLastEntry, "a node was wrong about where its log ends"},
	{rules.LeaderExists, "a healthy cluster elected no leader"},
	{rules.WriteCommits, "a leader could not write, and nobody took over"},
	{rules.FollowerCatchesUp, "a healthy node never caught up"},
	{rules.Catalogue, "a step took a course that must never happen"},
}

func rankOf(r brokenRule) int {
	return slices.IndexFunc(breaches[:], func(x violationWording) bool { return x.rule == r.Rule })
}

// headlineOf is narrate.HeadlineOf with violations spelled out.
func (b *pageBuilder) headlineOf(m *replay.Machine) narrate.Headline {
	h, _ := b.explained(m, nil)
	return h
}

// explained is headlineOf with the explanation. path may be nil.
func (b *pageBuilder) explained(m *replay.Machine, path []latency.PathStretch) (h narrate.Headline, why string) {
	return narrate.DescribeSpelledOut(b.v, m, path)
}

// violations returns a finding for each broken rule, the worst first.
func (b *pageBuilder) violations(n *runScan) (all []findingLine) {
	for _, r := range slices.SortedStableFunc(slices.Values(n.broken), func(x, y brokenRule) int { return cmp.Compare(rankOf(x), rankOf(y)) }) {
		f := findingLine{Mark: markBad}
		for _, m := range r.involved {
			f.Links = append(f.Links, b.linkOn(m))
		}
		clause := "something went wrong"
		if i := rankOf(r); i >= 0 {
			clause = breaches[i].clause
		} else if r.App {
			clause = "the application broke the invariant " + cleanLabel(r.Rule)
		}
		text, reason := narrate.SpelledOut(r.Violation).Sentence, r.Violation.Reason
		if reason.Cause == catalog.ForbiddenMove && len(r.involved) > 0 {
			text = f.Links[len(f.Links)-1].Text + " " + reason.SpelledOut
			if reason.Move == (catalog.Move{From: catalog.Applied, To: catalog.Truncated}) {
				clause = "a node removed an entry that it had already applied"
			}
		}
		f.Title = clean(narrate.Sentence(b.v, clause))
		f.Texts = []string{"At " + b.moment(r.At) + ", " + clean(strings.TrimSuffix(text, ".")) + "."}
		if times := b.v.CountBroken(r.Rule); times > 1 {
			f.Texts = append(f.Texts, "The invariant was broken "+human.Times(times)+".")
		}
		if rule, ok := rules.Named(r.Rule); ok {
			f.Note = "The invariant “" + rule.Name + "”: " + rule.Doc
		}
		if reason.Cause == catalog.ForbiddenMove {
			f.Note = "The invariant “catalogue”: raftscope knows in which order the states of each step can come. The glossary explains them."
		}
		all = append(all, f)
	}
	return all
}
