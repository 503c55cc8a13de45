package tui

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/breaks"
	"raftscope/internal/grammar"
	"raftscope/sm"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// queueMax is how many commands may wait for a running one.
const queueMax = 32

// job is a command for the cluster, or other work that needs it to be paused.
type job struct {
	cmd    grammar.Command
	after  func(Report) tea.Cmd // called after success; may be nil
	pace   bool                 // part of a run
	events int                  // of the run when it began
	quiet  bool                 // a step that only lets time pass has succeeded too
	late   string               // message if the command waits too long; empty: its error

	task  task           // runs in the background in place of cmd, which only names it
	forks bool           // the task starts a branch
	idle  func() tea.Cmd // is called in place of all that; see whenIdle
}

// task is work in the background.
type task func(context.Context) finish

// finish takes over the result of a task, on the cockpit's goroutine. next is not called after an error, or if the user has
// interrupted the task.
type finish func() (next func() tea.Cmd, err error)

// followedBy is the finish of a task that leaves nothing behind.
func followedBy(err error, next func() tea.Cmd) finish {
	return func() (func() tea.Cmd, error) { return next, err }
}

// work is the running command and the queue of waiting ones.
type work struct {
	busy    bool
	stopped bool // the user has interrupted the job, which may finish anyway
	job     job
	cancel  context.CancelFunc
	since   time.Time
	queue   []job
	seeking bool        // the jobs run until something matters
	later   []keys.Verb // of keys that are about the request that the job starts
	typed   []tea.Msg   // while a branch starts
	forked  *branch     // the branch that was started for this job, or nil
}

// typedMax is how many keys may wait.
const typedMax = 1000

// typeAhead keeps input for the branch that is starting. It returns false if the message must not wait.
func (w *work) typeAhead(msg tea.Msg) bool {
	if !w.busy || !w.job.forks {
		return false
	}
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		if v := globalVerb(msg.String()); v == verbClose || v == verbInterrupt || v == verbSuspend {
			return false
		}
	case tea.PasteMsg:
	case tea.MouseMsg:
		return true // it points at the old screen
	default:
		return false
	}
	if len(w.typed) < typedMax {
		w.typed = append(w.typed, msg)
	}
	return true
}

// doneMsg is the result of a job.
type doneMsg struct{ report Report }

// taskMsg is the result of a job with a task.
type taskMsg struct{ finish finish }

var errDead = errors.New("the cluster's process has died. You can go back and act there, or undo with u. print log shows its last output")

// whenIdle stops a run, and calls f after the commands that are running or waiting. It does not wait for a slow command,
// which may run for hours.
func (m *Model) whenIdle(f func() tea.Cmd) tea.Cmd {
	m.pace.on = false
	if j := &m.work.job; m.work.busy && !j.pace && j.task == nil && time.Since(m.work.since) > waitMax {
		m.failBusy()
		return nil
	}
	return m.do(job{idle: f})
}

// waitMax is how long a command can run before the header says for how long.
const waitMax = 2 * time.Second

// do runs a command in the cluster, after the waiting ones.
func (m *Model) do(j job) tea.Cmd {
	switch {
	case m.work.busy && len(m.work.queue) >= queueMax:
		m.failBusy()
		return nil
	case m.work.busy:
		m.work.queue = append(m.work.queue, j)
		m.stats.queued(len(m.work.queue))
		return nil
	case j.idle != nil:
		return j.idle()
	case j.task != nil:
	case m.controller == nil:
		m.fail(fmt.Errorf("%s: this is a recording, which cannot change", firstWord(j.cmd.String())))
		return nil
	case m.last.Dead != nil:
		m.fail(errDead)
		return nil
	}
	j.events = m.timeline().Events()
	ctx, cancel := context.WithCancel(m.ctx)
	m.work.busy, m.work.job, m.work.cancel, m.work.since = true, j, cancel, time.Now()
	controller := m.controller
	return tea.Batch(guarded(func() tea.Msg {
		defer cancel()
		if j.task != nil {
			return taskMsg{j.task(ctx)}
		}
		return doneMsg{controller.Do(ctx, j.cmd)}
	}), m.frames())
}

// ended notes that the job has ended.
func (m *Model) ended() {
	m.work.busy, m.work.cancel = false, nil
	if m.message.busy {
		m.message = message{}
	}
}

// onTask finishes a task, and starts the next job.
func (m *Model) onTask(msg taskMsg) (cmd tea.Cmd) {
	m.ended()
	typed := m.work.typed
	next, err := msg.finish()
	stopped := m.work.stopped
	m.work.stopped, m.work.typed, m.work.later = false, nil, nil
	switch {
	case stopped && (err != nil || m.message.text == ""):
		m.say("interrupted")
	case err != nil:
		m.fail(m.work.withDropped(err))
	}
	if stopped || err != nil {
		m.halt()
		return nil
	}
	cmd = tea.Batch(next(), m.nextJob())
	for _, msg := range typed {
		m.look()
		_, more := m.Update(msg)
		cmd = tea.Batch(cmd, more)
	}
	return cmd
}

