package tui

import (
	"fmt"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/background"
	"raftscope/tui/internal/pane"
)

// whenIdle stops a run, and calls f after the commands that are running or waiting. It does not wait for a slow command,
// which may run for hours.
func (m *Model) whenIdle(f func()) {
	m.playback.stop()
	if m.queue.slow() {
		m.sayBusy()
		return
	}
	m.runJob(queuedJob{idle: f})
}

// runTaskWhenIdle is whenIdle for the task that begin returns. j describes it.
func (m *Model) runTaskWhenIdle(j queuedJob, begin func() (debugger.Task, error), then restOfLine) {
	m.whenIdle(func() {
		m.noteFocus()
		task, err := begin()
		if m.message.fail(err) {
			return
		}
		j.task, j.then = task, then
		m.runJob(j)
	})
}

// runCommand is runJob for a command that the user has not typed.
func (m *Model) runCommand(c grammar.Command, j queuedJob) {
	j.Command = c
	m.runJob(j)
}

// runJob runs a job, after the waiting ones.
func (m *Model) runJob(j queuedJob) {
	m.arrive() // what a job changes is no move of the user
	m.keepPresentPage()
	m.queue.count()

	task := j.task
	switch {
	case m.queue.busy:
		if !m.queue.add(j) {
			m.sayBusy()
		}
		m.stats.queued(len(m.queue.waiting))
		return
	case j.idle != nil:
		j.idle()
		return
	case task == nil:
		j.By = m.author()
		var err error
		if task, err = m.queue.commandTask(m.dbg, j.CommandRequest); m.message.fail(err) {
			return
		}
	}
	if !j.pace {
		m.playback.measureAgain() // the command may make the cluster much busier
	}
	running := m.work.Start(m.ctx, background.Rules{Hold: m.queue.hold, Stopped: m.queue.stop})
	m.spawn(m.queue.start(running, j, task))
	m.requestFrames()
}

// onTask finishes a job, and starts the next one.
func (m *Model) onTask(commit taskMsg) {
	j := m.queue.finish()
	m.message.jobEnded()
	said, err := commit(m.queue.stopped)
	if isNew := m.branches[m.currentBranch()] == nil; isNew && j.from != nil {
		m.branch().inherit(j.from)
	}
	if j.task == nil {
		m.message.say(said)
		m.onDone(j, m.queue.result)
		return
	}

	m.updateScene()
	m.message.say(said)
	stopped := m.queue.stopped
	m.queue.forgetStop()
	m.queue.dropKeys()
	switch {
	case stopped && (err != nil || m.message.text == ""):
		m.message.say("interrupted")
	case err != nil:
		m.message.fail(m.queue.withDropped(err))
	}
	if stopped || err != nil {
		m.halt()
		m.typed = nil
		return
	}
	j.then()
	m.nextJob()
}

// onDone is onTask for a command.
func (m *Model) onDone(j queuedJob, r debugger.CommandResult) {
	m.showBreaks()
	m.updateScene()
	if m.currentBranch().Moment().End && !m.scene.Range.Has(m.scene.View.Now()) { // the run has left it
		m.display.setRange(pane.TimeRange{})
	}
	if r.Err == nil && r.Miss == nil {
		m.afterCommand(grammar.Plain(j.Command), r.From)
		if m.display.size.H < heightTall && !grammar.AboutBreakpoints(j.Command) { // else the words confirm it
			m.message.say(m.walkState().Confirm(j.Command))
		}
		m.sayUnhealed(j.Command)
		m.message.say(whyNoSnapshot(m.scene.End, j.Command))
		if !m.walk().IsLesson() { // a learner cannot change its logs
			m.message.say(narrate.ForgedTermsWarning(m.currentBranch().Run(), r.From))
		}
		if c, ok := j.Command.(grammar.Reload); ok {
			m.message.say(narrate.ShortenedLeases(m.scene.End, c))
		}
	}
	if m.succeeded(j, r) && j.after != nil {
		j.after(r)
	}
	if !m.queue.busy {
		m.walk().Idle()
	}
	m.queue.forgetStop()
	m.checkGoal()
	for _, k := range m.queue.takeWaitingKeys() {
		m.press(k)
	}
	m.nextJob()
}

