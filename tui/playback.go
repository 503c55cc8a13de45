package tui

import (
	"fmt"
	"strconv"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/debugger/stops"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/walk"
)

// playback is the state of the running clock: its speed, and where it stops.
type playback struct {
	speedSettings

	on        bool
	live      bool       // the cluster is running, else the cursor moves through the past
	step      stepStart  // of the last one
	plays     sm.ID      // the run stops at the end of this machine; may be 0
	gen       int        // number of the run; ticks of older runs are ignored
	slices    timeSlices // unless the speed is in steps
	page      pageSpeed
	recaps    bool // it shows what the cluster has just run, so the scenario's breakpoints have had their hits
	countdown electionCountdown
	lastKey   time.Time // zero until a key is pressed during the run

	least int     // steps per second, until the user changes the pace
	until sm.Time // when the run stops by itself; 0: never
}

// pageSpeed is how fast a page of a scenario is played, so that it does not take too long.
type pageSpeed struct {
	rate   int // steps per second, if this is faster than the pace
	events int // events per step; up to 1: from stop to stop
}

// playbackMsg says that the next instant is due.
type playbackMsg struct{ gen int }

// String returns the pace as the header shows it.
func (p *playback) String() string {
	factor, reached := p.speed.Factor, p.slices.reached
	switch {
	case p.speed == fullSpeed && reached > 0:
		return "max, " + roughFactor(reached)
	case p.speed == fullSpeed:
		return "max"
	case reached > 0 && reached < keepsUp*factor:
		return roughFactor(reached) + " instead of " + prompt.FormatFactor(factor)
	case factor > 0:
		return prompt.FormatFactor(factor)
	case p.page.events > 1:
		return "fast"
	}
	return fmt.Sprintf("%d/s", p.rate())
}

// keepsUp is the part of its factor that a run must reach, or the header says so.
const keepsUp = 0.9

// roughFactor formats a measured factor with two digits.
func roughFactor(f float64) string {
	f, _ = strconv.ParseFloat(strconv.FormatFloat(f, 'e', 1, 64), 64)
	return prompt.FormatFactor(f)
}

// rate returns the number of steps per second, or 0 if the speed is not in steps.
func (p *playback) rate() int {
	if p.speed.PerSecond == 0 {
		return 0
	}
	return max(p.speed.PerSecond, p.page.rate, p.least)
}

// set sets the speed of the current run and of all later ones.
func (p *playback) set(to prompt.Pace) {
	p.useForAll(to)
	p.least, p.slices = 0, timeSlices{}
}

func (p *playback) describeSpeed() string {
	switch {
	case p.speed == fullSpeed:
		return "full speed"
	case p.speed == realTime:
		return "1x, real time"
	case p.speed.Factor > 0:
		return prompt.FormatFactor(p.speed.Factor) + " of real time"
	}
	return human.Count(p.speed.PerSecond, "step") + " per second"
}

// slowMotion reports whether the speed is below real time, so that a person can follow heartbeats.
func (p *playback) slowMotion() bool { return p.speed.Factor > 0 && p.speed.Factor < 1 }

// playing reports whether the screen plays what happened on a page.
func (p *playback) playing() bool { return p.on && p.page != (pageSpeed{}) }

// start starts a run, and returns its first tick.
func (p *playback) start(live bool, page pageSpeed) playbackMsg {
	*p = playback{on: true, live: live, speedSettings: p.speedSettings, gen: p.gen + 1, page: page}
	return playbackMsg{p.gen}
}

// startOperation starts a run that stops at the end of a machine, unless plays is 0.
func (p *playback) startOperation(live bool, plays sm.ID) playbackMsg {
	first := p.start(live, pageSpeed{})
	p.plays = plays
	return first
}

// startPage starts to play a page of some length from the past. See pace.recaps.
func (p *playback) startPage(page pageSpeed, length sm.Time, recaps bool) playbackMsg {
	first := p.start(false, page)
	p.recaps = recaps
	p.countdown.least = length / sm.Time(pageSeconds*time.Second/sliceEvery)
	return first
}

// startLoad runs the cluster under a new load, in real time.
func (p *playback) startLoad() playbackMsg {
	p.switchPurpose(forLoad)
	p.speedSetting = settingOf(realTime)
	return p.start(true, pageSpeed{})
}

// stop ends the run.
func (p *playback) stop() { p.on = false }

// stopInPast ends a run through the past. A cluster keeps running.
func (p *playback) stopInPast() { p.on = p.on && p.live }