// onDone shows the result of a job and starts the next one.
func (m *Model) onDone(msg doneMsg) tea.Cmd {
	j, r := m.work.job, msg.report
	m.ended()
	m.last = r
	m.syncBreaks()
	m.look()
	if r.Err == nil {
		m.finished(j)
		m.confirm(j.cmd)
	}
	var cmd tea.Cmd
	switch {
	case r.Dead != nil:
		m.halt()
		m.died(r.Dead)
	case r.Full:
		m.outOfMemory()
	case r.Interrupted:
		m.halt()
		m.say("interrupted")
	case r.TimedOut && isStep(j.cmd): // time has passed, but raft was only waiting
		if j.quiet {
			cmd = j.after(r)
		} else if !j.pace {
			m.say("nothing happened for a while, except heartbeats and timers")
		}
	case r.TimedOut && j.late != "":
		m.say(j.late)
	case r.Err != nil:
		r.Err = m.work.withDropped(r.Err)
		m.halt()
		if r.Refused {
			m.refused(j)
		}
		if w := m.walk(); w != nil && w.busy {
			r.Err = m.pageError(w, r.Err)
		}
		if r.Refused && !r.TimedOut {
			m.unfork()
		}
		m.fail(r.Err)
	default:
		if r.Stop != nil && r.Stop.Break > 0 {
			m.halt()
			m.stopped(r.Stop)
		}
		if m.work.stopped && !j.pace {
			m.say("interrupted")
		}
		if j.after != nil {
			cmd = j.after(r)
		}
	}
	if w := m.walk(); w != nil && !m.work.busy {
		w.busy = false
	}
	m.work.stopped, m.work.forked = false, nil
	cmd = tea.Batch(cmd, m.checkGoal())
	m.work.seeking = m.work.seeking && m.work.busy
	if later := m.work.later; !m.work.busy && later != nil {
		m.work.later = nil
		for _, v := range later {
			cmd = tea.Batch(cmd, m.verb(v))
		}
	}
	return tea.Batch(cmd, m.nextJob())
}

// withDropped adds to an error that the waiting commands will not run.
func (w *work) withDropped(err error) error {
	if !slices.ContainsFunc(w.queue, func(j job) bool { return !isStep(j.cmd) }) {
		return err
	}
	return fmt.Errorf("%w. What you typed meanwhile did not run", err)
}

// nextJob starts the first waiting job.
func (m *Model) nextJob() (cmd tea.Cmd) {
	for !m.work.busy && len(m.work.queue) > 0 {
		next := m.work.queue[0]
		m.work.queue = m.work.queue[1:]
		m.look()
		cmd = tea.Batch(cmd, m.do(next))
	}
	return cmd
}

// refused remembers that the cluster refused the newest command. The events do not tell: a command is
// recorded before it runs. If something happened after it, it was not refused, but failed later.
func (m *Model) refused(j job) {
	t := m.timeline()
	if last := t.Events() - 1; last >= j.events && t.Event(last).Type == sm.Command {
		m.refusals = append(m.refusals, last)
		m.touch()
	}
}

// isStep reports whether a command advances to the next visible instant.
func isStep(cmd grammar.Command) bool {
	s, ok := cmd.(grammar.Step)
	return ok && s.N == 1
}

// waits reports whether a verb must wait for the running command: it is about the selected
// machine, and the command starts a request that will be selected.
func (w *work) waits(v keys.Verb) bool {
	switch v {
	case verbStepThis, verbFinish, verbHold, verbFaults, verbBreak:
		return w.busy && isCall(w.job.cmd)
	}
	return false
}

// isCall reports whether a command starts a write or a read.
func isCall(cmd grammar.Command) bool {
	switch cmd.(type) {
	case grammar.Write, grammar.Read:
		return true
	}
	return false
}

// finished makes the request that a command has started the subject, or what it will cause. A node
// that could not start comes first.
func (m *Model) finished(j job) {
	if life := failedStart(m.timeline(), j.events); life != 0 && m.moment.end {
		m.pick(life)
		return
	}
	if kind := causes(j.cmd, m.scene.Last); kind != nil {
		m.awaited = awaited{kind, j.events}
		m.follow()
		return
	}
	if w := m.scene.View.LastExec(); isCall(j.cmd) && m.moment.end && w.Known() {
		m.pick(w.ID())
	}
}

// stopped shows which breakpoint stopped the run, and selects the machine that met it.
func (m *Model) stopped(s *breaks.Stop) {
	m.say(fmt.Sprintf("breakpoint %d (%s): %s", s.Break, s.Cond, s.Why))
	if !m.moment.end {
		return // do not move a user who is looking at the past
	}
	t := m.timeline()
	if n := t.AtSeq(s.Seq).Events(); n > 0 {
		if id := t.Event(n - 1).Machine; id != 0 {
			m.choose(pane.Select{Machine: id})
			m.showSelected()
		}
	}
}

// interrupt stops whatever is running. It returns false if nothing was.
func (m *Model) interrupt() bool {
	on := m.work.busy || m.pace.on || m.search.on
	if m.work.cancel != nil {
		m.work.cancel()
		m.work.stopped = true
	}
	m.halt()
	m.search.stop()
	return on
}

// halt drops the waiting commands and ends a run.
func (m *Model) halt() {
	m.work.queue = nil
	m.pace.on = false
}
