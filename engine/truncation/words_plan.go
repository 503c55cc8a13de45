package truncation

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

const (
	namedMax = 9  // how many requests a sentence names
	labelMax = 24 // characters of a request's label

	endsHolds = "ends your holds of disk writes"
)

// Explain says in sentences what a plan for the moment v does, and what it loses besides a request, which may be the zero view.
func (p Plan) Explain(v replay.View, own replay.MachineView) string {
	steps := p.steps(v)
	lost := p.Casualties(v, own)
	text := human.Capital(list(steps)) + "."

	if losers := p.takeover.Losers; len(losers) > 0 {
		entries := "the new entries"
		if p.forgetting.way != "" && own.Known() {
			entries = "it"
		}
		if p.Goal.entry(v).Known() && lost.Entries.First > 0 {
			entries = lost.Entries.Entries()
		}
		verb := human.Pick(len(losers), "removes", "remove")
		if snapshotMayReplace(v, cmp.Or(lost.Entries.First, p.Goal.Index)) {
			verb = human.Pick(len(losers), "loses", "lose")
		}
		text += fmt.Sprintf(" %s then %s %s.", human.JoinAnd(losers), verb, entries)
	}

	if warning := Warning(v); warning != "" { // before the lists, which a small screen may cut
		text += " " + warning
	}
	if v.RunningClients() > 0 {
		text += " What the background clients write meanwhile is lost too."
	}
	if len(lost.Certain) > 0 {
		text += " Lost too: " + names(labelsOf(lost.Certain)) + "."
	}
	if len(lost.Possible) > 0 {
		text += " Perhaps lost too: " + names(labelsOf(lost.Possible)) + "."
	}
	return text
}

// Warning names the obstructions at a moment, or returns "". It must stay out of a plan's note, because that is an event.
func Warning(v replay.View) string {
	var names []string
	for _, r := range obstructions(v) {
		names = append(names, r.What)
	}
	if leader := v.Leader(); leader != "" && facts.IsOpen(v.Newest(catalog.Transfer, leader)) { // it refuses writes, and may step down
		names = append(names, leader+" is transferring its leadership")
	}
	if v.Configuration().Pending() && changeHasSpread(v) { // the others may then disagree on who votes
		names = append(names, "the members are changing")
	}

	if len(names) == 0 {
		return ""
	}
	return "Other faults may prevent this: " + strings.Join(names, ", ") + "."
}

// steps words the commands, and what follows them.
func (p Plan) steps(v replay.View) (steps []string) {
	if p.forgetting.way != "" {
		return p.forgettingSteps()
	}
	if p.MustLead() {
		if p.endsHolds {
			steps = append(steps, endsHolds)
		}
		return append(steps, "makes "+p.promotes+" the leader", "cuts it off", "writes to it", "lets another node win", "heals")
	}

	isCut := false
	for _, c := range p.Commands {
		switch c := grammar.Plain(c).(type) {
		case grammar.Heal:
			steps = append(steps, "ends all partitions")
		case grammar.Cut:
			isCut = true
			steps = append(steps, "cuts "+human.JoinAnd(c.Left)+" off")
		case grammar.Crash:
			steps = append(steps, "crashes and restarts "+human.JoinAnd(p.takeover.Crashed))
		case grammar.Clear, grammar.Release:
			steps = append(steps, endsHolds)
		case grammar.Write:
			steps = append(steps, "writes to "+c.Node)
		case grammar.Step:
			steps = append(steps, "waits for its entry")
		case grammar.RunUntil:
			steps = append(steps, p.wait(v))
		}
	}
	steps = slices.Compact(steps)

	switch winners := p.takeover.Candidates; {
	case p.Incomplete && !isCut:
		return append(steps, "cuts the leader off", "lets another node win", "heals")
	case len(winners) > 2:
		steps = append(steps, "lets another node win")
	case len(winners) > 0:
		steps = append(steps, "lets "+strings.Join(winners, " or ")+" win")
	}
	if isCut {
		steps = append(steps, "heals")
	}
	return steps
}

func (p Plan) wait(v replay.View) string {
	if p.spares == 0 {
		return "waits until the cluster has settled"
	}
	older := v.Writer(v.Entry("", p.Goal.Term, p.spares).Machine)
	return "waits until " + human.Clip(older.Label(), labelMax) + " is safe"
}

// MustLead reports whether the plan first makes its node the leader.
func (p Plan) MustLead() bool { return p.promotes != "" }

// list joins clauses, which may contain "and" themselves.
func list(clauses []string) string {
	last := len(clauses) - 1
	if last < 1 {
		return strings.Join(clauses, "")
	}
	return strings.Join(clauses[:last], ", ") + ", and " + clauses[last]
}

func labelsOf(calls []replay.MachineView) (labels []string) {
	for _, call := range calls {
		labels = append(labels, call.Label())
	}
	return labels
}

// names joins the labels of requests.
func names(labels []string) string {
	var named []string
	for _, label := range labels[:min(len(labels), namedMax)] {
		named = append(named, human.Clip(label, labelMax))
	}
	if more := len(labels) - namedMax; more > 0 {
		named = append(named, human.Thousands(more)+" more")
	}
	return human.JoinAnd(named)
}

// WithOtherFaults adds to the timeout of a plan which faults last at a moment, and how to end them.
func WithOtherFaults(timeout error, v replay.View) error {
	if faults := injected.Active(v).Hindrances().Remedies(v); len(faults) > 0 {
		return human.Advise(timeout, "%s", otherFaults(faults))
	}
	return timeout
}
