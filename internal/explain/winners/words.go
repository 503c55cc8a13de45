package winners

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// Headline says who can win now, who could after a change, and which entries are safe.
func (o *ElectionOutlook) Headline() narrate.Headline {
	switch {
	case !o.IsKnown():
		return narrate.Headline{Text: "It is not known who can win: the run does not show every voter's log at this moment."}
	case len(o.Winners()) == 0:
		return narrate.Headline{Text: "Nobody can win an election with these logs and configurations."}
	}
	return narrate.Headline{Text: o.winnersText(), More: o.safeText()}
}

func (o *ElectionOutlook) winnersText() string {
	var now, later []string
	var waiting []Candidate
	for _, c := range o.Winners() {
		if c.CanWinNow() {
			now = append(now, c.Name)
		} else {
			later = append(later, c.Name)
			waiting = append(waiting, c)
		}
	}

	text := cmp.Or(human.JoinOr(now), "Nobody")
	switch leader := o.View.NewestLeader(); {
	case leader != "": // not "now", because its followers refuse their votes
		text = leader + " leads. " + text + " can win the next election"
	case len(later) == 0:
		text += " can win the next election"
	default:
		text += " can win now"
	}

	const hedge = ", unless your faults stop the votes"
	isDisturbed := mayDisturbVotes(o.View)
	isHedged := isDisturbed && len(now) > 0
	if isHedged {
		text += hedge
	}

	if len(later) > 0 {
		text += ". " + human.JoinOr(later) + " could " + conditionOf(waiting...)
	}
	if !isHedged && (isDisturbed || mayMisaddress(o.View, waiting)) {
		text += hedge
	}
	return text + "."
}

func (o *ElectionOutlook) safeText() string {
	if names := o.winnersByBug(); len(names) > 0 {
		return "A torn vote can also elect " + human.JoinOr(names) + "."
	}
	if o.mismatch.Exists() {
		return "No entry is known to be safe: " + o.mismatch.String() + "."
	}
	if o.Safe == 0 {
		return ""
	}
	text := catalog.Range{First: 1, Last: o.Safe}.Entries() + human.Pick(int(min(o.Safe, 2)), " is safe.", " are safe.")

	// If all winners have the next entry, it may be safe without a proof.
	next := o.KeptAt(o.Safe + 1)
	isHidden := slices.ContainsFunc(next, func(v EntryVersion) bool { return v.Term == 0 })
	isContested := len(next) > 0 && !isHidden && len(next[0].Keepers) < len(o.Winners())
	if isContested || o.Power.Lost.First == o.Safe+1 {
		return "Only " + text
	}
	return human.Capital(text)
}

// Explain says in sentences why a node can or cannot win, and what follows from that.
func (o *ElectionOutlook) Explain(c Candidate) string {
	if c.ByBug {
		return c.Name + "'s log is too old. But a half-written vote names it, and raft repeats that vote without comparing the logs."
	}

	if len(c.WinsAfter) > 0 {
		return c.Name + " cannot win now, because " + c.Obstacle.String() + ". " + narrate.IfPowerFails(c.WinsAfter) + ", only what is synced counts, and " + c.Name + " can win."
	}

	switch c.Obstacle {
	case election.NoObstacle:
		if !c.CanWinNow() {
			return narrate.JoinSentences(c.Name+" could win "+c.Condition()+".", o.lossText(c), o.whyWins(c))
		}
		return narrate.JoinSentences(o.whyWins(c), o.lossText(c))
	case election.OldLog:
		return fmt.Sprintf("%s's log ends with %s. %s %s.", c.Name, entryText(c.Log.End), human.JoinAnd(c.Newer),
			human.Pick(len(c.Newer), "has a newer log, and refuses its vote", "have newer logs, and refuse their votes"))
	case election.Excluded:
		return c.Name + "'s log is new enough. But a node refuses a candidate that is not a voter in the node's own configuration."
	}
	return c.Name + " starts no election, because " + c.Obstacle.String() + "."
}

func entryText(p catalog.Position) string { return fmt.Sprintf("entry %d of term %d", p.Index, p.Term) }

