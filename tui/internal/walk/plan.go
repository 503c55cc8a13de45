package walk

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/scenario/lesson"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

// OfPlan returns the walk through a plan. It ends before a line that cannot be parsed.
func OfPlan(t *replay.Timeline, goal grammar.Truncate, plan catalog.Plan) *Walk {
	w := &Walk{name: grammar.Truncate{Node: goal.Node}.String(), plan: true, open: 1, goal: goal, more: plan.Depends}
	parser := grammar.Parser{Nodes: t.View().Roster()}
	for _, line := range plan.Lines {
		commands, err := parser.Line(1, line)
		if err != nil {
			break
		}
		for _, c := range commands {
			words := planWords(c, max(1, goal.Entries))
			if goal.Machine.Form != 0 {
				words = lossWords(c)
			}
			if n := len(w.pages); n > 0 && w.pages[n-1].addWrite(c) {
				continue
			}
			if n := len(w.pages); n > 0 && (words == "" || isTransfer(w.pages[n-1])) { // it belongs to the step before
				last := &w.pages[n-1]
				last.Commands = append(last.Commands, c)
				last.Text[1] += " ; " + c.String()
				continue
			}
			step := lesson.Page{Text: []string{words, "The command is: " + c.String()}, Commands: []grammar.Command{c}}
			w.pages = append(w.pages, page{Page: step, begin: t.Events()})
		}
	}
	return w
}

// addWrite adds a write to a page that only has writes so far, and reports whether it has.
func (p *page) addWrite(c grammar.Command) bool {
	first, began := p.Commands[0].(grammar.Write)
	if _, writes := c.(grammar.Write); !writes || !began || first.Wait {
		return false
	}
	p.Commands = append(p.Commands, c)
	p.Text[1] = "The command is: " + first.String() + " ; " + human.Pick(len(p.Commands)-1, "", "… ; ") + c.String()
	first.Times = len(p.Commands)
	p.Text[0] = planWords(first, first.Times)
	return true
}

func isTransfer(p page) bool {
	_, ok := p.Commands[0].(grammar.Transfer)
	return ok
}

// planWords says what a step of a plan does and why. It is empty if the step belongs to the
// one before. n is the number of entries to remove. See engine/internal/cluster/plan.go.
func planWords(c grammar.Command, n int) string {
	switch c := c.(type) {
	case grammar.Cut:
		return fmt.Sprintf("Cut %s off, so that the other nodes do not get the next %s.", human.JoinAnd(c.Left), human.Pick(n, "entry", "entries"))
	case grammar.Heal:
		return "Connect all nodes again."
	case grammar.Write:
		if c.Wait {
			return "Write entries that all nodes get, up to the index before the one to truncate."
		}
		if c.Times > 1 {
			return fmt.Sprintf("Write to %s %d times. A majority never gets these entries, so they are not committed.", c.Node, c.Times)
		}
		return fmt.Sprintf("Write to %s. A majority never gets this entry, so it is not committed.", c.Node)
	case grammar.Transfer:
		return fmt.Sprintf("Make %s the leader, so that it can store entries that nobody else gets.", c.Node)
	case grammar.Fault:
		return fmt.Sprintf("Drop the requests for votes from %s, so that another node becomes the leader.", c.Ops.From)
	case grammar.RunUntil:
		return waitWords(c.Cond, n)
	}
	return ""
}

func waitWords(c cond.Cond, n int) string {
	switch c := c.(type) {
	case cond.Leader:
		return "Wait for a leader that does not have " + human.Pick(n, "this entry.", "these entries.")
	case cond.Or:
		return waitWords(c.A, n)
	case cond.NodeState:
		return fmt.Sprintf("Wait until %s is the leader. It stores an entry that nobody else gets.", c.Node)
	case cond.LogsEqual:
		return "First, wait until all nodes have the same log."
	case cond.Count:
		if n > 1 {
			return fmt.Sprintf("The leader's log conflicts with these entries. Watch how %s removes them.", c.Node)
		}
		return fmt.Sprintf("The leader has another entry at this index. Watch how %s removes its own.", c.Node)
	}
	return "" // until the entry is stored
}

// lossWords is planWords for a plan that loses an entry that exists. See engine/internal/cluster/plan_loss.go.
func lossWords(c grammar.Command) string {
	switch c := c.(type) {
	case grammar.Step:
		return "First, wait until the leader gives the write a place in its log."
	case grammar.Cut:
		return fmt.Sprintf("Cut %s off, so that no more messages with the entry reach the others.", human.JoinAnd(c.Left))
	case grammar.Crash:
		return fmt.Sprintf("Crash and restart %s. It forgets what is not on its disk yet, so it can vote for a node without the entry.", c.Node)
	case grammar.RunUntil:
		switch c.Cond.(type) {
		case cond.Not, cond.And:
			return "The new leader's log conflicts with the entry. Watch how raft removes it."
		}
	}
	return planWords(c, 1)
}
