package html

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/latency"
	"raftscope/replay/narrate"
	"raftscope/sm/catalog"
)

// finding is something that the reader should know about a run.
type finding struct {
	Mark  mark
	Title string
	Texts []string
	Links []link
}

// examplesMax is how many machines, nodes or commands a finding names.
const examplesMax = 4

// headline says in one sentence what is most important about a run.
func (b *builder) headline(n *census) string {
	switch {
	case b.v.Events() == 0:
		return "This recording has no events."
	case b.v.CountBroken("") > 0:
		return "This run breaks raft's safety rules."
	case b.t.Derived():
		return clean(narrate.HeadlineOf(b.v, n.pick).Text)
	}
	clauses := slices.DeleteFunc([]string{n.crashClause(), n.leaderClause(), n.writesClause()}, func(s string) bool { return s == "" })
	switch {
	case len(clauses) > 0:
		text := strings.Join(clauses, ", ")
		if last := len(clauses) - 1; last > 0 {
			text = strings.Join(clauses[:last], ", ") + ", and " + clauses[last]
		}
		return clean(narrate.Sentence(b.v, text))
	case !b.t.HasRoles():
		return "This trace has " + count(len(b.v.Machines()), "operation") + ", and no writes."
	}
	return clean(narrate.HeadlineOf(b.v, nil).Text)
}

// were returns "1 write was" or "2 writes were".
func were(n int, noun string) string {
	if n == 1 {
		return count(n, noun) + " was"
	}
	return count(n, noun) + " were"
}

// writesClause says the worst that happened to the writes.
func (n *census) writesClause() string {
	switch ok := n.summary.OK; {
	case len(n.lost) > 0 && n.lostButOK == 0: // "lost" alone would suggest that raft broke a promise
		return were(len(n.lost), "unacknowledged write") + " lost"
	case len(n.lost) > 0:
		return were(len(n.lost), "write") + " lost"
	case len(n.failed) > 0:
		return count(len(n.failed), "write") + " got an error"
	case ok > 1 && ok == n.writes:
		return "all " + count(ok, "write") + " succeeded"
	case ok > 0:
		return count(ok, "write") + " succeeded"
	case len(n.open) > 0:
		return count(len(n.open), "write") + " got no answer"
	}
	return ""
}

// changes returns the leaders in order, without those that only followed themselves.
func (n *census) changes() []string { return slices.Compact(slices.Clone(n.leaders)) }

func (n *census) leaderClause() string {
	if changes := len(n.changes()) - 1; changes > 0 {
		return "the leader changed " + often(changes)
	}
	return ""
}

func (n *census) crashClause() string {
	switch len(n.crashed) {
	case 0:
		return ""
	case 1:
		return short(n.crashed[0].Node()) + " crashed"
	}
	return "nodes crashed " + often(len(n.crashed))
}

// findings lists what matters, the worst first.
func (b *builder) findings(n *census) []finding {
	all := slices.Concat(b.violations(), b.logged(), b.writeFindings(n), b.nodeFindings(n), b.timeFindings(n))
	if b.t.HasRoles() && b.v.Events() > 0 && b.v.CountBroken("") == 0 {
		all = append(all, finding{Mark: markGood, Title: "raftscope found no violation of raft's safety rules."})
	}
	return all
}

// examples links to the first machines of a list.
func (b *builder) examples(machines []*replay.Machine, text func(*replay.Machine) string) (links []link) {
	for _, m := range machines[:min(len(machines), examplesMax)] {
		links = append(links, link{b.ref(m), text(m)})
	}
	return links
}

// involved returns the machines of the first violations, except nodes, whose trees say nothing about it.
func (b *builder) involved() (all [][]*replay.Machine) {
	broken := b.v.BrokenRules()
	for _, violation := range broken[:min(len(broken), examplesMax)] {
		var machines []*replay.Machine
		for _, id := range violation.Machines {
			if m := b.v.Machine(id); m.Known() && m.Kind().Model() != catalog.Node && len(machines) < examplesMax {
				machines = append(machines, m.Machine)
			}
		}
		all = append(all, machines)
	}
	return all
}

func (b *builder) violations() (all []finding) {
	broken := b.v.BrokenRules()
	for i, machines := range b.involved() {
		all = append(all, finding{
			Mark: markBad, Title: "The rule " + short(broken[i].Rule) + " is broken at " + b.moment(broken[i].At) + ".",
			Texts: []string{clean(narrate.Sentence(b.v, broken[i].Sentence))},
			Links: b.examples(machines, func(m *replay.Machine) string { return b.label(m) + " on " + short(m.Node()) }),
		})
	}
	if more := len(broken) - len(all); more > 0 {
		all = append(all, finding{Mark: markBad, Title: "The story has " + count(more, "more violation") + "."})
	}
	return all
}

