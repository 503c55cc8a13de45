package tui

import (
	"errors"
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/grammar"
	"raftscope/internal/grammar/breaks"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/pane"
)

var errDead = errors.New("the cluster's process has died. You can go back and act there, or undo with u. print log shows its last output")

// whenIdle stops a run, and calls f after the commands that are running or waiting. It does not wait for a slow command,
// which may run for hours.
func (m *Model) whenIdle(f func() tea.Cmd) tea.Cmd {
	m.pace.on = false
	if m.queue.slow() {
		m.message.fail(m.queue.errBusy())
		return nil
	}
	return m.do(job{idle: f})
}

// do runs a command in the cluster, after the waiting ones.
func (m *Model) do(j job) tea.Cmd {
	switch {
	case m.queue.busy:
		m.message.fail(m.queue.add(j))
		m.stats.queued(len(m.queue.waiting))
		return nil
	case j.idle != nil:
		return j.idle()
	case j.task != nil:
	case m.controller == nil:
		m.message.fail(fmt.Errorf("%s: this is a recording, which cannot change", firstWord(j.cmd.String())))
		return nil
	case m.last.Dead != nil:
		m.message.fail(errDead)
		return nil
	}
	if j.events = m.run.Events(); !j.pace {
		m.pace.slices = timeSlices{} // the command may make the cluster much busier
	}
	return tea.Batch(m.queue.start(m.ctx, j, m.controller), m.frames())
}

// onTask finishes a task, and starts the next job.
func (m *Model) onTask(msg taskMsg) (cmd tea.Cmd) {
	typed, stopped := m.queue.endTask()
	m.message.jobEnded()
	next, err := msg.finish(stopped)
	switch {
	case stopped && (err != nil || m.message.text == ""):
		m.message.say("interrupted")
	case err != nil:
		m.message.fail(m.queue.withDropped(err))
	}
	if stopped || err != nil {
		m.halt()
		return nil
	}
	cmd = tea.Batch(next(), m.nextJob())
	return tea.Batch(cmd, m.retype(typed))
}

// retype handles input that has waited.
func (m *Model) retype(typed []tea.Msg) (cmd tea.Cmd) {
	for _, msg := range typed {
		m.look()
		_, more := m.Update(msg)
		cmd = tea.Batch(cmd, more)
	}
	return cmd
}

// onDone shows the result of a command and starts the next job.
func (m *Model) onDone(r Report) (cmd tea.Cmd) {
	j, o := m.queue.job, m.queue.end(r)
	m.message.jobEnded()
	m.last = r
	m.local.sync(r.Breaks, m.scene.View)
	m.showBreaks()
	m.look()
	if r.Err == nil {
		m.finished(j)
		if m.display.size.H < heightTall { // else the words confirm it
			m.message.say(m.stage().Confirm(j.cmd))
		}
	}
	if o.halt {
		m.halt()
	}
	switch {
	case r.Dead != nil, r.Full:
		m.clusterEnded()
	case o.err != nil:
		m.failed(j, o.err)
	case o.stop != nil:
		m.stopped(o.stop)
	}
	m.message.say(o.say)
	if o.next != nil {
		cmd = o.next(r)
	}
	if !m.queue.busy {
		m.walk().Idle()
	}
	m.queue.stopped, m.branches.forked = false, nil
	cmd = tea.Batch(cmd, m.checkGoal())
	for _, v := range m.queue.settle() {
		cmd = tea.Batch(cmd, m.screen().do(v))
	}
	return tea.Batch(cmd, m.nextJob())
}

// failed shows the error of a command. If it was the first one of a branch and was refused, the user is back where it
// was typed.
func (m *Model) failed(j job, err error) {
	b, r := m.branch, m.last
	if r.Refused {
		b.refused(j.events)
		m.scene.Touch()
	}
	if w := m.walk(); w.Busy() {
		err = w.Explain(err)
	}
	if r.Refused && !r.TimedOut && m.branches.forked == b && b.run.Events() == b.shared+1 {
		m.switchTo(b.parent)
		m.branches.takeBack(b)
	}
	m.message.fail(err)
}

// nextJob starts the first waiting job.
func (m *Model) nextJob() (cmd tea.Cmd) {
	for j, ok := m.queue.next(); ok; j, ok = m.queue.next() {
		m.look()
		cmd = tea.Batch(cmd, m.do(j))
	}
	return cmd
}

// finished makes the request that a command has started the subject, or what it will cause. A node
// that could not start comes first.
func (m *Model) finished(j job) {
	j.cmd = grammar.Plain(j.cmd)
	m.watchClient(j.cmd)
	if life := failedStart(m.run, j.events); life != 0 && m.moment.end {
		m.pick(life)
		return
	}
	if kind := causes(j.cmd, m.scene.End); kind != nil {
		m.subjects.awaited = awaited{kind, j.events}
		m.follow()
		return
	}
	if w := m.scene.View.LastExec(); isCall(j.cmd) && m.moment.end && w.Known() {
		m.pick(w.ID())
	}
}

// stopped shows which breakpoint stopped the run, and selects the machine that met it.
func (m *Model) stopped(s *breaks.Stop) {
	if !m.moment.end {
		m.message.say(hitText(s.Break, s.Cond, s.Why))
		return // do not move a user who is looking at the past
	}
	t := m.run
	if n := t.AtSeq(s.Seq).Events(); n > 0 {
		if id := t.Event(n - 1).Machine; id != 0 {
			m.scene.Choose(pane.Select{Machine: id})
			m.showSelected()
		}
	}
	runScreen{m}.showHit(s.Break, s.Cond, s.Why)
}

// interrupt stops whatever is running. It returns false if nothing was.
func (m *Model) interrupt() bool {
	on := m.queue.busy || m.pace.on || m.search.on
	m.queue.interrupt()
	m.halt()
	m.search.stop()
	return on
}

// halt drops the waiting commands and ends a run.
func (m *Model) halt() {
	m.queue.waiting = nil
	m.pace.on = false
}

// clusterEnded says that the cluster's process has died, or has filled the memory or the disk. For the latter it opens no dialog, in
// which a key that the user is just typing could discard the run.
func (m *Model) clusterEnded() {
	m.halt()
	if d := m.last.Dead; d != nil {
		m.local.takeOver()
		m.showBreaks()
		m.message.fail(fmt.Errorf("the cluster's process died: %s", d.Reason))
		m.display.dialogs.showText("the cluster's process died: "+d.Reason, d.Stacks)
		return
	}
	what, next := "paused", "The run is recorded in "+m.last.Recording
	if m.onWallClock() {
		what = "the cluster has ended"
	}
	if m.last.diskFull() { // it says what to do, and saving needs room too
		m.message.fail(fmt.Errorf("%s: %w. Nothing is lost", what, m.last.Err))
		return
	}
	if !m.last.recorded() {
		next = fmt.Sprintf("Press q to save the run and quit, or type: %s", m.branches.withUnusedName(command.Save{File: m.src.fileName()}))
	}
	m.message.fail(fmt.Errorf("%s, because %w. %s", what, m.last.Err, next))
}
