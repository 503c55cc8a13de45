package health

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// The kinds of findings, the worst first.
const (
	Violation IncidentKind = "violation"
	Response  IncidentKind = "response" // that is not linearizable
	Bug       IncidentKind = "bug"      // which known bug explains a violation, if any
	WrongData IncidentKind = "wrong-data"
	Stuck     IncidentKind = "stuck"
	Undecided IncidentKind = "undecided" // see MomentState.Undecided
	Overdue   IncidentKind = "overdue"   // also writes that will never get an answer
)

// Finding is something that is wrong at the end of a run. What has happened before is in its table.
type Finding struct {
	Kind  IncidentKind
	Line  string     // as a clause; safe to print
	Text  string     // the same in whole sentences
	Stuck stuck.Item // zero for other kinds
}

// Findings has the worst first.
type Findings []Finding

// Of returns the findings of some kinds.
func (all Findings) Of(kinds ...IncidentKind) Findings {
	return where(all, func(f Finding) bool { return slices.Contains(kinds, f.Kind) })
}

// Texts returns the Text of each finding.
func (all Findings) Texts() (texts []string) {
	for _, f := range all {
		texts = append(texts, f.Text)
	}
	return texts
}

// add adds a finding. The result is valid until the next call.
func (all *Findings) add(v replay.View, kind IncidentKind, line string) *Finding {
	*all = append(*all, Finding{Kind: kind, Line: human.Clean(line), Text: narrate.Sentence(v, line)})
	return &(*all)[len(*all)-1]
}

// Wrong words a state, the worst first. Of the violations, it only has the first. It is empty if all is clear.
func (s MomentState) Wrong(v replay.View) Findings {
	return s.wrong(v, func(b rules.Violation) rules.Violation { return b })
}

// wrong is Wrong with a choice of the violation's sentence.
func (s MomentState) wrong(v replay.View, reword func(rules.Violation) rules.Violation) (all Findings) {
	if n := len(s.Violations); n > 0 {
		text := narrate.Violation(reword(firstOf(s.Violations)))
		if n > 1 {
			text += " raftscope check has the other violations."
		}
		all.add(v, Violation, text).Text = text // it may begin with an app's field, which keeps its case
	}
	if first, keys := firstWrongResponse(s.History); keys > 0 {
		all.add(v, Response, wrongResponseClause(first))
	}
	for _, line := range knownbugs.Summary(s.Bugs) {
		all.add(v, Bug, line)
	}
	if len(s.Diverged) > 0 {
		all.add(v, WrongData, s.wrongData(v))
	}
	if len(s.Split.Nodes) > 0 {
		all.add(v, WrongData, "the data on "+human.JoinAnd(s.Split.Nodes)+" differs from that on "+s.Split.From)
	}
	for _, x := range stuck.Joined(s.Stuck) {
		all.add(v, Stuck, x.Line).Stuck = x
	}
	if s.Undecided {
		all.add(v, Undecided, "it is not decided whether anything is stuck, because responses may be among the missing events")
	}
	if s.Overdue > 0 && !s.writesAreStuck() {
		writes := human.Count(s.Overdue, "write") + human.Pick(s.Overdue, " has", " have")
		all.add(v, Overdue, writes+" been waiting for "+lasting(v.Overdue())+" or more")
	}
	if s.abandoned != "" {
		all.add(v, Overdue, s.abandoned)
	}
	return all
}

// wrongData names all nodes with wrong data in one finding, because a view may only show the worst one.
func (s MomentState) wrongData(v replay.View) string {
	if len(s.Diverged) == 1 {
		return s.Diverged[0]
	}

	var nodes, why []string
	for _, node := range v.Roster() {
		if d, ok := v.Diverged(node); ok {
			nodes = append(nodes, node)
			why = append(why, human.Capital(d.Reason))
		}
	}
	return "the data of " + human.JoinAnd(nodes) + " has diverged. " + strings.Join(slices.Compact(why), ". ") + ". That is no bug in raft"
}

// Rules returns the numbers of the fault rules that the findings of a view cite.
func (all Findings) Rules(v replay.View) (cited latency.RuleLegend) {
	for _, f := range all {
		cited.Add(f.Stuck.Cause.Rule)
	}
	for _, node := range v.Roster() {
		if d, ok := v.Diverged(node); ok {
			cited.Add(facts.FaultOn(v.Machine(d.Entry)).By.Rule)
		}
	}
	return cited
}

func (s MomentState) writesAreStuck() bool {
	return slices.ContainsFunc(s.Stuck, func(x stuck.Item) bool { return x.Kind == stuck.Writes })
}

// Raft repairs logs, but never takes back what an FSM has applied. Say that n1 applies entries 3 to 5, and a new leader replaces them:
//
//	      log        applied   data
//	n1    1 2 3 4    5         a b c
//	n3    1 2 3 4    4         y
//
// The logs are equal, and the data is not.

// DataSplit has the running nodes whose data differs after a violation. The zero value has none.
type DataSplit struct {
	Nodes []string
	From  string // the leader, or else the first running node
}

// splitAt compares the hashes of the nodes' data. An app's own violations already say which data differs.
func splitAt(v replay.View, broken []rules.Violation) (s DataSplit) {
	isUnsafe := func(b rules.Violation) bool { return !b.App && !rules.IsLiveness(b.Rule) }
	if !slices.ContainsFunc(broken, isUnsafe) {
		return s
	}

	s.From = v.NewestLeader()
	for _, node := range v.Roster() {
		switch n := v.Node(node); {
		case !n.Up:
		case s.From == "":
			s.From = node
		case dataDiffers(v, n, v.Node(s.From)):
			s.Nodes = append(s.Nodes, node)
		}
	}
	return s
}

// dataDiffers reports whether two nodes have different data, and not only because one is behind.
func dataDiffers(v replay.View, a, b replay.NodeState) bool {
	if a.Hash == "" || b.Hash == "" || a.Hash == b.Hash {
		return false
	}
	if a.Applied < b.Applied {
		a, b = b, a
	}
	if a.Applied == b.Applied || a.Applied > a.Last {
		return true
	}

	term, _ := facts.TermAt(v, a.Name, b.Applied)
	entry := v.Entry(a.Name, term, b.Applied)
	if !entry.Known() {
		return false
	}
	earlier := entry.Text(catalog.AttrHash)
	return earlier != "" && earlier != b.Hash
}
