package html

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/history"
	"raftscope/replay/narrate"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// brokenRule is the first violation of a rule.
type brokenRule struct {
	rules.Violation
	involved []*replay.Machine // without nodes, whose trees say nothing about it
}

// brokenRules returns the rules that a run breaks, in order.
func (b *builder) brokenRules() (all []brokenRule) {
	for _, violation := range b.v.BrokenRules() {
		if slices.ContainsFunc(all, func(r brokenRule) bool { return r.Rule == violation.Rule }) {
			continue
		}
		r := brokenRule{Violation: violation}
		for _, id := range violation.Machines {
			if m := b.v.Machine(id); m.Known() && m.Kind().Model() != catalog.Node && len(r.involved) < examplesMax {
				r.involved = append(r.involved, m.Machine)
			}
		}
		all = append(all, r)
	}
	return all
}

// violations returns a finding for each broken rule.
func (b *builder) violations(n *census) (all []finding) {
	for _, r := range n.broken {
		when := "at "
		if times := b.v.CountBroken(r.Rule); times > 1 {
			when = often(times) + ", first at "
		}
		f := finding{
			Mark: markBad, Title: "The rule " + short(r.Rule) + " is broken " + when + b.moment(r.At) + ".",
			Texts: []string{clean(narrate.Sentence(b.v, r.Sentence))},
			Links: b.examples(r.involved, func(m *replay.Machine) string { return b.label(m) + " on " + short(m.Node()) }),
		}
		for _, rule := range rules.All() {
			if rule.Name == r.Rule {
				f.Note = rule.Doc
			}
		}
		all = append(all, f)
	}
	return all
}

// anomalies returns a finding for each of the first keys whose answers are not linearizable.
func (b *builder) anomalies(n *census) (all []finding) {
	for _, k := range n.history.Keys {
		if k.Result == history.NotLinearizable && len(all) < examplesMax {
			all = append(all, finding{Mark: markBad, Title: "The answers for the key " + short(k.Key) + " are not linearizable.", Texts: []string{clean(k.Reason) + "."}})
		}
	}
	return all
}
