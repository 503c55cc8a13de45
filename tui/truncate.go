package tui

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/grammar"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/faults"
	"raftscope/tui/internal/walk"
)

// A truncation runs page by page after X, and at once from the prompt. Both end on the same screen.

// offerTruncation asks how many entries the selected node is to lose.
func (s runScreen) offerTruncation() {
	if s.message.fail(s.canAct()) {
		return
	}
	menu := faults.Truncation(&s.scene)
	menu.Notice = s.branches.notice(s.branch, s.scene.View)
	s.pace.on = s.pace.on && s.pace.live // the moment stays while the user chooses
	s.display.dialogs.open(menu)
}

// stageTruncation asks the cluster for a plan, and shows a page for each step. It calls then on the first one.
func (m *Model) stageTruncation(goal grammar.Truncate, then func() tea.Cmd) tea.Cmd {
	m.pace.on = false // the plan is for this moment
	c, before := distinct(goal), m.run.Events()
	c.Plan = true
	return m.do(job{cmd: c, after: func(Report) tea.Cmd {
		t := m.run
		for i := t.Events() - 1; i >= before; i-- { // older plans are for other commands
			if plan, ok := catalog.ParsePlan(t.Event(i).Text); ok {
				m.walks = append(m.walks, walk.OfPlan(t, goal, plan))
				return then()
			}
		}
		m.message.fail(fmt.Errorf("%s: the cluster has no plan for this", c))
		return nil
	}})
}

// distinct returns a goal whose lost writes can be told apart, if they are few enough to get a row each.
func distinct(goal grammar.Truncate) grammar.Truncate {
	const few = 9
	goal.Distinct = goal.Distinct || goal.Entries > 1 && goal.Entries <= few
	return goal
}

// finishPlan runs the remaining pages of a plan without playing them.
func (m *Model) finishPlan() tea.Cmd {
	w := m.walk()
	return m.play(w, w.RunToEnd()...)
}

// truncate runs a whole plan, shows what it has removed, and calls then.
func (m *Model) truncate(goal grammar.Truncate, then func(Report) tea.Cmd) tea.Cmd {
	scripted, before := m.walk().Busy(), m.run.Events() // a page must do the same as a run of its scenario
	if m.pace.on = false; !scripted && m.scene.End.RunningClients() > 0 {
		goal.Entries = max(1, goal.Entries) // else the plan waits for equal logs
	}
	if !scripted {
		goal = distinct(goal)
	}
	return m.do(job{cmd: goal, after: func(r Report) tea.Cmd {
		removal := walk.RemovalOf(m.scene.End, goal, before)
		m.showRemoval(removal)
		var rest func(Report) tea.Cmd
		rest = func(r Report) tea.Cmd {
			c := removal.Rest(m.scene.End)
			if c == nil || scripted || m.queue.stopped || r.Stop != nil && r.Stop.Break > 0 {
				return then(r)
			}
			return m.do(job{cmd: c, after: rest})
		}
		return rest(r)
	}})
}

// showRemoval makes a truncation the subject.
func (m *Model) showRemoval(r walk.Removal) {
	if r.Request != 0 && m.moment.end {
		m.openSubject(r.Request)
		m.pick(r.Request)
		m.message.say(r.Remark)
	}
}

// overshoots reports whether space comes right after the last page of a plan. It was then meant for another page, and
// must not start the clock.
func (m *Model) overshoots() bool {
	over := m.overshoot && !m.pace.on && m.atNow()
	if over {
		m.message.say("the truncation is done. To start the clock, press esc and then space")
	}
	return over
}
