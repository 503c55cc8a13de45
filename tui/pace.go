package tui

import (
	"fmt"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/walk"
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

// set sets the nearest available pace, in visible instants per second. 0 is full speed.
func (p *pace) set(perSecond int) {
	best := len(paces) - 1
	for i, n := range paces {
		if perSecond > 0 && n > 0 && (paces[best] == 0 || abs(n-perSecond) < abs(paces[best]-perSecond)) {
			best = i
		}
	}
	p.step = best
}

func abs(n int) int { return max(n, -n) }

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

// playing reports whether the screen plays what happened on a page.
func (p *pace) playing() bool { return p.on && p.page != (hurry{}) }

// change makes the current run and later ones faster or slower, and returns the command for the new pace.
func (p *pace) change(by int) command.Pace {
	if p.on && p.least > 0 {
		p.set(p.least)
	}
	p.least, p.step = 0, max(0, min(p.step+by, len(paces)-1))
	return command.Pace{PerSecond: paces[p.step]}
}

// start starts a run, and returns its first tick.
func (p *pace) start(live bool, page hurry) paceMsg {
	*p = pace{on: true, live: live, step: p.step, gen: p.gen + 1, far: farMin, page: page}
	return paceMsg{p.gen}
}

// During a task, the learner waits for a result. So the cluster runs at taskRate steps per second for
// each pair of nodes, and stops after taskPatience, which is longer than raft's longest backoff.
const (
	taskRate     = 6
	taskPatience = sm.Time(20 * time.Second)
)

// forTask adapts a run to a learner who waits for the result of a task.
func (p *pace) forTask(now sm.Time, nodes int) {
	if p.until = now + taskPatience; p.step == paceDefault {
		p.least = taskRate * nodes * (nodes - 1) / 2
	}
}

// took adapts the next command at full speed to the real time that the last one took.
func (p *pace) took(d time.Duration) {
	switch {
	case d < farReal/2:
		p.far = min(2*p.far, farMax)
	case d > 2*farReal:
		p.far = max(p.far/2, farMin)
	}
}

// goOn starts or stops a run. In a scenario, it continues to the next page: it runs the
// commands, plays what happened, and skips to the end if it is pressed again.
func (m *Model) goOn() tea.Cmd {
	s, w, paused := m.stage(), m.walk(), !m.pace.on
	readOn := func() bool { return m.display.readOn(m.status()) }
	switch {
	case w != nil && w.Over() && m.moment.end && paused && readOn():
	case s.Playing: // a plan ends before its last page has played
		m.moveTo(moment{end: true})
	case m.branch == m.bug.branch && paused && s.View.Events() < m.run.Events(): // the rest of the page can have thousands of instants
		return m.playFrom(s.View.Events())
	case w.IsLesson() && paused && readOn():
	case w.IsLesson() && paused && s.Behind():
		return m.turn(1)
	case s.Answering():
		return m.play(w, s.HowToAnswer())
	case s.Question() != nil:
		w.LookAround(false)
		m.display.zoom = false
	case w == nil || w.Over() || s.Task() != nil || !paused || !m.atNow():
		return m.runOrStop()
	case !readOn():
		return m.play(w, walk.Next{})
	}
	return nil
}

// A page of a scenario plays in pageSeconds or less, in up to pageRate steps per second.
const (
	pageSeconds = 5
	pageRate    = 20
)

// playFrom goes back to a moment and plays until the present.
func (m *Model) playFrom(events int) tea.Cmd {
	if events >= m.run.Events() {
		return nil
	}
	m.moment = moment{events: events}
	m.look()
	return m.onPace(m.pace.start(false, hurryFrom(m.run, events)))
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
	if m.atNow() && m.queue.blocked() {
		m.message.fail(m.queue.errBusy())
		return nil
	}
	first := m.pace.start(m.atNow(), hurry{})
	if m.stage().Task() != nil && m.atNow() {
		m.pace.forTask(m.scene.Last.Now(), m.display.frame.nodes)
	}
	return m.onPace(first)
}

// changePace changes the speed of the current run and of later ones.
func (m *Model) changePace(by int) {
	if m.settings.keep(m.pace.change(by)); !m.pace.on { // else the header shows it
		m.message.say("pace: " + m.pace.about())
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
	m.message.expire()
	if m.pace.until > 0 && m.scene.Last.Now() > m.pace.until {
		m.pace.on = false
		m.message.say("the clock has stopped, because waiting does not reach the goal. Try something else, or press r to start over")
		return nil
	}
	rate := m.pace.rate()
	if rate == 0 {
		return m.runFast()
	}
	tick := m.after(time.Second/time.Duration(rate), msg)
	if m.atNow() {
		if m.queue.busy {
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
	if m.queue.busy || len(m.queue.waiting) > 0 { // let other commands run first
		return m.after(frameEvery, next)
	}
	began := time.Now()
	return m.do(job{cmd: grammar.Advance{Duration: m.pace.far}, pace: true, after: func(Report) tea.Cmd {
		m.pace.took(time.Since(began))
		return m.onPace(next)
	}})
}

// onward moves the cursor forward by a visible instant, or by several events. It returns
// false if a breakpoint or the end has stopped it.
func (m *Model) onward(events int) bool {
	t, here := m.run, m.scene.View.Events()
	to, ok := t.NextVisible(here, 1)
	if events > 1 {
		to, ok = instantEnd(t, min(here+events, t.Events())), here < t.Events()
	}
	if !ok {
		to = t.Events() // no visible events are left
	}
	if here >= t.Events() && !m.live() {
		m.pace.on = false
		m.message.say(m.cursor().edge(true))
		return false
	}
	if stop, event := m.checkBreaks(here, to); stop != "" {
		m.pace.on = false
		m.goToEvent(event)
		m.message.say(stop)
		return false
	}
	m.moment = m.cursor().at(to)
	if m.moment.end && m.controller != nil {
		m.pace.on = false
		return false
	}
	return true
}
