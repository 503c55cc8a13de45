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

// paging loads the parts of a long run that the debugger's window needs. If the moment is not loaded, the screen and the keys wait
// until it is. Near the border of a part, the next one is loaded ahead.
type paging struct {
	clock clock // required

	window *debugger.Window // required
	part   *replay.Timeline // the window's, as far as the panes know
	seek   debugger.Seek    // its Far is the leg that comes next, or nil

	job   *loadJob         // nil: none
	wait  *background.Task // runs while the user waits
	since time.Time        // when that began
	legs  int              // how many jobs that has taken
	next  []func()
}

func newPaging(c clock, w *debugger.Window) paging { return paging{clock: c, window: w} }

// loadJob is a load in the background.
type loadJob struct {
	task  *background.Task
	ahead bool // nobody waits for it
	far   bool // it is a leg of the seek
}

// waiting reports whether the user waits for a load.
func (p *paging) waiting() bool { return p.wait.Runs() }

// doing says so in the header, once that takes a while.
func (p *paging) doing() string {
	switch {
	case p.clock.Now().Sub(p.since) <= busyShown:
		return ""
	case p.legs > 2 || p.seek.Searches:
		return "searching at " + human.Rounded(p.seek.Near, 0) + ", esc stops"
	}
	return "loading, esc stops"
}

// hold says whether the header offers to stop the load.
func (p *paging) hold() background.Hold {
	if p.doing() == "" {
		return background.Brief
	}
	return background.Stoppable
}

// stop cancels the job.
func (p *paging) stop() {
	if p.job != nil {
		p.job.task.End()
		p.job = nil
	}
}

// reset cancels the load, and forgets what has waited for it.
func (p *paging) reset() {
	p.stop()
	p.wait.End()
	*p = paging{clock: p.clock, window: p.window, part: p.part}
}

// seekFar makes the far leg of a seek the next load.
func (p *paging) seekFar(t debugger.Seek) { p.seek = t }

// putOff lets a function wait until the moment is on the screen.
func (p *paging) putOff(next func()) { p.next = append(p.next, next) }

// resumeNext ends the wait, and calls the first function that was put off.
func (p *paging) resumeNext() {
	next := p.next[0]
	p.next = p.next[1:]
	p.wait.End()
	next()
}

// dropNext forgets what was put off.
func (p *paging) dropNext() { p.next = nil }

// beginWait notes that the user waits from now on, for a first leg.
func (p *paging) beginWait(wait *background.Task) {
	p.wait = wait
	p.since = p.clock.Now()
	p.legs = 1
}

// extendWait notes that the user waits for another leg.
func (p *paging) extendWait() { p.legs++ }

// beginLeg replaces the job. The caller gives the new one its task.
func (p *paging) beginLeg(ahead bool) *loadJob {
	p.stop()
	p.job = &loadJob{ahead: ahead, far: p.seek.Far != nil}
	return p.job
}

// endLeg ends a job. It returns false if that was canceled or replaced.
func (p *paging) endLeg(job *loadJob) bool {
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
func (p *paging) followWindow() (old, part *replay.Timeline) {
	old, p.part = p.part, p.window.Part()
	return old, p.part
}

// waits reports whether the screen must wait for a load. It needs the tree of subject, which may be 0.
func (p *paging) waits(subject sm.ID) bool {
	return p.seek.Far != nil || !p.window.HasMoment() || p.window.Lacks(subject)
}

// collect frees the parts that were dropped. Otherwise the heap would grow to twice the size of all of them.
func collect() tea.Msg {
	runtime.GC()
	return nil
}

// neededSubject returns the subject whose tree must be loaded, or 0. At the end of a growing run, each new event would need another load.
func (m *Model) neededSubject() sm.ID {
	if m.current().Moment().End && (m.queue.busy || m.timePasses()) {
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
	b := m.current()
	growsByItself := b.OnWallClock() && b.Live() || m.dbg.Reading()
	return m.pace.on || b.Moment().End && growsByItself
}

// whenLoaded calls next as soon as the moment is on the screen. It does not if that fails.
func (m *Model) whenLoaded(next func()) {
	if !m.paging.waits(m.neededSubject()) {
		next()
		return
	}
	m.paging.putOff(next)
}

// page starts the load that is due. If the user has nothing more to wait for, it continues with what has waited.
func (m *Model) page() {
	p := &m.paging
	for !p.waits(m.neededSubject()) && len(p.next) > 0 {
		p.resumeNext()
		m.look()
	}
	switch waits := p.waits(m.neededSubject()); {
	case waits && (p.job == nil || p.job.ahead):
		if p.waiting() {
			p.extendWait()
		} else {
			p.beginWait(m.work.Start(m.ctx, background.Rules{Hold: p.hold, Stopped: m.stopLoading}))
		}
		m.startLeg(false)
		m.frames()
	case waits:
	case p.waiting():
		p.stop()
		p.wait.End()
		m.page()
	case p.job != nil:
	case p.window.NearsBorder(m.pace.on), p.window.Lacks(m.defaultRequest()):
		m.startLeg(true)
	}
}

// onLeg takes the result of a load.
func (m *Model) onLeg(job *loadJob, t debugger.Seek) {
	p := &m.paging
	if !p.endLeg(job) {
		return
	}
	if m.message.fail(p.window.Arrive(t, job.ahead)) {
		m.giveUp()
		return
	}
	if m.take(t); t.Err != nil {
		p.dropNext()
	}
	if t.Then != nil {
		m.look()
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
	m.paging.reset()
	m.dbg.GiveUp()
	m.typed, m.opening = nil, false
	m.pace.stop()
}

// followPart makes all parts of the cockpit let go of a timeline that the window has replaced.
func (m *Model) followPart() {
	old, t := m.paging.followWindow()
	if t == old {
		return
	}
	hasResumed := old != nil && window.SameRun(old, t) // nothing else replaces the timeline of a short run
	if !hasResumed && !m.current().Whole().Long() {
		return
	}
	m.display.move(t)
	m.watch.move(t)
	m.timers.move()
	m.changed.move(old, t)
}

// startLeg runs the next leg of the seek or, without one, loads what is around the moment.
func (m *Model) startLeg(ahead bool) {
	p := &m.paging
	subject := m.subjects().wanted()
	if ahead && subject == 0 {
		subject = m.defaultRequest()
	}

	leg := p.seek.Far
	if leg == nil {
		leg = p.window.Around(subject, m.pace.on)
	}

	job := p.beginLeg(ahead)
	job.task = m.launch(background.Rules{}, func(ctx context.Context) func(bool) {
		seek := leg(ctx)
		return func(bool) {
			if m.onLeg(job, seek); m.current().Whole().Long() {
				m.spawn(collect)
			}
		}
	})
}
