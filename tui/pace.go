package tui

import (
	"fmt"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/command"
)

// paces are the speeds of a run in visible instants per second. 0 is full speed.
var paces = []int{1, 2, 4, 8, 16, 32, 64, 0}

// paceDefault is the index of the first speed, which a person can follow.
const paceDefault = 2

// pace is the state of a run.
type pace struct {
	on   bool
	live bool          // the cluster is running, else the cursor moves through the past
	step int           // index in paces
	gen  int           // number of the run; ticks of older runs are ignored
	far  time.Duration // virtual time per command at full speed
	page hurry

	least int     // steps per second, until the user changes the pace
	until sm.Time // when the run stops by itself; 0: never
}

// hurry is how fast a page of a scenario is played, so that it does not take too long.
type hurry struct {
	rate   int // steps per second, if this is faster than the pace
	events int // events per step; up to 1: a visible instant
}

// paceMsg says that the next instant is due.
type paceMsg struct{ gen int }

// String returns the pace as the header shows it.
func (p *pace) String() string {
	switch {
	case paces[p.step] == 0:
		return "max"
	case p.page.events > 1:
		return "fast"
	}
	return fmt.Sprintf("%d/s", p.rate())
}

// rate returns the number of steps per second, or 0 at full speed.
func (p *pace) rate() int {
	if paces[p.step] == 0 {
		return 0
	}
	return max(paces[p.step], p.page.rate, p.least)
}

// goOn starts or stops a run. In a scenario, it continues to the next page: it runs the
// commands, plays what happened, and skips to the end if it is pressed again.
func (m *Model) goOn() tea.Cmd {
	w := m.walk()
	switch {
	case w != nil && w.over() && m.moment.end && !m.pace.on && m.readOn():
		return nil
	case m.playing(): // a plan ends before its last page has played
		m.moveTo(moment{end: true})
		return nil
	case m.branch == m.bug.branch && !m.pace.on && m.scene.View.Events() < m.timeline().Events(): // the rest of the page can have thousands of instants
		return m.playFrom(m.scene.View.Events())
	case m.lesson() != nil && !m.pace.on && m.readOn():
		return nil
	case m.lesson() != nil && !m.pace.on && w.shown(m.scene.View.Events()) < w.open-1:
		m.turnPage(1)
		return nil
	case m.answering():
		m.sayHowToAnswer()
		return nil
	case m.question() != nil:
		w.reply.aside, m.zoom = false, false
		return nil
	case w == nil || w.over() || m.task() != nil || !m.live() || m.pace.on || !m.moment.end:
		return m.runOrStop()
	case m.readOn():
		return nil
	}
	return m.nextPage()
}

// playing reports whether the screen plays what happened on a page.
func (m *Model) playing() bool { return m.pace.on && m.pace.page != (hurry{}) }

// A page of a scenario plays in pageSeconds or less, in up to pageRate steps per second.
const (
	pageSeconds = 5
	pageRate    = 20
)

// playFrom goes back to a moment and plays until the present.
func (m *Model) playFrom(events int) tea.Cmd {
	if events >= m.timeline().Events() {
		return nil
	}
	m.moment = moment{events: events}
	m.look()
	return m.start(hurryFrom(m.timeline(), events))
}

// hurryFrom returns how fast to play from a moment to the end.
func hurryFrom(t *replay.Timeline, events int) hurry {
	const steps = pageSeconds * pageRate
	n := 0
	for at, ok := t.NextVisible(events, 1); ok && n <= steps; n++ {
		at, ok = t.NextVisible(at, 1)
	}
	if n > steps {
		return hurry{rate: pageRate, events: (t.Events()-events)/steps + 1}
	}
	return hurry{rate: max(1, (n+pageSeconds-1)/pageSeconds)}
}

// runOrStop starts or stops a run.
func (m *Model) runOrStop() tea.Cmd {
	if m.pace.on {
		m.pace.on = false
		return nil
	}
	if m.atNow() && m.work.busy && !m.work.job.pace {
		m.failBusy()
		return nil
	}
	return m.start(hurry{})
}

