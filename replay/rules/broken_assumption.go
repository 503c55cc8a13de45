package rules

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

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
