package html

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
)

// urgency says if and where the headline restates a finding.
type urgency uint8

const (
	never      urgency = iota
	ifCalm             // only if no row of the table stands out
	beforeRows         // the answers to writes do not show it
)

// headline restates the worst findings and the worst rows of the table. It returns at least one text, and the most important first.
func (b *builder) headline(n *run, findings []finding) []string {
	if text := b.soleHeadline(n, findings); text != "" {
		return []string{clean(text)}
	}

	var all []string
	if n.IsWrong() {
		all = append(all, narrate.Sentence(b.v, stuckSubject(n.Stuck)+" stuck at the end"))
	}

	least := beforeRows
	if !n.table.HasTrouble() && !n.IsWrong() {
		least = ifCalm
	}
	if worst := slices.IndexFunc(findings, func(f finding) bool { return f.urgency >= least }); worst >= 0 {
		all = append(all, findings[worst].Title)
	}

	all = append(all, n.table.Headline()...)
	if len(all) == 0 {
		all = append(all, b.withoutClients(n))
	}
	return cleanAll(all)
}

// soleHeadline returns what makes the rows of the table unimportant or misleading, or "" if nothing does.
func (b *builder) soleHeadline(n *run, findings []finding) string {
	switch unrecorded := health.Unrecorded(b.v, n.Writes.OK).Line; {
	case b.v.Events() == 0:
		return "This recording has no events."
	case len(n.broken) > 0 && n.broken[0].App:
		return narrate.Violation(narrate.SpelledOut(n.broken[0].Violation))
	case len(n.broken) > 0:
		return findings[0].Title + " That breaks raft's invariants."
	case len(n.Diverged) > 0:
		return narrate.Sentence(b.v, n.Diverged[0])
	case !n.history.OK():
		return "The answers that the clients got are not linearizable."
	case b.t.Derived():
		return narrate.HeadlineOf(b.v, n.pick).Text
	case unrecorded != "" && !n.IsWrong() && !n.table.HasTrouble():
		return narrate.Sentence(b.v, unrecorded)
	}
	return ""
}

// withoutClients is the headline of a run whose table has no row.
func (b *builder) withoutClients(n *run) string {
	switch {
	case !b.t.HasRoles():
		return "This trace has " + human.Count(len(b.v.Machines()), "operation") + "."
	case n.Census.Writes > 0:
		return "The recording does not show how its writes ended."
	}
	return "This run has " + human.Count(len(b.v.Roster()), "node") + ", and no write is recorded."
}

// stuckSubject names the worst thing that is stuck, with its verb.
func stuckSubject(all []stuck.Item) string {
	if len(all) == 0 { // writes are overdue, or will never be answered
		return "writes were"
	}
	switch x := all[0]; x.Kind {
	case stuck.Elections, stuck.Writes, stuck.Requests:
		return string(x.Kind) + " were"
	case stuck.Install, stuck.Follower, stuck.Lag:
		return "replication to " + x.Node + " was"
	default:
		return x.Node + "'s " + strings.ReplaceAll(string(x.Kind), "-", " ") + " was"
	}
}