// beginStep makes the next step wait until real time has caught up with this one.
func (p *playback) beginStep(now stepStart) { p.step = now }

// skipWait lets the next step begin at once.
func (p *playback) skipWait() { p.step = stepStart{} }

// measureAgain forgets how fast the run has been.
func (p *playback) measureAgain() {
	p.slices = timeSlices{}
	p.skipWait()
}

// noteKey notes that the user has pressed a key, which brings a frame of its own.
func (p *playback) noteKey(now time.Time) { p.lastKey = now }

// During a task, the learner waits for a result. So the cluster runs at taskRate steps per second for
// each pair of nodes, and stops after taskPatience, which is longer than raft's longest backoff.
const (
	taskRate     = 6
	taskPatience = sm.Time(20 * time.Second)
)

// forTask adapts a run to a learner who waits for the result of a task.
func (p *playback) forTask(now sm.Time, nodes int) {
	if p.until = now + taskPatience; p.speed == firstSpeed {
		p.least = taskRate * nodes * (nodes - 1) / 2
	}
}

// goOn starts or stops a run. In a scenario, it continues to the next page: it runs the
// commands, plays what happened, and skips to the end if it is pressed again.
func (m *Model) goOn() {
	s, w, paused := m.walkState(), m.walk(), !m.playback.on
	readOn := func() bool { return m.display.readOn(m.status()) }
	b := m.currentBranch()
	switch {
	case m.spaceTurns():
		if !readOn() {
			m.turnSlide(1)
		}
	case m.talk != nil: // the user has started the clock on a slide
		m.runOrStop()
	case w != nil && w.Over() && b.Moment().End && paused && readOn():
	case s.Playing:
		m.skipPlayback()
	case s.AtHit && paused && w != nil && !s.Behind():
		m.resumePlayback()
	case b == m.bug.branch && paused && s.View.Events() < b.Run().Events(): // the rest of the page can have thousands of instants
		m.playFrom(s.View.Events(), false)
	case w.IsLesson() && paused && readOn():
	case w.IsLesson() && paused && s.Behind():
		m.turnRequest(1)
	case s.AtGoal() && !w.Over():
		m.runWalkActions(w, walk.ToEnd{}, walk.BeginPage{})
	case s.Question() != nil:
		w.LookAround(false)
		m.display.endZoom()
	case w == nil || w.Over() || s.Task() != nil || !paused || !b.AtPresent():
		m.runOrStop()
	case !readOn():
		m.runWalkActions(w, walk.BeginPage{})
	}
}

// A page of a scenario plays in pageSeconds or less, in up to pageRate steps per second.
const (
	pageSeconds = 5
	pageRate    = 20
)

// playFrom goes back to a moment and plays until the present.
func (m *Model) playFrom(events int, recaps bool) {
	if events >= m.currentBranch().Run().Events() {
		return
	}
	m.dbg.Travel(debugger.SeekTo(debugger.Moment{Events: events}))
	m.updateScene()
	m.whenLoaded(func() {
		page := hurryFrom(m.dbg.Window().Part(), events, m.currentBranch().Run().Events())
		m.onPace(m.playback.startPage(page, m.scene.End.Now()-m.scene.View.Now(), recaps))
	})
}

// hurryFrom returns how fast to play from a moment to the end.
func hurryFrom(t *replay.Timeline, events, end int) pageSpeed {
	const steps = pageSeconds * pageRate
	n := 0
	var finder stops.Finder
	for at, ok := finder.Next(t.At(events)); ok && n <= steps; n++ {
		at, ok = finder.Next(at.In(t))
	}
	if n > steps || t.Events() < end {
		return pageSpeed{rate: pageRate, events: (end-events)/steps + 1}
	}
	return pageSpeed{rate: max(1, (n+pageSeconds-1)/pageSeconds)}
}

// runOrStop starts or stops a run.
func (m *Model) runOrStop() { m.runOrStopFor(0) }

// runOrStopFor is runOrStop for a run that stops at the end of a machine. plays may be 0.
func (m *Model) runOrStopFor(plays sm.ID) {
	if m.playback.on {
		m.playback.stop()
		return
	}
	b := m.currentBranch()
	if m.cursor().Follows && b.Moment().End {
		m.leaveTail()
		return
	}
	if b.AtPresent() && m.queue.blocked() {
		m.sayBusy()
		return
	}
	m.subjects().hideRecap()
	m.playback.switchPurpose(m.playbackSituation(plays != 0).purpose())
	first := m.playback.startOperation(b.AtPresent(), plays)
	if m.walkState().Task() != nil && b.AtPresent() {
		m.playback.forTask(m.scene.End.Now(), m.display.frame.nodes)
	}
	m.onPace(first)
}