func (m *Model) start(page hurry) tea.Cmd {
	m.pace.on, m.pace.live, m.pace.page = true, m.atNow(), page
	m.pace.gen++
	m.pace.far, m.pace.least, m.pace.until = farMin, 0, 0
	if m.task() != nil && m.pace.live {
		m.pace.until = m.scene.Last.Now() + taskPatience
		if m.pace.step == paceDefault {
			m.pace.least = taskRate * m.frame.nodes * (m.frame.nodes - 1) / 2
		}
	}
	return m.onPace(paceMsg{m.pace.gen})
}

// changePace changes the speed of the current run and of later ones.
func (m *Model) changePace(by int) {
	if m.pace.on && m.pace.least > 0 {
		m.setPace(m.pace.least)
	}
	m.pace.least = 0
	m.pace.step = max(0, min(m.pace.step+by, len(paces)-1))
	m.settings.keep(command.Pace{PerSecond: paces[m.pace.step]})
	if !m.pace.on { // else the header shows it
		m.say("pace: " + m.pace.about())
	}
}

func (p *pace) about() string {
	switch n := paces[p.step]; n {
	case 0:
		return "full speed"
	case 1:
		return "1 visible instant per second"
	default:
		return fmt.Sprintf("%d visible instants per second", n)
	}
}

// onPace advances by one visible instant, or by a longer time at full speed.
func (m *Model) onPace(msg paceMsg) tea.Cmd {
	if !m.pace.on || msg.gen != m.pace.gen {
		return nil
	}
	if m.atNow() != m.pace.live { // the user has moved to the past or back
		m.pace.on = false
		return nil
	}
	if time.Since(m.message.since) > messageShown {
		m.message = message{}
	}
	if m.pace.until > 0 && m.scene.Last.Now() > m.pace.until {
		m.pace.on = false
		m.say("the clock has stopped, because waiting does not reach the goal. Try something else, or press r to start over")
		return nil
	}
	rate := m.pace.rate()
	if rate == 0 {
		return m.runFast()
	}
	tick := m.after(time.Second/time.Duration(rate), msg)
	if m.atNow() {
		if m.work.busy {
			return tick
		}
		return tea.Batch(m.do(job{cmd: grammar.Step{N: 1}, pace: true}), tick)
	}
	if !m.onward(max(1, m.pace.page.events)) {
		return nil
	}
	return tick
}

// At full speed, commands advance the cluster by farMin to farMax of virtual time, so that
// each takes about farReal of real time. This is long enough to keep the cluster busy, and
// short enough that space stops it immediately. The recording contains these durations, so
// the run can be repeated exactly.
const (
	farMin  = 10 * time.Millisecond
	farMax  = 30 * time.Second
	farReal = 25 * time.Millisecond
)

// fastEvents is the number of events per frame at full speed in a recording.
const fastEvents = 2000

func (m *Model) runFast() tea.Cmd {
	next := paceMsg{m.pace.gen}
	if !m.atNow() {
		if !m.onward(fastEvents) {
			return nil
		}
		return m.after(frameEvery, next)
	}
	if m.work.busy || len(m.work.queue) > 0 { // let other commands run first
		return m.after(frameEvery, next)
	}
	began := time.Now()
	return m.do(job{cmd: grammar.Advance{Duration: m.pace.far}, pace: true, after: func(Report) tea.Cmd {
		switch took := time.Since(began); {
		case took < farReal/2:
			m.pace.far = min(2*m.pace.far, farMax)
		case took > 2*farReal:
			m.pace.far = max(m.pace.far/2, farMin)
		}
		return m.onPace(next)
	}})
}

// onward moves the cursor forward by a visible instant, or by several events. It returns
// false if a breakpoint or the end has stopped it.
func (m *Model) onward(events int) bool {
	t, here := m.timeline(), m.scene.View.Events()
	to, ok := t.NextVisible(here, 1)
	if events > 1 {
		to, ok = instantEnd(t, min(here+events, t.Events())), here < t.Events()
	}
	if !ok {
		to = t.Events() // no visible events are left
	}
	if here >= t.Events() && !m.live() {
		m.pace.on = false
		m.say(m.edge(true))
		return false
	}
	if hit, met := m.checkBreaks(here, to); met {
		m.pace.on = false
		m.goToEvent(hit.Event)
		m.say(fmt.Sprintf("breakpoint %d (%s): %s", hit.N, hit.Cond, hit.Why))
		return false
	}
	m.moment = m.at(to)
	if m.moment.end && m.controller != nil {
		m.pace.on = false
		return false
	}
	return true
}
