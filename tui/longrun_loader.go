package tui

import (
	"context"
	"runtime"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/background"
)

// windowLoader loads the parts of a long run that the debugger's window needs. If the moment is not loaded, the screen and the keys wait
// until it is. Near the border of a part, the next one is loaded ahead.
type windowLoader struct {
	clock realClock // required

	window *debugger.Window // required
	part   *replay.Timeline // the window's, as far as the panes know
	seek   debugger.Seek    // its Far is the leg that comes next, or nil

	job   *loadJob         // nil: none
	wait  *background.Task // runs while the user waits
	since time.Time        // when that began
	legs  int              // how many jobs that has taken
	next  []func()
}

func newPaging(c realClock, w *debugger.Window) windowLoader {
	return windowLoader{clock: c, window: w}
}

// loadJob is a load in the background.
type loadJob struct {
	task  *background.Task
	ahead bool // nobody waits for it
	far   bool // it is a leg of the seek
}

// waiting reports whether the user waits for a load.
func (p *windowLoader) waiting() bool { return p.wait.Runs() }

// headerText says so in the header, once that takes a while.
func (p *windowLoader) headerText() string {
	switch {
	case p.clock.Now().Sub(p.since) <= busyShown:
		return ""
	case p.legs > 2 || p.seek.Searches:
		return "searching at " + human.Rounded(p.seek.Near, 0) + ", esc stops"
	}
	return "loading, esc stops"
}

// hold says whether the header offers to stop the load.
func (p *windowLoader) hold() background.InputHold {
	if p.headerText() == "" {
		return background.Brief
	}
	return background.Stoppable
}

// stop cancels the job.
func (p *windowLoader) stop() {
	if p.job != nil {
		p.job.task.End()
		p.job = nil
	}
}

// reset cancels the load, and forgets what has waited for it.
func (p *windowLoader) reset() {
	p.stop()
	p.wait.End()
	*p = windowLoader{clock: p.clock, window: p.window, part: p.part}
}

// seekFar makes the far leg of a seek the next load.
func (p *windowLoader) seekFar(t debugger.Seek) { p.seek = t }

// putOff lets a function wait until the moment is on the screen.
func (p *windowLoader) putOff(next func()) { p.next = append(p.next, next) }

// resumeNext ends the wait, and calls the first function that was put off.
func (p *windowLoader) resumeNext() {
	next := p.next[0]
	p.next = p.next[1:]
	p.wait.End()
	next()
}

// dropNext forgets what was put off.
func (p *windowLoader) dropNext() { p.next = nil }

// beginWait notes that the user waits from now on, for a first leg.
func (p *windowLoader) beginWait(wait *background.Task) {
	p.wait = wait
	p.since = p.clock.Now()
	p.legs = 1
}

// extendWait notes that the user waits for another leg.
func (p *windowLoader) extendWait() { p.legs++ }

// beginLeg replaces the job. The caller gives the new one its task.
func (p *windowLoader) beginLeg(ahead bool) *loadJob {
	p.stop()
	p.job = &loadJob{ahead: ahead, far: p.seek.Far != nil}
	return p.job
}

// endLeg ends a job. It returns false if that was canceled or replaced.
func (p *windowLoader) endLeg(job *loadJob) bool {
	if p.job != job {
		return false
	}
	p.stop()
	if job.far {
		p.seek = debugger.Seek{}
	}
	return true
}

// followWindow takes the window's part. It also returns the one that the panes had until now.
func (p *windowLoader) followWindow() (old, part *replay.Timeline) {
	old, p.part = p.part, p.window.Part()
	return old, p.part
}

// waits reports whether the screen must wait for a load. It needs the tree of subject, which may be 0.
func (p *windowLoader) waits(subject sm.ID) bool {
	return p.seek.Far != nil || !p.window.HasMoment() || p.window.Lacks(subject)
}

// collectGarbage frees the parts that were dropped. Otherwise the heap would grow to twice the size of all of them.
func collectGarbage() tea.Msg {
	runtime.GC()
	return nil
}

// neededSubject returns the subject whose tree must be loaded, or 0. At the end of a growing run, each new event would need another load.
func (m *Model) neededSubject() sm.ID {
	if m.currentBranch().Moment().End && (m.queue.busy || m.timePasses()) {
		return 0
	}
	return m.subjects().wanted()
}

