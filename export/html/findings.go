package html

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/latency"
	"raftscope/replay/narrate"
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
}

// examplesMax is how many machines, nodes or commands a finding names.
const examplesMax = 4

// findings lists what matters, the worst first.
func (b *builder) findings(n *census) []finding {
	all := slices.Concat(b.violations(n), b.anomalies(n), b.logged(), b.writeFindings(n), b.nodeFindings(n), b.timeFindings(n))
	if !b.hasCluster() {
		return all
	}
	if !b.t.Joined() { // there, all servers end as "not recorded"
		end := narrate.HeadlineOf(b.v, nil)
		all = append(all, finding{Mark: markNone, Title: "At the end:", Texts: []string{sentences(end.Text, narrate.Explain(b.v, nil))}})
	}
	if len(n.broken) == 0 {
		safe := finding{Mark: markGood, Title: "raftscope found no violation of raft's safety rules."}
		if b.v.Missing() > 0 || b.t.Joined() {
			safe.Texts = []string{"It can only check what is recorded."}
		}
		all = append(all, safe)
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

// logged returns the findings of a run that is derived from server logs.
func (b *builder) logged() (all []finding) {
	found := b.v.Findings()
	for _, m := range found[:min(len(found), 2*examplesMax)] {
		h := narrate.HeadlineOf(b.v, m)
		all = append(all, finding{Mark: markNone, Title: clean(h.Text), Texts: []string{clean(h.More)}, Links: []link{{b.ref(m), "its log lines"}}})
	}
	return all
}

func (b *builder) writeFindings(n *census) (all []finding) {
	if len(n.lost) > 0 {
		told := "No client was told ok for a lost write."
		if n.lostButOK > 0 {
			told = "The client was told ok for " + count(n.lostButOK, "lost write") + "."
		}
		all = append(all, finding{Mark: markBad, Title: were(len(n.lost), "write") + " stored, and then lost.", Texts: []string{told}, Links: b.examples(n.lost, b.label)})
	}
	if len(n.failed) > 0 {
		noun := "write"
		if len(n.lost) > 0 {
			noun = "other write"
		}
		f := finding{Mark: markBad, Title: count(len(n.failed), noun) + " got an error.", Links: b.examples(n.failed, b.label)}
		if m := b.v.Of(n.failed[0]); cmp.Or(m.Text(catalog.AttrTold), m.Reason()) != "" {
			f.Texts = append(f.Texts, "The oldest of them got “"+clean(cmp.Or(m.Text(catalog.AttrTold), m.Reason()))+"”.")
		}
		if n.failedButApplied > 0 {
			f.Texts = append(f.Texts, were(n.failedButApplied, "write")+" applied despite the error.")
		}
		all = append(all, f)
	}
	if len(n.open) > 0 {
		all = append(all, finding{Mark: markOpen, Title: "The recording has no answer to " + count(len(n.open), "write") + ".", Links: b.examples(n.open, b.label)})
	}
	return all
}

func (b *builder) nodeFindings(n *census) (all []finding) {
	nodeAt := func(m *replay.Machine) string { return short(m.Node()) + " at " + b.moment(m.Born()) }
	if len(n.crashed) > 0 {
		text := some(n.crashed, ", ", func(m *replay.Machine) string { return short(m.Node()) + " at " + b.moment(b.v.Of(m).Since()) })
		f := finding{Mark: markBad, Title: narrate.Sentence(b.v, n.crashClause()), Texts: []string{text + "."}}
		if len(n.crashed) == 1 {
			f = finding{Mark: markBad, Title: n.crashClause() + " at " + b.moment(b.v.Of(n.crashed[0]).Since()) + "."}
		}
		all = append(all, f)
	}
	if changes := n.changes(); len(changes) > 1 {
		f := finding{Mark: markLeader, Title: narrate.Sentence(b.v, n.leaderClause()), Texts: []string{"First " + some(changes, ", then ", short) + "."}}
		f.Links = b.examples(b.inState(catalog.Election, catalog.Won), func(m *replay.Machine) string { return "election of " + nodeAt(m) })
		all = append(all, f)
	}
	if len(n.truncations) > 0 {
		title := "Nodes removed entries from their logs " + often(len(n.truncations)) + "."
		if len(n.truncations) == 1 {
			title = clean(narrate.HeadlineOf(b.v, n.truncations[0]).Text)
		}
		links := b.examples(n.truncations, func(m *replay.Machine) string { return "removal on " + nodeAt(m) })
		all = append(all, finding{Mark: markRemoved, Title: title, Links: links})
	}
	if restores := b.inState(catalog.UserRestore, catalog.Done); len(restores) > 0 {
		all = append(all, finding{
			Mark: markRemoved, Title: "An administrator restored a backup " + often(len(restores)) + ".", Texts: []string{"That discards all writes that are not in the backup."},
			Links: b.examples(restores, func(m *replay.Machine) string { return "restore on " + nodeAt(m) }),
		})
	}
	if faults := b.v.Faults(); len(faults) > 0 {
		text := some(faults, ", ", func(i uint32) string {
			return "“" + short(b.t.Event(int(i)).Text) + "” at " + b.moment(b.t.Event(int(i)).At)
		})
		all = append(all, finding{Mark: markFault, Title: were(len(faults), "fault") + " injected.", Texts: []string{text + "."}})
	}
	return all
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
