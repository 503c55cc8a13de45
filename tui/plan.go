package tui

import (
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/grammar"
	"raftscope/internal/human"
	"raftscope/internal/script/lesson"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

// truncate makes a node truncate its log, step by step: it asks the cluster for a plan, and
// shows a page for each step. Without a node, the cluster chooses the one with the shortest
// plan.
func (m *Model) truncate(node string) tea.Cmd {
	c := grammar.Truncate{Node: node, Plan: true}
	before := m.run.Events()
	return m.do(job{cmd: c, after: func(Report) tea.Cmd {
		t := m.run
		for i := t.Events() - 1; i >= before; i-- { // older plans are for other commands
			if plan, ok := catalog.ParsePlan(t.Event(i).Text); ok {
				m.walks = append(m.walks, newPlanWalk(t, node, plan))
				return nil
			}
		}
		m.message.fail(fmt.Errorf("%s: the cluster has no plan for this", c))
		return nil
	}})
}

// newPlanWalk returns the walk through a plan. It ends before a line that cannot be parsed.
func newPlanWalk(t *replay.Timeline, node string, plan catalog.Plan) *walk {
	w := &walk{name: grammar.Truncate{Node: node}.String(), plan: true, open: 1, node: node, more: plan.Depends}
	parser := grammar.Parser{Nodes: t.View().Roster()}
	for _, line := range plan.Lines {
		commands, err := parser.Line(1, line)
		if err != nil {
			break
		}
		for _, c := range commands {
			words := planWords(c)
			if n := len(w.pages); words == "" && n > 0 { // it belongs to the step before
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

// planWords says what a step of a plan does and why. It is empty if the step belongs to the
// one before. See package plan.
func planWords(c grammar.Command) string {
	switch c := c.(type) {
	case grammar.Cut:
		return fmt.Sprintf("Cut %s off, so that the other nodes do not get the next entry.", human.JoinAnd(c.Left))
	case grammar.Heal:
		return "Connect all nodes again."
	case grammar.Write:
		if c.Wait {
			return "Write entries that all nodes get, up to the index before the one to truncate."
		}
		return fmt.Sprintf("Write to %s. A majority never gets this entry, so it is not committed.", c.Node)
	case grammar.Fault:
		return fmt.Sprintf("Drop the requests for votes from %s, so that another node becomes the leader.", c.Ops.From)
	case grammar.RunUntil:
		return waitWords(c.Cond)
	}
	return ""
}

func waitWords(c cond.Cond) string {
	switch c := c.(type) {
	case cond.Leader:
		return "Wait for a leader that does not have the entry."
	case cond.Or:
		return waitWords(c.A)
	case cond.NodeState:
		return fmt.Sprintf("Wait until %s is the leader. It stores an entry that nobody else gets.", c.Node)
	case cond.LogsEqual:
		return "First, wait until all nodes have the same log."
	case cond.Count:
		return fmt.Sprintf("The leader has another entry at this index. Watch how %s removes its own.", c.Node)
	}
	return "" // until the entry is stored
}

// planDone is called when a plan has run. If the plan was incomplete, it makes a new one for
// the rest. Else the subject is what was lost.
func (m *Model) planDone(w *walk) tea.Cmd {
	if w.more {
		m.leaveWalk(w)
		return m.truncate(w.node)
	}
	v := m.scene.Last
	if lost := v.Outcome(v.Machine(m.scene.Subject).Machine); !strings.Contains(lost.Fate, replay.FateTruncated) {
		if t := v.Newest(catalog.Truncate, ""); t.Known() {
			m.openSubject(t.ID())
		}
	}
	return nil
}
