package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/base/progress"
	"raftscope/internal/debugger"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/background"
)

// queueMax is how many commands may wait for a running one.
const queueMax = 32

// queuedJob is a command for the cluster, or other work that needs it to be paused. Exactly one of Command, task and idle is set.
type queuedJob struct {
	debugger.CommandRequest
	after func(debugger.CommandResult) // called after success; may be nil
	pace  bool                         // part of a run
	quiet bool                         // a step that only lets time pass, or a wait that misses, has succeeded too
	late  string                       // message if a command without a Wait takes too long; empty: its error

	task  debugger.Task
	label string       // names the task
	forks bool         // the task starts a branch
	from  *branchState // whose pages and subjects that gets; may be nil
	then  restOfLine   // called after the task, unless it has failed or the user has interrupted it

	idle func() // see whenIdle

	holdsKeys bool // what later keys mean depends on it
}

// name returns what the user waits for.
func (j queuedJob) name() string {
	if j.task != nil {
		return j.label
	}
	return cmp.Or(j.Typed, j.Command.String())
}

// readOnlyTask returns the task for work that changes nothing in the debugger.
func readOnlyTask(work func(context.Context) error) debugger.Task {
	return func(ctx context.Context) debugger.TaskCommit { return debugger.Failed(work(ctx)) }
}

// jobQueue runs one job at a time in the background. It keeps the jobs that must wait for it.
type jobQueue struct {
	clock realClock // required

	busy    bool
	stopped bool // the user has interrupted the job, which may finish anyway
	job     queuedJob
	result  debugger.CommandResult // of its command
	running *background.Task
	asked   int // how many jobs, including those that have ended
	since   time.Time
	meter   progress.Meter
	waiting []queuedJob
	later   []*keyBinding // keys that are about the request that the job starts
}

// taskMsg is the result of a job.
type taskMsg debugger.TaskCommit

// waitMax is how long a command can run before the header says for how long.
const waitMax = 2 * time.Second

// blocked reports whether a job is running that is not a step of a run.
func (q *jobQueue) blocked() bool { return q.busy && !q.job.pace }

// hasStage reports whether the job is in a stage that can take long. Even a step of a run may first have to start a cluster.
func (q *jobQueue) hasStage() bool {
	_, ok := q.meter.Read()
	return ok
}

// forking reports whether a branch is starting.
func (q *jobQueue) forking() bool { return q.busy && q.job.forks }

// hold says whether keys must wait for the running job, or for a later one.
func (q *jobQueue) hold() background.InputHold {
	holdsKeys := q.job.holdsKeys || slices.ContainsFunc(q.waiting, func(j queuedJob) bool { return j.holdsKeys })
	switch {
	case q.job.forks:
		return background.Switching
	case !holdsKeys:
		return background.Free
	case q.headerText() == "":
		return background.Brief
	}
	return background.Stoppable
}

// stop notes that the user has interrupted the job.
func (q *jobQueue) stop() { q.stopped = true }

// forgetStop ends the user's interruption, once the end of the job has been handled.
func (q *jobQueue) forgetStop() { q.stopped = false }

// isRunningCommand reports whether a command is running, which will add events.
func (q *jobQueue) isRunningCommand() bool { return q.busy && q.job.task == nil }

// delaysCall reports whether a write or a read is waiting for the running job.
func (q *jobQueue) delaysCall() bool {
	return q.busy && slices.ContainsFunc(q.waiting, func(j queuedJob) bool { return isCall(j.Command) })
}

// slow reports whether a command is running that may take hours.
func (q *jobQueue) slow() bool {
	return q.blocked() && q.isRunningCommand() && q.clock.Now().Sub(q.since) > waitMax
}

func (q *jobQueue) errBusy() error {
	return fmt.Errorf("%s is still running. Press esc to interrupt it", q.job.name())
}

// count notes that a job is asked for, whether it runs, waits or is refused.
func (q *jobQueue) count() { q.asked++ }

// add lets a job wait, unless too many do.
func (q *jobQueue) add(j queuedJob) (ok bool) {
	if ok = len(q.waiting) < queueMax; ok {
		q.waiting = append(q.waiting, j)
	}
	return ok
}

// next removes the first waiting job. ok is false if there is none, or if it must still wait.
func (q *jobQueue) next() (j queuedJob, ok bool) {
	if q.busy || len(q.waiting) == 0 {
		return queuedJob{}, false
	}
	j, q.waiting = q.waiting[0], q.waiting[1:]
	return j, true
}

// dropWaiting drops the jobs that have not begun.
func (q *jobQueue) dropWaiting() { q.waiting = nil }

// commandTask returns the task for a command. The queue has its result once it has ended.
func (q *jobQueue) commandTask(d *debugger.Debugger, r debugger.CommandRequest) (debugger.Task, error) {
	return d.Command(r, &q.result)
}

// start runs the task of a job, whose result is a taskMsg.
func (q *jobQueue) start(running *background.Task, j queuedJob, task debugger.Task) tea.Cmd {
	q.busy = true
	q.running = running
	q.job = j
	q.since = q.clock.Now()

	ctx := progress.With(running.Context(), &q.meter)
	return catchPanic(func() tea.Msg { return taskMsg(task(ctx)) })
}

// finish ends the running job, and returns it.
func (q *jobQueue) finish() queuedJob {
	q.busy = false
	q.running.End()
	return q.job
}

// delayKey lets a key wait for the request that the job starts.
func (q *jobQueue) delayKey(k *keyBinding) { q.later = append(q.later, k) }

// dropKeys drops the keys that wait for a request.
func (q *jobQueue) dropKeys() { q.later = nil }

// takeWaitingKeys returns the keys that have waited for the command, unless another one has followed it.
func (q *jobQueue) takeWaitingKeys() (later []*keyBinding) {
	if !q.busy {
		later, q.later = q.later, nil
	}
	return later
}

// withDropped adds to an error that the waiting commands will not run.
func (q *jobQueue) withDropped(err error) error {
	if !slices.ContainsFunc(q.waiting, func(j queuedJob) bool { return !isStep(j.Command) }) {
		return err
	}
	return fmt.Errorf("%w. What you typed meanwhile did not run", err)
}

// busyShown is how long a command runs before the screen says so.
const busyShown = 300 * time.Millisecond

// headerText says what is running, for the header. It is empty as long as the job is quick.
func (q *jobQueue) headerText() string {
	stage, hasStage := q.meter.Read()
	switch took := q.clock.Now().Sub(q.since); {
	case !q.busy || took <= busyShown:
	case q.stopped:
		return "stopping, waiting for the cluster"
	case q.job.forks:
		return fmt.Sprintf("%s: %d%%, esc stops", q.job.label, stage.Percent)
	case hasStage:
		return fmt.Sprintf("%s: %d%%, esc stops", stage.Doing, stage.Percent)
	case !q.job.pace:
		return human.Clip(q.job.name(), commandMax) + runningFor(took) + ", esc stops"
	}
	return ""
}

// runningFor returns how long a command has been running, if it is long. Without visible
// events, this is the only sign of progress.
func runningFor(d time.Duration) string {
	if d < waitMax {
		return ""
	}
	return " (" + d.Truncate(time.Second).String() + " so far)"
}

// isStep reports whether a command advances to the next visible instant.
func isStep(cmd grammar.Command) bool {
	s, ok := cmd.(grammar.Step)
	return ok && s.N == 1
}

// isCall reports whether a command starts a write or a read.
func isCall(cmd grammar.Command) bool {
	switch cmd.(type) {
	case grammar.Write, grammar.Read:
		return true
	}
	return false
}
