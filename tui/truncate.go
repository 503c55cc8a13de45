package tui

import (
	"cmp"
	"fmt"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/walk"
)

// A truncation runs page by page after X, and at once from the prompt. Both end on the same screen.

// beginPlan shows the first page of a truncation.
func (m *Model) beginPlan(goal grammar.Truncate) {
	m.branch().beforePlan = m.current().Run().Events()
	m.stageTruncation(goal, nothing)
}

// lose makes a write or an entry the subject, and begins the plan that truncates it. The menu's verdict may be outdated by now.
func (m *Model) lose(id sm.ID) {
	if stake, ok := facts.StakeOf(m.scene.View, m.scene.View.Machine(id)); ok && stake.Call.Known() {
		m.openSubject(stake.Call.ID())
	} else {
		m.openSubject(id)
	}

	m.whenLoaded(func() {
		v := m.scene.View
		named := v.Machine(id)
		stake, ok := facts.StakeOf(v, named)
		begin := func(goal *replay.Machine) {
			m.here(func() { m.beginPlan(grammar.Truncate{Machine: goal.Ref()}) })
		}

		switch {
		case !ok:
			m.message.fail(errMoved)
		case !stake.IsSafe(v):
			begin(named.Machine)
		default:
			first := cmp.Or(stake.Call.Machine, facts.FirstCopy(v, stake.Entry)) // a follower's copy may not exist yet
			m.travel(m.cursor().ToLastChance(stake.Entry), func() { begin(first) })
		}
	})
}

// undoPlan is undo on a page of a truncation. That counts as an action even before it has changed the cluster.
func (m *Model) undoPlan(n int, then sequel) {
	b := m.branch()
	if !b.of.ActedBetween(b.beforePlan, m.scene.View.Events()) { // a page plays from the moment before its commands
		m.moveTo(debugger.Moment{End: true})
		m.look()
	}
	if b.of.ActedBetween(b.beforePlan, b.of.Run().Events()) {
		m.undoActions(n, then)
		return
	}

	b.leaveWalk(b.walk())
	if n > 1 {
		m.undoActions(n-1, then)
		return
	}
	m.message.say("canceled the truncation")
	then()
}

// stageTruncation asks the cluster for a plan, and shows a page for each step. It calls then on the first one.
func (m *Model) stageTruncation(goal grammar.Truncate, then sequel) {
	m.pace.on = false // the plan is for this moment
	c, before := distinct(goal), m.current().Run().Events()
	c.Plan = true
	m.command(c, job{after: func(debugger.Result) {
		t := m.current().Run()
		for i := t.Events() - 1; i >= before; i-- { // older plans are for other commands
			if plan, ok := catalog.ParsePlan(t.Event(i).Text); ok {
				m.branch().walks = append(m.branch().walks, walk.OfPlan(t, goal, plan))
				then()
				return
			}
		}
		m.message.fail(fmt.Errorf("%s: the cluster has no plan for this", c))
	}})
}

// distinct returns a goal whose lost writes can be told apart, if they are few enough to get a row each.
func distinct(goal grammar.Truncate) grammar.Truncate {
	const few = 9
	goal.Distinct = goal.Distinct || goal.Entries > 1 && goal.Entries <= few
	return goal
}

// finishPlan runs the remaining pages of a plan without playing them.
func (m *Model) finishPlan() {
	w := m.walk()
	m.play(w, w.RunToEnd()...)
}

// truncate runs a whole plan, shows what it has removed, and calls then.
func (m *Model) truncate(goal grammar.Truncate, then func(debugger.Result)) {
	scripted, before := m.walk().Busy(), m.current().Run().Events() // a page must do the same as a run of its scenario
	if m.pace.on = false; !scripted && goal.Machine.Form == 0 && m.scene.End.RunningClients() > 0 {
		goal.Entries = max(1, goal.Entries) // else the plan waits for equal logs
	}
	if !scripted {
		goal = distinct(goal)
	}
	m.command(goal, job{after: func(r debugger.Result) {
		removal := walk.RemovalOf(m.scene.End, goal, before)
		m.showRemoval(removal)
		var rest func(debugger.Result)
		rest = func(r debugger.Result) {
			c := removal.Rest(m.scene.End)
			if c == nil || scripted || m.queue.stopped || r.Hit != nil {
				then(r)
				return
			}
			m.command(c, job{after: rest})
		}
		rest(r)
	}})
}

// showRemoval makes a truncation the subject.
func (m *Model) showRemoval(r walk.Removal) {
	if r.Request != 0 && m.current().Moment().End {
		m.openSubject(r.Request)
		m.display.pick(r.Request)
		m.message.say(r.Remark)
	}
}
