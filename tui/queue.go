package tui

import (
	"context"
	"fmt"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/breaks"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/keys"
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
type finish func(stopped bool) (next func() tea.Cmd, err error)

// followedBy is the finish of a task that leaves nothing behind.
func followedBy(err error, next func() tea.Cmd) finish {
	return func(bool) (func() tea.Cmd, error) { return next, err }
}

// queue runs one job at a time in the background. It keeps the jobs and the keys that must wait for it.
type queue struct {
	clock clock // required

	busy    bool
	stopped bool // the user has interrupted the job, which may finish anyway
	job     job
	cancel  context.CancelFunc
	since   time.Time
	waiting []job
	seeking bool        // the jobs run until something matters
	opening bool        // a small recording is being read
	later   []keys.Verb // of keys that are about the request that the job starts
	typed   []tea.Msg   // while a branch starts, or a small recording is read
}

// doneMsg is the result of a job.
type doneMsg struct{ report Report }

// taskMsg is the result of a job with a task.
type taskMsg struct{ finish finish }

// waitMax is how long a command can run before the header says for how long.
const waitMax = 2 * time.Second

// blocked reports whether a job is running that is not a step of a run.
func (q *queue) blocked() bool { return q.busy && !q.job.pace }

// forking reports whether a branch is starting.
func (q *queue) forking() bool { return q.busy && q.job.forks }

// commanding reports whether a command is running, which will add events.
func (q *queue) commanding() bool { return q.busy && q.job.task == nil }

// slow reports whether a command is running that may take hours.
func (q *queue) slow() bool {
	return q.blocked() && q.commanding() && q.clock.Now().Sub(q.since) > waitMax
}

// busyError says that a command is still running.
type busyError struct{ cmd grammar.Command }

func (e busyError) Error() string {
	return fmt.Sprintf("%s is still running. Press esc to interrupt it", e.cmd)
}

func (q *queue) errBusy() error { return busyError{q.job.cmd} }

// add lets a job wait for the running one. It fails if too many are waiting.
func (q *queue) add(j job) error {
	if len(q.waiting) >= queueMax {
		return q.errBusy()
	}
	q.waiting = append(q.waiting, j)
	return nil
}

// next removes the first waiting job. ok is false if there is none, or if it must still wait.
func (q *queue) next() (j job, ok bool) {
	if q.busy || len(q.waiting) == 0 {
		return job{}, false
	}
	j, q.waiting = q.waiting[0], q.waiting[1:]
	return j, true
}

// start runs a job, whose result is a doneMsg or a taskMsg.
func (q *queue) start(ctx context.Context, j job, c Controller) tea.Cmd {
	ctx, cancel := context.WithCancel(ctx)
	q.busy, q.job, q.cancel, q.since = true, j, cancel, q.clock.Now()
	return guarded(func() tea.Msg {
		defer cancel()
		if j.task != nil {
			return taskMsg{j.task(ctx)}
		}
		return doneMsg{c.Do(ctx, j.cmd)}
	})
}

// interrupt cancels the running job.
func (q *queue) interrupt() {
	if q.busy {
		q.cancel()
		q.stopped = true
	}
}

// outcome is what the report of a command means for the cockpit.
type outcome struct {
	halt bool // the waiting jobs and the run end
	say  string
	err  error
	stop *breaks.Stop         // the breakpoint that was met, or nil
	next func(Report) tea.Cmd // may be nil
}

// end ends the running command. Call settle after its outcome has had its effect.
func (q *queue) end(r Report) (o outcome) {
	j := q.job
	q.busy = false
	switch {
	case r.Dead != nil, r.Full:
		o.halt = true
	case r.Interrupted:
		o.halt, o.say = true, "interrupted"
	case r.TimedOut && isStep(j.cmd): // time has passed, but raft was only waiting
		if j.quiet {
			o.next = j.after
		} else if !j.pace {
			o.say = "nothing happened for a while, except heartbeats and timers"
		}
	case r.TimedOut && j.late != "":
		o.say = j.late
	case r.Err != nil:
		o.halt, o.err = true, q.withDropped(r.Err)
	default:
		if o.next = j.after; r.Stop != nil && r.Stop.Break > 0 {
			o.halt, o.stop = true, r.Stop
		}
		if q.stopped && !j.pace {
			o.say = "interrupted"
		}
	}
	return o
}

// settle returns the verbs that have waited for the command, unless another one has followed it.
func (q *queue) settle() (later []keys.Verb) {
	if !q.busy {
		later, q.later, q.seeking = q.later, nil, false
	}
	return later
}

// endTask ends the running task. It returns what was typed meanwhile, and whether the user has interrupted it.
func (q *queue) endTask() (typed []tea.Msg, stopped bool) {
	typed, stopped = q.typed, q.stopped
	q.busy, q.stopped, q.typed, q.later = false, false, nil, nil
	return typed, stopped
}

// withDropped adds to an error that the waiting commands will not run.
func (q *queue) withDropped(err error) error {
	if !slices.ContainsFunc(q.waiting, func(j job) bool { return !isStep(j.cmd) }) {
		return err
	}
	return fmt.Errorf("%w. What you typed meanwhile did not run", err)
}

// postpone keeps a verb that is about the selected machine, if the running command starts a request that will be
// selected. It returns false if the verb need not wait.
func (q *queue) postpone(v keys.Verb) bool {
	switch v {
	case verbStepThis, verbFinish, verbHold, verbFaults, verbBreak:
		if q.busy && isCall(q.job.cmd) {
			q.later = append(q.later, v)
			return true
		}
	}
	return false
}

// typedMax is how many keys may wait.
const typedMax = 1000

// typeAhead keeps input for the branch that is starting, or for the recording that is opening. It returns false if the message
// must not wait.
func (q *queue) typeAhead(msg tea.Msg) bool {
	if !q.forking() && !q.opening {
		return false
	}
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		if v := globalVerb(msg.String()); v == verbClose && q.forking() || v == verbInterrupt || v == verbSuspend {
			return false
		}
	case tea.PasteMsg:
	case tea.MouseMsg:
		return q.forking() // it points at the old screen
	default:
		return false
	}
	if len(q.typed) < typedMax {
		q.typed = append(q.typed, msg)
	}
	return true
}

