package rules

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Outage is what a verdict says about a PowerCut, or about the wipe of a voter. It needs no timeline, so the invariants can name it.
type Outage struct {
	Node string  `json:"node"`
	At   sm.Time `json:"at"`
	Seq  uint64  `json:"seq"` // of its note

	IsWipe bool `json:"is_wipe,omitempty"`

	// What the node has forgotten. Each can be zero.
	Entries  catalog.Range `json:"entries,omitzero"`
	Removal  catalog.Range `json:"removal,omitzero"`
	Term     uint64        `json:"term,omitempty"`
	FromTerm uint64        `json:"from_term,omitempty"` // the first forgotten one; Term is the last
	VoteTerm uint64        `json:"vote_term,omitempty"`
}

// Outage sums up a cut, given its note.
func (p PowerCut) Outage(note *sm.Event) Outage {
	o := Outage{Node: p.Node, At: note.At, Seq: note.Seq}
	if lost, ok := p.Entries(); ok {
		o.Entries = lost
	}
	if back, ok := p.Revived(); ok {
		o.Removal = back
	}
	if p.ForgetsTerm() {
		o.FromTerm = p.Cache.Durable.Term + 1
		o.Term = p.Had.Term
	}
	if p.ForgetsVote() {
		o.VoteTerm = p.Had.VoteTerm
	}
	return o
}

// Forgotten lists what the node has forgotten: "entries 3–5 and its vote in term 2". It is empty if its snapshot makes up for all.
func (o Outage) Forgotten() string { return o.forgottenBy(1) }

// forgottenBy is Forgotten for a number of nodes that have all forgotten the same.
func (o Outage) forgottenBy(nodes int) string {
	var all []string
	if o.Entries.Last > 0 {
		all = append(all, entriesIn(o.Entries))
	}
	if o.Removal.Last > 0 {
		all = append(all, "the removal of "+human.Pick(nodes, "its", "their")+" old "+entriesIn(o.Removal))
	}
	if o.FromTerm < o.Term {
		all = append(all, fmt.Sprintf("terms %d–%d", o.FromTerm, o.Term))
	} else if o.Term > o.VoteTerm {
		all = append(all, fmt.Sprintf("term %d", o.Term))
	}
	if o.VoteTerm > 0 {
		all = append(all, fmt.Sprintf("%s in term %d", human.Pick(nodes, "its vote", "their votes"), o.VoteTerm))
	}
	return human.JoinAnd(all)
}

func entriesIn(r catalog.Range) string {
	if r.First == r.Last {
		return fmt.Sprintf("entry %d", r.First)
	}
	return fmt.Sprintf("entries %d–%d", r.First, r.Last)
}

// Outages are some power cuts and wipes, in order.
type Outages []Outage

// instantsMax is how many times of power cuts a sentence names.
const instantsMax = 3

// String returns a clause: "n2 lost power at 1.418 s, and had not synced entry 3".
func (all Outages) String() string {
	cuts, wipes := all.Breaking(DisksSync), all.Breaking(VotersKeepDisks)
	switch {
	case len(wipes) == 0:
		return cuts.cutsClause()
	case len(cuts) == 0:
		return wipes.wipesClause()
	}
	return cuts.cutsClause() + ". Also, " + wipes.wipesClause()
}

// cutsClause is String for power cuts.
func (all Outages) cutsClause() string {
	var parts []string
	rest := all
	for len(rest) > 0 && len(parts) < instantsMax {
		var nodes []string
		at := rest[0].At
		for ; len(rest) > 0 && rest[0].At == at; rest = rest[1:] {
			nodes = append(nodes, rest[0].Node)
		}

		subject := human.JoinAnd(nodes)
		if len(parts) == 0 {
			subject += " lost power"
		}
		parts = append(parts, subject+" at "+human.Rounded(at, 3))
	}

	text := human.JoinAnd(parts)
	if len(rest) > 0 {
		return text + ", before " + human.Count(len(rest), "more power cut")
	}
	if forgotten := all.Forgotten(); forgotten != "" {
		return text + ", and had not synced " + forgotten
	}
	return text + ", with unsynced writes"
}

// Forgotten returns what the nodes have forgotten, or "" if that differs.
func (all Outages) Forgotten() string {
	differs := func(o Outage) bool { return o.Forgotten() != all[0].Forgotten() }
	if len(all) == 0 || slices.ContainsFunc(all, differs) {
		return ""
	}

	nodes := map[string]bool{}
	for _, o := range all {
		nodes[o.Node] = true
	}
	return all[0].forgottenBy(len(nodes))
}

// Assumption is something that raft needs from a node's disk, and cannot check.
type Assumption uint8

// The assumptions.
const (
	DisksSync       Assumption = iota // a write that a disk has confirmed survives a power cut
	VotersKeepDisks                   // a voter returns with the files that it had
)

var remedies = [...]string{
	DisksSync:       "sync before acknowledging",
	VotersKeepDisks: "remove a wiped server and add it again",
}

// Remedy says how an operator keeps the assumption, as an imperative.
func (a Assumption) Remedy() string { return remedies[a] }

// Assumption returns the one that an outage breaks.
func (o Outage) Assumption() Assumption {
	if o.IsWipe {
		return VotersKeepDisks
	}
	return DisksSync
}

// Assumptions returns those that some outages break, each once.
func (all Outages) Assumptions() (broken []Assumption) {
	for _, o := range all {
		broken = append(broken, o.Assumption())
	}
	slices.Sort(broken)
	return slices.Compact(broken)
}

// Breaking returns the outages that break an assumption.
func (all Outages) Breaking(a Assumption) Outages {
	return slices.DeleteFunc(slices.Clone(all), func(o Outage) bool { return o.Assumption() != a })
}

// Advice says what prevents the harm of some outages, without the period. There must be some.
func (all Outages) Advice() string {
	var steps []string
	for _, a := range all.Assumptions() {
		steps = append(steps, a.Remedy())
	}
	return "To be safe, " + strings.Join(steps, ". Also ")
}

// wipesClause is String for wipes.
func (all Outages) wipesClause() string {
	var nodes []string
	for _, o := range all {
		addNew(&nodes, o.Node)
	}

	first, last := all[0].At, all[len(all)-1].At
	when := "at " + human.Rounded(first, 3)
	if last != first {
		when = "between " + human.Rounded(first, 3) + " and " + human.Rounded(last, 3)
	}
	return human.JoinAnd(nodes) + human.Pick(len(nodes), " was wiped ", " were wiped ") + when +
		human.Pick(len(nodes), ", while it was a voter", ", while they were voters")
}
