package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// travel carries out verbs about time. ok is false for other verbs.
func (m *Model) travel(v keys.Verb) (cmd tea.Cmd, ok bool) {
	if timeKeys.Has(v) && v != verbFaster && v != verbSlower {
		m.search.stop() // else it would move the cursor again later
		m.hits.seeking = false
	}
	switch c := m.cursor(); v {
	case verbStep:
		if m.bugView().before && !c.now { // the damage can be that nothing happens
			return m.take(c.toTime(m.bug.After.Now())), true
		}
		return m.take(c.step()), true
	case verbStepThis:
		return m.take(c.stepThis()), true
	case verbFinish:
		if m.walk().IsPlan() {
			return m.finishPlan(), true
		}
		return m.take(c.finish()), true
	case verbRun:
		if m.overshoots() {
			return nil, true
		}
		return m.goOn(), true
	case verbFaster:
		m.changePace(1)
	case verbSlower:
		m.changePace(-1)
	case verbBack:
		m.take(c.hop(-1))
	case verbForward:
		m.take(c.hop(1))
	case verbEarlier:
		return m.turn(-1), true
	case verbLater:
		if a := m.stage().Skip(c.now); a != nil {
			return m.play(m.walk(), a), true
		}
		return m.turn(1), true
	case verbNotable:
		if m.atNow() {
			return m.whenIdle(m.runToNotable), true // else what an earlier command does would stop it
		}
		m.take(c.toNotable(1))
	case verbNotableBack:
		m.take(c.toNotable(-1))
	case verbNextNote:
		notebook{m}.hop(1)
	case verbPreviousNote:
		notebook{m}.hop(-1)
	case verbChanged:
		m.selectedChanged()
	case verbHome:
		m.moveTo(moment{})
	case verbEnd:
		m.moveTo(moment{end: true})
	default:
		return nil, false
	}
	return nil, true
}

// cursor returns where the user is.
func (m *Model) cursor() cursor {
	return cursor{
		run: cmp.Or(m.paging.part, m.run), end: m.run, moment: m.moment, scene: m.scene,
		cluster: m.controller != nil, live: m.live(), now: m.atNow(), wall: m.onWallClock(), reading: !m.loading.Done,
		usual: m.outline.Usual(),
	}
}

// take carries out a trip.
func (m *Model) take(t trip) tea.Cmd {
	if t.far != nil {
		m.paging.far, m.paging.near, m.pace.on = t.far, t.near, false
		return nil
	}
	if t.moves {
		m.moveTo(t.to)
		m.pace.on = false
	}
	if t.pick != 0 {
		m.look()
		m.pick(t.pick)
	}
	m.message.say(t.say)
	if m.message.fail(t.err) || t.job == nil {
		return nil
	}
	return m.do(*t.job)
}

// jump moves the cursor to the moment after a number of events, and stops a run.
func (m *Model) jump(events int) { m.take(m.cursor().jump(events)) }

// moveTo moves the cursor and stops a run.
func (m *Model) moveTo(to moment) {
	m.opening = false
	m.walk().Moved()
	if m.moment != to {
		m.pace.on = false
		m.moment = to
	}
}

// turn goes to another request. In a scenario, it turns the pages.
func (m *Model) turn(dir int) tea.Cmd {
	if w := m.walk(); w != nil && !w.IsPlan() {
		return m.play(w, w.Turn(m.scene.View.Events(), dir)...)
	}
	return m.take(m.cursor().toWrite(dir))
}

// quietMax is the virtual time after which stepUntil gives up.
const quietMax = sm.Time(30 * time.Second)

// stepUntil steps the cluster until done reports true, and then calls then. If that takes too long, it calls late with the time
// that has passed.
func (m *Model) stepUntil(done func() bool, then func() tea.Cmd, late func(sm.Time)) tea.Cmd {
	since := m.scene.End.Now()
	m.queue.seeking = true
	var step func() tea.Cmd
	step = func() tea.Cmd {
		return m.do(job{cmd: grammar.Step{N: 1}, quiet: true, after: func(Report) tea.Cmd {
			switch quiet := m.scene.End.Now() - since; {
			case done():
				m.queue.seeking = false
				return then()
			case m.queue.stopped:
			case quiet < quietMax:
				return step()
			default:
				late(quiet)
			}
			m.queue.seeking = false
			return nil
		}})
	}
	return step()
}

