package winners

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
)

// AbsentLegend explains the marks that VoteText sets.
const AbsentLegend = "( ) cannot vote for it now"

// changeWords has a clause for one node, for several, and for nodes that it does not name.
var changeWords = [...]struct{ one, several, unnamed string }{
	Start:       {"%s starts", "%s start", "nodes start"},
	Return:      {"%s returns", "%s return", "nodes return"},
	Restart:     {"%s crashes and restarts", "%s crash and restart", "nodes restart"},
	FailWrite:   {"a disk write fails on %s", "disk writes fail on %s", "disk writes fail"},
	Thaw:        {"%s thaws", "%s thaw", "nodes thaw"},
	ReleaseDisk: {"%s gets its disk back", "%s get their disks back", "disks continue"},
	HealCut:     {"the link to %s heals", "the links to %s heal", "links heal"},
	FixAddress:  {"the address of %s is fixed", "the addresses of %s are fixed", "addresses are fixed"},
}

// Condition returns "if n5 returns", for a winner that cannot win now. For other candidates, it returns "".
func (c Candidate) Condition() string {
	if len(c.Awaits) == 0 {
		return ""
	}
	return conditionOf(c)
}

// conditionOf says what some winners wait for. It only names nodes if all wait for the same.
func conditionOf(waiting ...Candidate) string {
	var nodes [len(changeWords)][]string
	isShared := true
	for _, c := range waiting {
		isShared = isShared && slices.Equal(c.Awaits, waiting[0].Awaits)
		for _, h := range c.Awaits {
			if !slices.Contains(nodes[h.Needs], h.Node) {
				nodes[h.Needs] = append(nodes[h.Needs], h.Node)
			}
		}
	}

	var clauses []string
	for change, names := range nodes {
		switch words := changeWords[change]; {
		case len(names) == 0:
		case !isShared:
			clauses = append(clauses, words.unnamed)
		case len(waiting) == 1 && slices.Equal(names, []string{waiting[0].Name}):
			clauses = append(clauses, fmt.Sprintf(words.one, "it"))
		default:
			clauses = append(clauses, fmt.Sprintf(human.Pick(len(names), words.one, words.several), human.JoinAnd(names)))
		}
	}
	return "if " + human.JoinAnd(clauses)
}

// VoteText returns the label of one of the candidate's Voters, in parentheses if that voter is absent.
func (c Candidate) VoteText(voter, label string) string {
	if c.IsAbsent(voter) {
		return "(" + label + ")"
	}
	return label
}
