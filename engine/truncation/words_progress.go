package truncation

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// Subject names what the truncation is about: "set x 1", "entries 439–451".
func (p Progress) Subject() string {
	if p.Label == "" && p.Index == 0 {
		return "a write"
	}

	if p.Label == "" || p.isOneOfMany() {
		return p.Entries.Entries()
	}
	return human.Clip(p.Label, labelMax)
}

// isOneOfMany reports whether the goal is only one of the entries of a load. An acknowledged write stands out among these.
func (p Progress) isOneOfMany() bool {
	return p.Loaded && p.Entries.Last > p.Entries.First && !p.forgets()
}

// Words names a stage. It is empty for one that this truncation lacks.
func (p Progress) Words(s Stage) string {
	switch hasCut := len(p.CutOff) > 0; {
	case s < Electing && p.forgets():
		return p.wordsOfForgetting(s)
	case s == Cutting:
		return p.faults()
	case s == Electing:
		return "new leader"
	case s == Committing:
		return "rival entry"
	case s == Healing && (hasCut || p.Stage == Healing):
		return "heal"
	case s == Replacing && p.Stage == Replacing:
		return "new entries on " + strings.Join(p.Unreplaced, ", ")
	case s != Removing:
		return ""
	}

	node := p.Node
	if len(p.Holders) > 0 && !slices.Contains(p.Holders, node) && p.Stage == Removing {
		node = p.Holders[0]
	}
	if p.Index == 0 {
		return node + " removes it"
	}
	if p.isOneOfMany() { // the subject has their range
		return node + " removes them"
	}
	return node + " removes " + p.Entries.Entries()
}

// faults names what the truncation has injected: "cut n2 off, crash n1, n3".
func (in Injection) faults() string {
	var all []string
	if len(in.CutOff) > 0 {
		all = append(all, "cut "+strings.Join(in.CutOff, ", ")+" off")
	}
	if len(in.Crashed) > 0 {
		all = append(all, "crash "+strings.Join(in.Crashed, ", "))
	}
	return strings.Join(all, ", ")
}

// Result says in sentences what has come of a truncation that has ended.
func (p Progress) Result() string {
	switch {
	case facts.IsCommitted(p.Fate):
		return p.Subject() + " survived, and is committed: " + p.whyHealed() + "."
	case p.Fate == replay.FateNeverStored:
		return p.Subject() + " never reached a disk, so there is nothing to truncate."
	}
	return p.loss()
}

func (p Progress) whyHealed() string {
	switch p.Healer {
	case ByUser:
		return "you healed the partition before another leader had committed an entry"
	case ByDeadline:
		return "the partition ended before another leader had committed an entry"
	}
	return "the entry reached a majority despite the faults"
}

// loss is Result for an entry that is lost.
func (p Progress) loss() string {
	const few = 3
	lost := p.Loss.Labels
	text := p.endOfEntries() + "."
	switch {
	case len(lost) > few:
		text = human.Count(len(lost), "write") + " are lost: " + text
	case len(lost) > 0:
		text = names(lost) + human.Pick(len(lost), " is", " are") + " lost: " + text
	case len(p.Removal.Nodes) == 0: // else it begins with a node's name
		text = human.Capital(text)
	}

	switch {
	case p.Loss.ToldOK > 0:
		text += " " + human.Count(p.Loss.ToldOK, "write") + " had been acknowledged."
	case len(lost) > few:
		text += " None was acknowledged."
	}
	if voters := p.Removal.Voters; voters != nil {
		text += " The old configuration is back, with the voters " + human.JoinAnd(voters) + "."
	}
	return text
}

// endOfEntries says in a clause what has become of the lost entries.
func (p Progress) endOfEntries() string {
	entries := p.Entries.Entries()
	switch {
	case len(p.Removal.Nodes) > 0:
		return human.JoinAnd(p.Removal.Nodes) + " removed " + entries
	case p.Fate == replay.FateLost:
		return "a committed entry conflicts with " + entries
	case p.Fate == replay.FateReplaced:
		return "a snapshot replaced " + entries
	}
	return "no log has " + entries + " anymore"
}

// OtherLosses is Result for a reader who knows that one of the requests is lost. It is empty if there are no others.
func (p Progress) OtherLosses() string {
	others := len(p.Loss.Labels) - 1
	if others < 1 {
		return ""
	}
	return human.Count(others, "other write") + human.Pick(others, " is", " are") + " lost too."
}

// Trouble says in sentences why the truncation does not get further, and what to type. It is empty if there is no trouble.
// finding is a line of package stuck about a node that the truncation Awaits, or empty.
func (p Progress) Trouble(finding string) string {
	h := p.Hindrance
	var text string
	switch {
	case p.Fate == replay.FateUndecided && p.Healer != NotHealed:
		text = "The entry may survive: " + p.whyHealed() + "."
	case p.HeldOn != "":
		return p.HeldOn + "'s truncation is held. To continue, type: " + grammar.Release{All: true}.String()
	case h == nil:
		return ""
	case len(p.Unreplaced) > 0 && p.Stage >= Replacing:
		text = human.JoinAnd(p.Unreplaced) + " crashed after the truncation, and " + human.Pick(len(p.Unreplaced), "has", "have") + " stored no new entry yet."
	case p.Stage == Ended:
		text = human.JoinAnd(p.Holders) + human.Pick(len(p.Holders), " still has", " still have") + human.Pick(int(p.Entries.Last+1-p.Entries.First), " the entry.", " the entries.")
	case h.Stalemate:
		text = "No node can win an election."
	case p.Fate == replay.FateUndecided:
		text = "No other leader has committed an entry for " + human.Roughly(h.Waited) + "."
	default:
		text = "The entry is lost, but still on " + human.JoinAnd(p.Holders) + "."
	}

	if finding != "" {
		text += " Stuck: " + finding + "."
	}
	if h == nil || len(h.Faults) == 0 {
		return text
	}
	return text + " " + otherFaults(h.Faults)
}

// otherFaults names some faults, and the commands that end them.
func otherFaults(all []injected.Remedy) string {
	faults, line := injected.Summary(all)
	return "Other faults: " + faults + ". To end them, type: " + line
}