// runToNotable runs the cluster until something happens that matters.
func (m *Model) runToNotable() tea.Cmd {
	began, stop := m.run.Events(), -1
	return m.stepUntil(
		func() bool { stop = nextStop(m.run, began-1, 1); return stop >= 0 },
		func() tea.Cmd { m.pick(subjectAt(m.run, stop)); return nil },
		func(quiet sm.Time) { m.message.say(quietText(m.run.View(), quiet)) })
}

// quietText says that nothing has happened for a time, and that faults may be the reason.
func quietText(v replay.View, quiet sm.Time) string {
	text := "nothing that matters has happened for " + human.Duration(quiet)
	if len(v.Held()) > 0 || slices.ContainsFunc(v.Nodes(), func(n string) bool { return narrate.FaultOn(v, v.Node(n)) != "" }) {
		text += ". To heal all faults, press x and 0"
	}
	return text
}

// goToEvent moves the cursor after the event at position i, which must be loaded, and selects its machine.
func (m *Model) goToEvent(i int) {
	m.jump(i + 1)
	m.look()
	if id := m.paging.part.Event(i).Machine; id != 0 {
		m.scene.Choose(pane.Select{Machine: id})
	}
}

// past runs a time command in the past. It moves the cursor to where the cluster would have
// stopped.
func (m *Model) past(c grammar.Command, then func() tea.Cmd) tea.Cmd {
	if t, ok := m.cursor().command(c); ok {
		if m.take(t); t.err != nil {
			return nil
		}
		return pager{m}.then(then)
	}
	switch c := c.(type) {
	case grammar.RunUntil:
		if m.scene.View.Holds(c.Cond) {
			return then()
		}
		return m.seek(c, c.Cond, then)
	case grammar.Run:
		return m.seek(c, nil, then)
	default:
		if m.live() { // the past has the breakpoints of the cluster
			return m.do(job{cmd: c, after: func(Report) tea.Cmd { return then() }})
		}
		text, err := m.local.do(c, m.scene.View)
		if m.showBreaks(); m.message.fail(err) {
			return nil
		}
		m.message.say(text)
	}
	return then()
}

// place moves the cursor to a place. It returns false on an error.
func (m *Model) place(p command.Place) bool {
	t, c := m.paging.part, m.cursor()
	switch p.Form {
	case command.AtTime:
		if m.take(c.toTime(p.Time)); p.Time > m.scene.End.Now() {
			m.message.say(c.edge(true))
		}
	case command.AtDayTime:
		day := c.toDayTime(p.Day)
		if m.take(day); day.moves && m.display.derived() {
			m.display.logged.story.ShowLines()
		}
		return day.moves
	case command.ByTime:
		m.take(c.toTime(max(0, m.scene.View.Now()+p.Time)))
	case command.AtEvent:
		v := t.AtSeq(p.Seq)
		switch {
		case p.Seq <= m.run.LastSeq() && !c.hasSeq(p.Seq):
			pager{m}.visit(func(ctx context.Context) (replay.View, error) { return c.whole().AtSeq(ctx, p.Seq) }, func() { m.place(p) })
		case v.Seq() == p.Seq:
			m.goToEvent(v.Events() - 1)
		case p.Seq < m.run.LastSeq():
			m.jump(v.Events())
			m.message.say(fmt.Sprintf("event %d is lost. You are after event %d", p.Seq, v.Seq()))
		default:
			m.message.fail(fmt.Errorf("there is no event %d, the last one is %d", p.Seq, m.run.LastSeq()))
			return false
		}
	case command.AtHome:
		m.moveTo(moment{})
	case command.AtEnd:
		m.moveTo(moment{end: true})
	}
	return true
}