// defaultRequest returns the request on the screen if the user has chosen no subject, or else 0. Its tree is loaded ahead, but only
// while the run is paused.
func (m *Model) defaultRequest() sm.ID {
	if m.subjects().wanted() != 0 || m.queue.busy || m.timePasses() {
		return 0
	}

	if m.display.view == viewTime && m.scene.Subject == 0 { // it compares the selected write with the average
		return m.scene.Selected
	}

	shown := m.scene.View.Machine(m.scene.Subject)
	if !shown.Known() || !catalog.IsCall(shown.Kind().Model()) {
		return 0
	}
	return shown.ID()
}

// timePasses reports whether the moment on the screen keeps changing without a key.
func (m *Model) timePasses() bool {
	b := m.currentBranch()
	growsByItself := b.OnWallClock() && b.Live() || m.dbg.Reading()
	return m.playback.on || b.Moment().End && growsByItself
}

// whenLoaded calls next as soon as the moment is on the screen. It does not if that fails.
func (m *Model) whenLoaded(next func()) {
	if !m.windowLoader.waits(m.neededSubject()) {
		next()
		return
	}
	m.windowLoader.putOff(next)
}

// loadWindows starts the load that is due. If the user has nothing more to wait for, it continues with what has waited.
func (m *Model) loadWindows() {
	p := &m.windowLoader
	for !p.waits(m.neededSubject()) && len(p.next) > 0 {
		p.resumeNext()
		m.updateScene()
	}
	switch waits := p.waits(m.neededSubject()); {
	case waits && (p.job == nil || p.job.ahead):
		if p.waiting() {
			p.extendWait()
		} else {
			p.beginWait(m.work.Start(m.ctx, background.Rules{Hold: p.hold, Stopped: m.stopLoading}))
		}
		m.startLeg(false)
		m.requestFrames()
	case waits:
	case p.waiting():
		p.stop()
		p.wait.End()
		m.loadWindows()
	case p.job != nil:
	case p.window.NearsBorder(m.playback.on), p.window.Lacks(m.defaultRequest()):
		m.startLeg(true)
	}
}

// onLeg takes the result of a load.
func (m *Model) onLeg(job *loadJob, t debugger.Seek) {
	p := &m.windowLoader
	if !p.endLeg(job) {
		return
	}
	if m.message.fail(p.window.Arrive(t, job.ahead)) {
		m.giveUp()
		return
	}
	if m.runSeek(t); t.Err != nil {
		p.dropNext()
	}
	if t.Then != nil {
		m.updateScene()
		t.Then()
	}
}

// stopLoading is giveUp at the user's request.
func (m *Model) stopLoading() {
	m.giveUp()
	m.message.say("interrupted")
}

// giveUp returns to what is on the screen, and drops all that has waited for a load.
func (m *Model) giveUp() {
	m.windowLoader.reset()
	m.dbg.GiveUp()
	m.typed, m.opening = nil, false
	m.playback.stop()
}

// followPart makes all parts of the cockpit let go of a timeline that the window has replaced.
func (m *Model) followPart() {
	old, t := m.windowLoader.followWindow()
	if t == old {
		return
	}
	hasResumed := old != nil && window.SameRun(old, t) // nothing else replaces the timeline of a short run
	if !hasResumed && !m.currentBranch().Whole().Long() {
		return
	}
	m.display.moveToTimeline(t)
	m.liveView.move(t)
	m.timers.move()
	m.changed.move(old, t)
}

// startLeg runs the next leg of the seek or, without one, loads what is around the moment.
func (m *Model) startLeg(ahead bool) {
	p := &m.windowLoader
	subject := m.subjects().wanted()
	if ahead && subject == 0 {
		subject = m.defaultRequest()
	}

	leg := p.seek.Far
	if leg == nil {
		leg = p.window.Around(subject, m.playback.on)
	}

	job := p.beginLeg(ahead)
	job.task = m.startTask(background.Rules{}, func(ctx context.Context) func(bool) {
		seek := leg(ctx)
		return func(bool) {
			if m.onLeg(job, seek); m.currentBranch().Whole().Long() {
				m.spawn(collectGarbage)
			}
		}
	})
}
