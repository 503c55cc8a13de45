package html

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// finding is something that the reader should know about a run.
type finding struct {
	Mark  mark
	Title string
	Texts []string
	Note  string // background, for somebody who is learning raft
	Links []link

	clause  string          // for the headline; may be empty
	isCause bool            // in the headline, it comes before what the clients noticed
	pick    *replay.Machine // shows it best; may be nil
	pickWhy string
}

// examplesMax is how many machines, nodes or commands a finding names.
const examplesMax = 4

// findings lists what matters, the worst first. It also lets the worst one choose what the reader should look at first.
func (b *builder) findings(n *census) []finding {
	costly, harmless := b.leaders(n), finding{} // a change of the leader matters less if no client got an error
	if len(n.lost)+len(n.failed) == 0 {
		costly, harmless = harmless, costly
	}
	refused, granted := b.requests()
	all := slices.Concat(
		b.violations(n), b.anomalies(n), b.logged(),
		[]finding{b.unrecorded(n), b.appliedTwice(), b.staleReads(n), b.stuck(n), b.installs(n, true), b.lost(n), b.failed(n), b.unanswered(n)},
		[]finding{b.crashes(n), b.twoLeaders(n)}, refused, []finding{costly, b.slow(n), b.lag(), b.failedSnapshots(), harmless},
		granted, []finding{b.installs(n, false), b.removals(n), b.faults(), b.speed(n)},
	)
	all = slices.DeleteFunc(all, func(f finding) bool { return f.Title == "" && f.clause == "" })
	for i, f := range slices.Backward(all) {
		if f.Title == "" {
			all[i].Title = clean(narrate.Sentence(b.v, f.clause))
		}
		if f.pick != nil {
			n.pick, n.pickWhy = f.pick, f.pickWhy
		}
	}
	if !b.hasCluster() {
		return all
	}
	for _, x := range stuck.At(stuck.End(b.v)) {
		all = append(all, finding{Mark: markWarning, Title: "Stuck at the end:", Texts: []string{human.Sentence(x.Line)}})
	}
	all = append(all, finding{Mark: markNone, Title: "At the end:", Texts: []string{b.end(n)}})
	if len(n.broken) == 0 {
		safe := finding{Mark: markGood, Title: "raftscope found no violation of raft's safety rules."}
		if slices.ContainsFunc(all, func(f finding) bool { return f.Mark == markBad || f.Mark == markWarning }) {
			safe.Mark = markNone // a check mark would say that all is well
		}
		if b.v.Missing() > 0 || b.t.Joined() {
			safe.Texts = []string{"It can only check what is recorded."}
		}
		if b.t.Traced() {
			safe.Mark, safe.Texts = markNone, []string{"A trace can decide only a few of them. raftscope check says which."}
		}
		all = append(all, safe)
	}
	return all
}

// logged returns the findings of a run that is derived from server logs.
func (b *builder) logged() (all []finding) {
	found := b.v.Findings()
	for _, m := range found[:min(len(found), 2*examplesMax)] {
		h, mark := narrate.HeadlineOf(b.v, m), markNone
		if m.Now().State() == catalog.FindingProblem {
			mark = markBad
		}
		all = append(all, finding{
			Mark: mark, Title: clean(h.Text), Texts: []string{clean(h.More)}, Links: []link{{b.ref(m), "its log lines"}},
			pick: m, pickWhy: "the most important finding",
		})
	}
	return all
}

func (b *builder) faults() finding {
	faults := b.v.Faults()
	if len(faults) == 0 {
		return finding{}
	}
	text := some(faults, ", ", func(i uint32) string {
		return "“" + short(b.t.Event(int(i)).Text) + "” at " + b.moment(b.t.Event(int(i)).At)
	})
	return finding{Mark: markFault, Title: were(len(faults), "fault") + " injected.", Texts: []string{text + "."}}
}

// examples links to the first machines of a list.
func (b *builder) examples(machines []*replay.Machine, text func(*replay.Machine) string) (links []link) {
	for _, m := range machines[:min(len(machines), examplesMax)] {
		links = append(links, link{b.ref(m), text(m)})
	}
	return links
}

// placed returns a function that names a machine by a noun, its node and its start: "removal on n1 at 5.301 s".
func (b *builder) placed(noun string) func(*replay.Machine) string {
	return func(m *replay.Machine) string { return noun + " " + short(m.Node()) + " at " + b.moment(m.Born()) }
}

// about returns what the cockpit says about a machine.
func (b *builder) about(m *replay.Machine) string {
	h, why := b.explained(m, nil)
	return sentences(h.Text, h.More, why)
}

// inState returns the machines of a kind that are in a state at the end.
func (b *builder) inState(kind *sm.Kind, state string) (all []*replay.Machine) {
	for _, m := range b.v.ByKind(kind) {
		if b.v.Of(m).StateName() == state {
			all = append(all, m)
		}
	}
	return all
}

// some names the first things of a list, and counts the others.
func some[T any](things []T, separator string, name func(T) string) string {
	var names []string
	for _, thing := range things[:min(len(things), examplesMax)] {
		names = append(names, name(thing))
	}
	text := strings.Join(names, separator)
	if more := len(things) - len(names); more > 0 {
		text += ", and " + human.Thousands(more) + " more"
	}
	return text
}