// succeeded says how a command has ended, and reports whether what follows it in its line or page may run.
func (m *Model) succeeded(j queuedJob, r debugger.CommandResult) bool {
	switch {
	case r.Dead != nil, r.Full:
		m.clusterEnded()
	case r.Interrupted:
		m.halt()
		m.message.say("interrupted")
	case r.Miss != nil:
		m.message.say(m.missText(j.KeyWait, *r.Miss))
		return j.quiet
	case r.TimedOut && isStep(j.Command): // time has passed, but raft was only waiting
		if !j.quiet && !j.pace {
			m.message.say("nothing happened for a while, except heartbeats and timers")
		}
		return j.quiet
	case r.TimedOut && j.late != "":
		m.message.say(j.late)
	case r.Err != nil:
		err := m.queue.withDropped(r.Err)
		if w := m.walk(); w.Busy() {
			err = w.Explain(err)
		}
		m.halt()
		m.message.fail(err)
	case r.Hit != nil:
		m.halt()
		m.tellStop(*r.Hit)
		if m.currentBranch().Moment().End { // do not move a user who is looking at the past
			m.showStop(*r.Hit)
		}
		return true
	default:
		if m.queue.stopped && !j.pace {
			m.message.say("interrupted")
		}
		return true
	}
	return false
}

// nextJob starts the first waiting job.
func (m *Model) nextJob() {
	for j, ok := m.queue.next(); ok; j, ok = m.queue.next() {
		m.updateScene()
		m.runJob(j)
	}
}

// halt drops the waiting commands and ends a run.
func (m *Model) halt() {
	m.queue.dropWaiting()
	m.playback.stop()
}

// clusterEnded says that the cluster's process has died, or has filled the memory or the disk. For the latter it opens no dialog, in
// which a key that the user is just typing could discard the run.
func (m *Model) clusterEnded() {
	m.halt()
	report := m.currentBranch().Report()
	if d := report.Dead; d != nil {
		m.message.fail(fmt.Errorf("the cluster's process died: %s%s", d.Reason, facts.TamperingAt(m.scene.End).Postscript()))
		if d.Stacks != "" {
			m.display.dialogs.showText("the cluster's process died: "+d.Reason, d.Stacks)
		}
		return
	}
	what, next := "paused", "The run is recorded in "+report.Recording
	if m.currentBranch().OnWallClock() {
		what = "the cluster has ended"
	}
	if report.DiskFull() { // it says what to do, and saving needs room too
		m.message.fail(fmt.Errorf("%s: %w. Nothing is lost", what, report.Err))
		return
	}
	if !report.Recorded() {
		next = fmt.Sprintf("Press q to save the run and quit, or type: %s", m.dbg.WithUnusedName(debugger.SaveRequest{File: m.src.fileName()}))
	}
	m.message.fail(fmt.Errorf("%s, because %w. %s", what, report.Err, next))
}

// sayBusy says that the running job is in the way, until it ends.
func (m *Model) sayBusy() { m.message.failWhileBusy(m.queue.errBusy()) }

// whyNoSnapshot explains why a new node gets entries although the leader has a snapshot. It is empty for all other commands.
func whyNoSnapshot(v replay.View, done grammar.Command) string {
	add, _ := done.(grammar.Change)
	leader := v.NewestLeader()
	if !add.New || leader == "" {
		return ""
	}
	keptAll := v.Node(leader).Snapshot > 0 && v.LogSpan(leader).First == 1
	if !keptAll {
		return ""
	}
	return fmt.Sprintf("%s needs no snapshot: with %s, %s has kept its whole log. To add a node that needs one, press x on a node, then I",
		add.Node, facts.TrailingLogs(v, leader), leader)
}