// changePace changes the speed of the current run, and of later ones with the same purpose.
func (m *Model) changePace(by int) {
	if !m.playback.on { // start from the speed that space would use
		m.playback.switchPurpose(m.playbackSituation(false).purpose())
	}

	m.playback.change(by)
	if !m.playback.on { // else the header shows it
		m.message.say("pace: " + m.playback.describeSpeed())
	}
}

// onPace advances by one step, or by a slice of time.
func (m *Model) onPace(msg playbackMsg) {
	if !m.playback.on || msg.gen != m.playback.gen {
		return
	}
	if m.currentBranch().AtPresent() != m.playback.live { // the user has moved to the past or back
		m.playback.stop()
		return
	}
	if m.windowLoader.waiting() || !m.playback.live && m.cursor().AtBorder() && !m.dbg.Window().Failed() {
		m.sendAfter(frameEvery, msg)
		return
	}
	if m.holdsPace() {
		m.sendAfter(frameEvery, msg)
		return
	}
	m.message.expire()
	if m.playback.until > 0 && m.scene.End.Now() > m.playback.until {
		m.playback.stop()
		m.message.say("the clock has stopped, because waiting does not reach the goal. Try something else, or press r to start over")
		return
	}
	if v := m.scene.View; m.playback.plays != 0 && isOver(v, v.Machine(m.playback.plays)) {
		m.playback.stop()
		return
	}

	m.returnToLoad()
	if m.playback.rate() == 0 {
		m.runSlice(msg)
	} else {
		m.runStep(msg)
	}
}

// silenceMax is the longest time without a stop that steps wait out in the past. It is longer than raft's usual timeouts.
const silenceMax = sm.Time(3 * time.Second)

// afterSilence returns the next stop if a long silence comes first. Steps skip that, so the speeds that + reaches from them do too.
func (m *Model) afterSilence() (_ debugger.Moment, ok bool) {
	c := m.cursor()
	visible, hasMore := c.Part.NextVisible(c.At.Events(), 1)
	if !m.playback.fromSteps || hasMore && c.Part.At(visible).Now()-c.At.Now() <= silenceMax {
		return debugger.Moment{}, false
	}

	stop := c.NextStop()
	return stop, stop.In(c.Part).Now()-c.At.Now() > silenceMax
}

// runStep advances by one step, unless the last one is still ahead of real time. It sends msg when the next one is due.
func (m *Model) runStep(msg playbackMsg) {
	rate := m.playback.rate()
	now := stepStart{m.clock.Now(), m.scene.View.Now()}
	if lead := m.playback.step.lead(now.real, now.virtual); lead > 0 && !m.playback.mayOutrunRealTime() {
		m.sendAfter(min(lead, lagMax), msg) // a command or another speed can end the wait
		return
	}

	wait, watches := time.Second/time.Duration(rate), m.display.showsTimers() && m.playback.page.events <= 1 && m.playback.until == 0
	if m.currentBranch().AtPresent() {
		if m.queue.busy || m.timers.busy { // the reading decides what comes next
			m.sendAfter(min(wait, sliceEvery), msg)
			return
		}
		step := jobOf(m.cursor().Step())
		step.pace = true
		step.KeyWait = debugger.KeyWait{} // a running clock also passes the time in which nothing happens
		if slice := m.playback.countdown.atPresent(&m.scene, rate); watches && slice > 0 {
			step.CommandRequest = debugger.CommandRequest{Command: grammar.Advance{Duration: slice}}
			wait = sliceEvery
		}
		m.playback.beginStep(now)
		m.runJob(step)
		m.sendAfter(wait, msg)
		return
	}
	to := m.cursor().AfterEvents(m.playback.page.events)
	if m.playback.page.events <= 1 {
		to = m.cursor().NextStop()
	}
	if isBorder := to.Events == m.scene.Last.Events() && to.Events < m.scene.End.Events(); isBorder { // the stop is not loaded yet
		wait = frameEvery
	}

	m.playback.beginStep(now)
	_, isSilent := m.afterSilence()
	isFar := time.Duration(to.In(m.scene.View.Timeline()).Now()-now.virtual) > max(wait, sliceEvery)
	switch slice := m.playback.countdown.inPast(&m.scene, rate, to); {
	case watches && slice > 0:
		to, wait = m.cursor().AfterTime(slice), sliceEvery
	case isSilent:
		m.playback.skipWait()
	case isFar && !m.playback.mayOutrunRealTime() && !m.scene.Truncating: // the clock shows the wait
		to, wait = m.cursor().AfterTime(sliceEvery), sliceEvery
	}
	if m.onward(to) {
		m.sendAfter(wait, msg)
	}
}

