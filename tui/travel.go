package tui

import (
	"fmt"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/grammar"
	"raftscope/internal/human"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// travel carries out verbs about time. ok is false for other verbs.
func (m *Model) travel(v keys.Verb) (cmd tea.Cmd, ok bool) {
	if timeKeys.Has(v) && v != verbFaster && v != verbSlower {
		m.search.stop() // else it would move the cursor again later
		m.hits.seeking = false
	}
	switch v {
	case verbStep:
		return m.step(), true
	case verbStepThis:
		return m.stepThis(), true
	case verbFinish:
		return m.finish(), true
	case verbRun:
		return m.goOn(), true
	case verbFaster:
		m.changePace(1)
	case verbSlower:
		m.changePace(-1)
	case verbBack:
		m.hop(-1)
	case verbForward:
		m.hop(1)
	case verbEarlier:
		m.jumpToWrite(-1)
	case verbLater:
		if m.live() {
			if a := m.stage().Skip(); a != nil {
				return m.play(m.walk(), a), true
			}
		}
		m.jumpToWrite(1)
	case verbNotable:
		if m.atNow() {
			return m.runToNotable(), true
		}
		m.jumpToNotable(1)
	case verbNotableBack:
		m.jumpToNotable(-1)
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

// jump moves the cursor to the moment after a number of events, and stops a run.
func (m *Model) jump(events int) {
	m.moved()
	m.pace.on = false
	m.moment = m.at(events)
}

// jumpToTime moves the cursor to a time, even if nothing happens then. The user may want to act there.
func (m *Model) jumpToTime(at sm.Time) {
	v := m.run.AtTime(at)
	if time.Duration(at)%time.Microsecond == 0 { // times are shown to the microsecond, so include all of it
		v = m.run.AtTime(at + sm.Time(time.Microsecond) - 1)
	}
	m.jump(v.Events())
	if v.Now() < at && at < m.scene.Last.Now() {
		m.moment = moment{events: v.Events(), later: at}
	}
}

// moved forgets where the cursor would have gone by itself, and which page the user turned to.
func (m *Model) moved() {
	m.opening = false
	m.walk().Moved()
}

// hop moves the cursor by a visible instant. If only invisible events are left, it goes to
// the end. If time has passed since the last instant, that is in the past too.
func (m *Model) hop(dir int) {
	t, here := m.run, m.scene.View.Events()
	to, ok := t.NextVisible(here, dir)
	isPast := func(events int) bool { return m.live() && t.At(events).Now() < m.scene.Last.Now() }
	if dir < 0 && (m.atNow() || m.moment.later > 0) {
		if last, found := t.NextVisible(to, 1); found && t.At(last).Now() < m.scene.View.Now() {
			to, ok = last, true
		}
	}
	switch {
	case ok && to == t.Events() && isPast(to):
		m.moveTo(moment{events: to})
	case ok:
		m.jump(to)
	case dir > 0 && (here < t.Events() || m.live() && !m.moment.end):
		m.jump(t.Events())
	default:
		m.message.say(m.edge(dir > 0))
	}
}

// moveTo moves the cursor and stops a run.
func (m *Model) moveTo(to moment) {
	m.moved()
	if m.moment != to {
		m.pace.on = false
		m.moment = to
	}
}

// at returns the moment after a number of events. While a recording is still being read,
// its last event is not the end, so that the cursor stays there.
func (m *Model) at(events int) moment {
	if m.controller == nil && events >= m.run.Events() && !m.loading.Done {
		return moment{events: events}
	}
	return at(m.run, events)
}

// edge returns the message for the beginning or the end of the run.
func (m *Model) edge(forward bool) string {
	switch {
	case !forward:
		return "this is the beginning of the run"
	case m.display.derived() && m.loading.Done:
		return "the logs end here"
	case m.last.Dead != nil:
		return "this is the end: the cluster's process died here"
	case m.onWallClock():
		return "this is the present"
	case m.controller != nil:
		return "this is the present: s steps"
	case !m.loading.Done:
		return "later events are not loaded yet"
	}
	return "the recording ends here"
}

// jumpToNotable goes to the end of the instant with the next notable event, and makes its
// machine the root of the tree. Going back, it skips the event that is already on the
// screen.
func (m *Model) jumpToNotable(dir int) {
	t, here := m.run, m.scene.View.Events()
	i := -1
	if dir > 0 {
		i = t.NextNotable(here-1, 1)
	} else if i = t.NextNotable(here, -1); i >= 0 && t.EndOfInstant(i) == here && t.Event(i).Machine == m.scene.Subject {
		from, _ := narrate.Bounds(t, i)
		i = t.NextNotable(from, -1)
	}
	if i < 0 {
		m.sayNone(dir, "event that matters")
		return
	}
	m.goToEvent(i)
	m.moment = m.at(t.EndOfInstant(i))
	m.look()
	if w := m.scene.Machine(); w.Known() {
		m.pick(w.ID())
	}
}

// quietMax is the virtual time after which runToNotable gives up.
const quietMax = sm.Time(30 * time.Second)

// runToNotable runs the cluster until something happens that matters.
func (m *Model) runToNotable() tea.Cmd {
	began, since := m.run.Events(), m.scene.Last.Now()
	m.queue.seeking = true
	var step func() tea.Cmd
	step = func() tea.Cmd {
		return m.do(job{cmd: grammar.Step{N: 1}, quiet: true, after: func(Report) tea.Cmd {
			i := m.run.NextNotable(began-1, 1)
			switch quiet := m.scene.Last.Now() - since; {
			case i >= 0:
				m.pick(m.run.Event(i).Machine)
			case m.queue.stopped:
			case quiet < quietMax:
				return step()
			default:
				m.sayQuiet(quiet)
			}
			m.queue.seeking = false
			return nil
		}})
	}
	return step()
}

// sayQuiet says that nothing has happened for a time, and that faults may be the reason.
func (m *Model) sayQuiet(quiet sm.Time) {
	text, v := "nothing that matters has happened for "+human.Duration(quiet), m.run.View()
	if len(v.Held()) > 0 || slices.ContainsFunc(v.Nodes(), func(n string) bool { return narrate.FaultOn(v, v.Node(n)) != "" }) {
		text += ". To heal all faults, press x and 0"
	}
	m.message.say(text)
}

// goToEvent moves the cursor after the event at position i and selects its machine.
func (m *Model) goToEvent(i int) {
	m.jump(i + 1)
	m.look()
	if id := m.run.Event(i).Machine; id != 0 {
		m.scene.Choose(pane.Select{Machine: id})
	}
}

// jumpToWrite goes to another request. In a scenario, it turns the pages.
func (m *Model) jumpToWrite(dir int) {
	if w := m.walk(); w != nil && !w.IsPlan() {
		m.play(w, w.Turn(m.scene.View.Events(), dir)...)
		return
	}
	if m.run.Joined() {
		m.jumpToAnswer(dir)
		return
	}
	w := m.run.NextWrite(m.scene.View.Events(), dir)
	if w == nil {
		m.sayNone(dir, "write or read")
		return
	}
	m.jump(w.BornEvent() + 1)
	m.look()
	m.pick(w.ID())
}

// jumpToAnswer goes to the end of the next write of real servers. Many of them overlap, so it continues from the one on the screen.
func (m *Model) jumpToAnswer(dir int) {
	t, from := m.run, m.scene.View.Events()
	if on := m.scene.View.Machine(m.scene.Subject); on.Known() && on.Kind().Model() == catalog.Exec {
		if end, ok := t.RestOf(on.Machine); !ok || from <= end {
			from = on.BornEvent() + 1
		}
	}
	w := t.NextWrite(from, dir)
	if w == nil {
		m.sayNone(dir, "write")
		return
	}
	end, ok := t.RestOf(w)
	if !ok {
		end = t.Events()
	}
	m.jump(end)
	m.look()
	m.pick(w.ID())
}

// sayNone says that there is nothing to go to in a direction.
func (m *Model) sayNone(dir int, what string) {
	where := "later"
	if dir < 0 {
		where = "earlier"
	}
	m.message.say("there is no " + where + " " + what)
}

// step advances by a visible instant.
func (m *Model) step() tea.Cmd {
	if m.atNow() {
		return m.do(job{cmd: grammar.Step{N: 1}})
	}
	if m.bugView().before { // the damage can be that nothing happens
		m.jumpToTime(m.bug.After.Now())
		return nil
	}
	m.hop(1)
	return nil
}

// stepThis advances until the selected machine changes its state.
func (m *Model) stepThis() tea.Cmd {
	w := m.scene.Machine()
	if !w.Known() {
		m.message.say("no machine is selected")
		return nil
	}
	if m.atNow() {
		if w.Abandoned() || !w.Open() && len(w.Kind().States()[w.State()].Next) == 0 {
			m.message.say(fmt.Sprintf("%s has finished, so it will not move again", m.scene.Alias.In(narrate.LabelOf(m.scene.View, w.Machine).What)))
			return nil
		}
		return m.do(job{cmd: grammar.Step{Machine: w.Ref()}, late: "this has not changed for a long time"})
	}
	events, ok := m.run.NextMove(w.Machine, m.scene.View.Events())
	if !ok {
		m.message.say("this does not change later")
		return nil
	}
	m.jump(events)
	return nil
}

// fateMax is how long finish waits for the fate of a write, in virtual time.
const fateMax = 30 * time.Second

// finish advances until the selected machine has finished. If it is a write whose client has an
// error already, that is when its entry is committed or lost.
func (m *Model) finish() tea.Cmd {
	w := m.scene.Machine()
	if w.Known() && w.Kind().Model() == catalog.Node { // a node never finishes
		if w = m.scene.View.Machine(m.scene.Subject); !w.Known() || w.Kind().Model() == catalog.Node {
			m.message.say("a node does not finish. Press S to run until it changes")
			return nil
		}
	}
	if !w.Known() {
		m.message.say("no machine is selected")
		return nil
	}
	if m.atNow() {
		if v := m.scene.View; v.Outcome(w.Machine).Fate == replay.FateUndecided && !w.Open() {
			return m.do(job{cmd: grammar.RunUntil{Cond: cond.Not{C: cond.Fate{Machine: w.Ref(), Fate: replay.FateUndecided}}, Timeout: fateMax},
				late: "this write may still take effect: neither its entry nor another one in its place is committed yet"})
		}
		if !w.Open() {
			m.message.say("this has already finished. Press s or space to see what follows")
			return nil
		}
		return m.do(job{cmd: grammar.Finish{Machine: w.Ref()}, late: "this has not finished for a long time"})
	}
	events, ok := m.run.RestOf(w.Machine)
	if !ok || events <= m.scene.View.Events() {
		m.message.say("this does not finish later")
		return nil
	}
	m.jump(events)
	return nil
}
