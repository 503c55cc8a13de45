// Package background knows what the cockpit is doing while the user keeps typing.
//
// Each piece of work is a [Task] of the one [Owner], which answers three questions for all of them:
//
//	must this key wait?           Owner.Hold
//	what do esc and ctrl+c stop?  Owner.Stop
//	is this result still wanted?  Owner.Follow
//
// For example, the user searches at 17 s, and opens the prompt before there is a hit. The search was asked for a screen without a
// dialog, so Follow ends it. Otherwise its hit would move the moment, and the command would act in the past.
//
// Only the goroutine of the cockpit uses an owner and its tasks. Other goroutines get their contexts.
package background

import (
	"context"
	"slices"
)

// InputHold says what becomes of input while a task runs. A later one includes more.
type InputHold uint8

// The holds. ctrl+c never waits.
const (
	Free      InputHold = iota
	Brief               // keys wait for the screen that is coming, esc too
	Stoppable           // the screen offers esc, which overtakes the waiting keys
	Switching           // another branch is coming, so the mouse points at nothing
)

// Rules say how a task gets along with the user. With the zero value, it only keeps the screen up to date.
type Rules struct {
	// Hold returns what becomes of input now. It may be nil.
	Hold func() InputHold
	// Stopped is called when the user stops the task, after its context has ended. If it is nil, the user cannot.
	Stopped func()
	// Left is called when the task has ended because the user is elsewhere. A task whose result moves the user needs it.
	Left func()
}

// UserPlace is where the user is. It is the type parameter of an owner.
type UserPlace[P any] interface {
	comparable
	// HasScreenOf reports whether both have the same branch and dialog.
	HasScreenOf(P) bool
}

// Task is a piece of work. A nil one has ended.
type Task struct {
	rules  Rules
	ctx    context.Context
	cancel context.CancelFunc
	ended  bool
}

// Context returns the context for the work. It ends when the task is stopped, canceled or ended.
func (t *Task) Context() context.Context { return t.ctx }

// Runs reports whether the task has not ended. One that is stopped or canceled runs until its result has come.
func (t *Task) Runs() bool { return t != nil && !t.ended }

// Cancel asks the work to return soon.
func (t *Task) Cancel() {
	if t != nil {
		t.cancel()
	}
}

// End says that the result has come, or that nobody waits for it.
func (t *Task) End() {
	if t != nil {
		t.ended = true
		t.cancel()
	}
}

// Owner has the running tasks. The zero value has none.
type Owner[P UserPlace[P]] struct {
	tasks    []startedTask[P]
	hasInput bool // since the last Follow
}

// startedTask is a task, and the place that it was asked for.
type startedTask[P any] struct {
	*Task
	asked  P
	placed bool // the message that has started it is handled, so asked is set
}

// Start adds a task. The caller must end it.
func (o *Owner[P]) Start(ctx context.Context, rules Rules) *Task {
	t := &Task{rules: rules}
	t.ctx, t.cancel = context.WithCancel(ctx)
	o.tasks = append(o.running(), startedTask[P]{Task: t})
	return t
}

// running returns a copy, because the functions of a task may start and end others.
func (o *Owner[P]) running() []startedTask[P] {
	return slices.DeleteFunc(slices.Clone(o.tasks), func(r startedTask[P]) bool { return r.ended })
}

// Hold returns the strongest hold of all tasks.
func (o *Owner[P]) Hold() (strongest InputHold) {
	for _, r := range o.tasks {
		if r.Runs() && r.rules.Hold != nil {
			strongest = max(strongest, r.rules.Hold())
		}
	}
	return strongest
}

// Stop stops all that the user can stop. It reports whether there was any.
func (o *Owner[P]) Stop() (stopped bool) {
	for _, r := range o.running() {
		if r.Runs() && r.rules.Stopped != nil {
			r.cancel()
			r.rules.Stopped()
			stopped = true
		}
	}
	return stopped
}

// Input says that the current message comes from the user.
func (o *Owner[P]) Input() { o.hasInput = true }

// Follow ends the tasks that would move a user who has gone elsewhere. Call it after each message, before any result is shown.
// The place also changes by itself, as while a recording loads. Then only another branch or dialog counts.
func (o *Owner[P]) Follow(here P) {
	hasInput := o.hasInput
	o.hasInput = false
	o.tasks = o.running()

	var left []*Task
	for i, r := range o.tasks {
		hasLeft := r.placed && (hasInput && r.asked != here || !r.asked.HasScreenOf(here))
		if hasLeft && r.rules.Left != nil {
			left = append(left, r.Task)
		}
		o.tasks[i] = startedTask[P]{Task: r.Task, asked: here, placed: true}
	}

	for _, t := range left {
		t.End()
		t.rules.Left()
	}
}