// fastEvents is the least number of events per frame at full speed in the past. Server logs have hours between them.
const fastEvents = 2000

// runSlice lets a slice of virtual time pass, and sends next when the following one is due. The recording has
// the length of each slice, so the run can be repeated exactly.
func (m *Model) runSlice(next playbackMsg) {
	if m.currentBranch().AtPresent() && (m.queue.busy || len(m.queue.waiting) > 0) { // let other commands run first
		m.sendAfter(frameEvery, next)
		return
	}
	m.playback.skipWait()
	factor, began := m.playback.speed.Factor, m.clock.Now()
	slice := m.playback.slices.next(factor)
	if m.currentBranch().AtPresent() {
		m.runCommand(grammar.Advance{Duration: slice}, queuedJob{pace: true, after: func(debugger.CommandResult) {
			wait := m.playback.slices.passed(slice, factor, began, m.clock.Now())
			if factor == 0 {
				m.onPace(next)
				return
			}
			m.sendAfter(wait, next)
		}})
		return
	}
	c := m.cursor()
	to := c.AfterTime(slice)
	if far := c.AfterEvents(fastEvents); factor == 0 && far.Events > to.Events {
		to = far
	}

	passed := time.Duration(to.In(c.Part).Now() - c.At.Now())
	if stop, ok := m.afterSilence(); ok && stop.Events > to.Events {
		to = stop
		m.message.say("skipped " + human.Duration(stop.In(c.Part).Now()-c.At.Now()) + " in which nothing happened")
	}
	if !m.onward(to) {
		return
	}

	wait := m.playback.slices.passed(passed, factor, began, m.clock.Now())
	if factor == 0 { // no factor may be faster
		wait = min(frameEvery, passed/prompt.PaceMax)
	}
	m.sendAfter(wait, next)
}

// runsInSlices reports whether the cluster runs one slice of time after the other, so that the end of one is always near.
func (m *Model) runsInSlices() bool {
	return m.playback.on && m.playback.live && m.playback.rate() == 0 && !m.queue.blocked() && !m.queue.hasStage()
}

// drawnWithSlice reports whether a message needs no frame, because the end of a later slice brings one.
func (m *Model) drawnWithSlice(msg tea.Msg, endsSlice bool) bool {
	if !m.runsInSlices() {
		return false
	}

	// A key that is held down already shows the run as often as the slices would. More frames would only make it wait for the terminal.
	followsKey := m.clock.Now().Sub(m.playback.lastKey) < sliceEvery
	switch msg.(type) {
	case playbackMsg, frameMsg:
		return true
	case resumeMsg:
		return followsKey
	}
	return endsSlice && followsKey
}

// isPlayedOut reports whether the cursor is after the last event, and neither a cluster nor another process adds more.
func (m *Model) isPlayedOut() bool {
	c := m.cursor()
	return m.scene.View.Events() >= c.Part.Events() && !c.AtBorder() && !c.Follows && !c.Live
}

// onward moves the cursor forward to a moment. It returns false if a breakpoint or the end has stopped it.
func (m *Model) onward(to debugger.Moment) bool {
	t, here := m.dbg.Window().Part(), m.scene.View.Events()
	if m.cursor().AtBorder() { // loading has failed, and the message says why
		m.playback.stop()
		return false
	}
	b := m.currentBranch()
	if here >= t.Events() && m.cursor().Follows { // it has caught up
		m.runSeek(m.cursor().Resume())
		return false
	}
	if m.isPlayedOut() {
		m.playback.stop()
		m.message.say(seekText(m.cursor().Edge(true)))
		return false
	}
	to, endsRange := m.withinRange(to)
	play := m.dbg.Play
	if m.playback.recaps {
		play = m.dbg.PlayScripted
	}
	seek := play(to)
	if seek.Stop != nil {
		m.branch().stopAtHit(m.playback.recaps)
		m.runSeek(seek)
		return false
	}
	if m.dbg.Travel(seek); m.dbg.HasEnabledBreakpoint() { // it may have ignored a hit
		m.showBreaks()
	}
	if endsRange {
		m.message.say("the range ends here")
	}
	if endsRange || b.Moment().End && !b.IsRecording() {
		m.playback.stop()
		return false
	}
	return true
}