func (o *ElectionOutlook) whyWins(c Candidate) string {
	var others, longer []string
	for _, l := range o.logs {
		isLeftOut := c.CanWinNow() && c.IsAbsent(l.node)
		if l.node == c.Name || isLeftOut || !slices.Contains(c.Voters, l.node) {
			continue
		}
		others = append(others, l.node)
		if l.end.Index > c.Log.End.Index && l.end.Term < c.Log.End.Term {
			longer = append(longer, l.node)
		}
	}

	switch {
	case len(others) == 0:
		return c.Name + " is the only voter in its configuration."
	case len(longer) > 0:
		return fmt.Sprintf("%s's last term beats the longer %s of %s.", c.Name, human.Pick(len(longer), "log", "logs"), human.JoinAnd(longer))
	}
	return fmt.Sprintf("%s campaigns with %s. That is new enough for %s.", c.Name, entryText(c.Log.End), human.JoinAnd(others))
}

func (o *ElectionOutlook) lossText(c Candidate) string {
	if o.mismatch.Exists() {
		return "Even if it wins and replicates, the logs may still differ."
	}

	const given = "If it wins and replicates, "
	if lost := o.widestLoss(c); lost.copies >= election.Majority(len(o.logs)) {
		n := int(lost.Last - lost.First + 1)
		return fmt.Sprintf(given+"%s of term %d %s lost, although %d of %d nodes have %s.",
			lost.Entries(), lost.term, human.Pick(n, "is", "are"), lost.copies, len(o.logs), human.Pick(n, "it", "them"))
	}
	return given + "it removes " + o.removalsText(c) + "."
}

// removalsText returns "entries 2–5 on n1; entry 2 on n2 and n3", or "nothing".
func (o *ElectionOutlook) removalsText(c Candidate) string {
	var order []RemovedSuffix
	nodes := map[RemovedSuffix][]string{}
	for _, l := range o.logs {
		r := c.Removals[l.node]
		if r != (RemovedSuffix{}) && nodes[r] == nil {
			order = append(order, r)
		}
		nodes[r] = append(nodes[r], l.node)
	}
	if len(order) == 0 {
		return "nothing"
	}

	var parts []string
	for _, r := range order {
		parts = append(parts, r.text()+" on "+human.JoinAnd(nodes[r]))
	}
	return strings.Join(parts, "; ")
}

func (r RemovedSuffix) text() string {
	switch {
	case r.First == 0:
		return "perhaps some entries"
	case r.MayBeMore:
		return "at least " + r.Entries()
	}
	return r.Entries()
}

// WhyNot returns what follows the name of a candidate that cannot win by the rules.
func (c Candidate) WhyNot() string {
	if c.ByBug {
		return "can only win by the bug torn-vote"
	}
	if len(c.WinsAfter) > 0 {
		return "can only win if " + narrate.LosePower(c.WinsAfter)
	}
	return "cannot win: " + c.Obstacle.String()
}

// Print writes the headline, and a row for each node. It returns w's error.
func (o *ElectionOutlook) Print(w io.Writer) error {
	var t human.Table
	h := o.Headline()
	t.AddLine(h.Text)
	if h.More != "" {
		t.AddLine(h.More)
	}
	if text := o.PowerText(); text != "" {
		t.AddLine(text)
	}
	if o.IsKnown() {
		t.Add("node", "votes", "needs", "outcome")
	}

	anyAbsent := false
	for _, c := range o.Candidates {
		var votes []string
		for _, voter := range c.Voters {
			votes = append(votes, c.VoteText(voter, voter))
			anyAbsent = anyAbsent || c.IsAbsent(voter)
		}
		if len(votes) == 0 {
			t.Add(c.Name, "-", "-", o.outcomeText(c))
		} else {
			t.Add(c.Name, strings.Join(votes, " "), fmt.Sprint(c.Log.Config.Needs()), o.outcomeText(c))
		}
	}
	if anyAbsent {
		t.AddLine(AbsentLegend)
	}
	return t.Print(w)
}

func (o *ElectionOutlook) outcomeText(c Candidate) string {
	if !c.CanWin() {
		return c.WhyNot()
	}

	wins := "can win"
	removes := ", and removes "
	if !c.CanWinNow() {
		wins = "could win " + c.Condition()
		removes = ", and would remove "
	}
	if o.mismatch.Exists() {
		return wins
	}
	return wins + removes + o.removalsText(c)
}