// logged returns the findings of a run that is derived from server logs.
func (b *builder) logged() (all []finding) {
	found := b.v.Findings()
	for _, m := range found[:min(len(found), 2*examplesMax)] {
		h := narrate.HeadlineOf(b.v, m)
		all = append(all, finding{markNone, clean(h.Text), []string{clean(h.More)}, []link{{b.ref(m), "its log lines"}}})
	}
	return all
}

func (b *builder) writeFindings(n *census) (all []finding) {
	if len(n.lost) > 0 {
		told := "No client was told ok for a lost write."
		if n.lostButOK > 0 {
			told = "The client was told ok for " + count(n.lostButOK, "lost write") + "."
		}
		all = append(all, finding{markBad, were(len(n.lost), "write") + " stored, and then lost.", []string{told}, b.examples(n.lost, b.label)})
	}
	if len(n.failed) > 0 {
		noun := "write"
		if len(n.lost) > 0 {
			noun = "other write"
		}
		f := finding{Mark: markBad, Title: count(len(n.failed), noun) + " got an error.", Links: b.examples(n.failed, b.label)}
		if m := b.v.Of(n.failed[0]); cmp.Or(m.Text(catalog.AttrTold), m.Reason()) != "" {
			f.Texts = append(f.Texts, "The first error was “"+clean(cmp.Or(m.Text(catalog.AttrTold), m.Reason()))+"”.")
		}
		if n.failedButApplied > 0 {
			f.Texts = append(f.Texts, were(n.failedButApplied, "write")+" applied despite the error.")
		}
		all = append(all, f)
	}
	if len(n.open) > 0 {
		all = append(all, finding{Mark: markOpen, Title: count(len(n.open), "write") + " had no answer when the recording ended.", Links: b.examples(n.open, b.label)})
	}
	return all
}

func (b *builder) nodeFindings(n *census) (all []finding) {
	nodeAt := func(m *replay.Machine) string { return short(m.Node()) + " at " + b.moment(m.Born()) }
	if len(n.crashed) > 0 {
		text := some(n.crashed, ", ", func(m *replay.Machine) string { return short(m.Node()) + " at " + b.moment(b.v.Of(m).Since()) })
		all = append(all, finding{Mark: markBad, Title: narrate.Sentence(b.v, n.crashClause()), Texts: []string{text + "."}})
	}
	if changes := n.changes(); len(changes) > 1 {
		f := finding{Mark: markLeader, Title: narrate.Sentence(b.v, n.leaderClause()), Texts: []string{"First " + some(changes, ", then ", short) + "."}}
		f.Links = b.examples(b.won(), func(m *replay.Machine) string { return "election of " + nodeAt(m) })
		all = append(all, f)
	}
	if len(n.truncations) > 0 {
		all = append(all, finding{Mark: markRemoved, Title: "A node removed entries from its log " + often(len(n.truncations)) + ".", Links: b.examples(n.truncations, nodeAt)})
	}
	if faults := b.v.Faults(); len(faults) > 0 {
		text := some(faults, ", ", func(i uint32) string {
			return "“" + short(b.t.Event(int(i)).Text) + "” at " + b.moment(b.t.Event(int(i)).At)
		})
		all = append(all, finding{Mark: markFault, Title: were(len(faults), "fault") + " injected on purpose.", Texts: []string{text + "."}})
	}
	return all
}

// won returns the elections that made a leader.
func (b *builder) won() (all []*replay.Machine) {
	for _, m := range b.v.ByKind(catalog.Election) {
		if b.v.Of(m).StateName() == catalog.Won {
			all = append(all, m)
		}
	}
	return all
}

func (b *builder) timeFindings(n *census) []finding {
	if len(n.slowest) == 0 {
		return nil
	}
	f := finding{Mark: markNone, Title: clean(n.summary.Headline())}
	if slow := sentences(n.summary.SlowHeadline(), n.summary.SlowReason(short)); slow != "" {
		f.Texts = []string{slow}
	}
	if w := n.slowest[0]; n.summary.OK > 1 {
		f.Links = []link{{b.ref(w.Exec), "the slowest: " + b.label(w.Exec) + ", " + latency.Duration(w.Took)}}
	}
	return []finding{f}
}

// some names the first things of a list, and counts the others.
func some[T any](things []T, separator string, name func(T) string) string {
	var names []string
	for _, thing := range things[:min(len(things), examplesMax)] {
		names = append(names, name(thing))
	}
	text := strings.Join(names, separator)
	if more := len(things) - len(names); more > 0 {
		text += ", and " + number(more) + " more"
	}
	return text
}