// busyShown is how long a command runs before the screen says so.
const busyShown = 300 * time.Millisecond

// doing says what is running, for the header. It is empty as long as the job is quick.
func (q *queue) doing(b Brancher) string {
	switch took := q.clock.Now().Sub(q.since); {
	case !q.busy || took <= busyShown:
	case q.stopped:
		return "stopping, waiting for the cluster"
	case q.job.forks && isWith(q.job.cmd):
		return fmt.Sprintf("repeating the run: %.0f%%, esc stops", 100*b.Progress())
	case q.job.forks:
		return fmt.Sprintf("going back: %.0f%%, esc stops", 100*b.Progress())
	case !q.job.pace:
		return human.Clip(q.job.cmd.String(), commandMax) + runningFor(took) + ", esc stops"
	}
	if q.seeking {
		return "running until something matters, esc stops"
	}
	return ""
}

// runningFor returns how long a command has been running, if it is long. Without visible
// events, this is the only sign of progress.
func runningFor(d time.Duration) string {
	if d < waitMax {
		return ""
	}
	return " for " + d.Truncate(time.Second).String()
}

// isStep reports whether a command advances to the next visible instant.
func isStep(cmd grammar.Command) bool {
	s, ok := cmd.(grammar.Step)
	return ok && s.N == 1
}

func isWith(cmd grammar.Command) bool {
	_, ok := cmd.(command.With)
	return ok
}

// isCall reports whether a command starts a write or a read.
func isCall(cmd grammar.Command) bool {
	switch cmd.(type) {
	case grammar.Write, grammar.Read:
		return true
	}
	return false
}
