package lesson

import (
	"fmt"
	"iter"
	"regexp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// Task asks the learner to make something happen, with any commands.
type Task struct {
	N        int // its number in the lesson, from 1
	Text     string
	Hint     string // how to do it in the cockpit, or empty
	Goal     cond.Cond
	Solution []grammar.Command      // the author's; empty in a copy for students
	Remarks  map[grammar.Pos]string // the comments above commands of the solution
	GoesBack bool                   // the learner solves it in another branch, and the solution begins with undo

	before  []Page   // up to and including its own
	forged  []string // the forge commands of the lesson before it
	earlier []*Task  // the tasks before it
}

// Began returns the moment from which a run is the learner's work on the task. shown is when the task appeared.
//
// If the task goes back, it is the moment at which the run leaves the lesson's commands. ok is false if the run
// lacks a command of the first page, which sets the scene.
func (task *Task) Began(t *replay.Timeline, shown int) (events int, ok bool) {
	if !task.GoesBack {
		return shown, true
	}
	r, pages := &runGrader{t: t}, task.before
	if at, ok := r.next(nil); ok {
		r.at = at + 1 // the command that starts the cluster
	}
	if len(pages) > 1 {
		r.follow(pages[0].Commands)
		pages = pages[1:]
	}
	events, more := r.next(nil)
	for _, p := range pages {
		for _, c := range p.Commands {
			if Silent(c) {
				continue
			}
			if !more || t.Event(events).Text != r.standard(c, events)[0].String() {
				return events, r.lacks == nil
			}
			r.pass(c, events)
			events, more = r.next(nil)
		}
	}
	return events, r.lacks == nil
}

// Met returns the first moment after from, and up to to, at which the goal holds. Moments are numbers of events. Only
// those count at which a learner can see the cluster: the ends of instants and of commands. Nothing counts after
// a forbidden command.
func (task *Task) Met(t *replay.Timeline, from, to int) (events int, ok bool) {
	to, _ = task.Forbidden(t, from, to)
	for n := from + 1; n <= to; n++ {
		visible := n == to || t.Event(n).Type == sm.Command || t.Event(n).At != t.Event(n-1).At
		if visible && t.At(n).Holds(task.Goal) {
			return n, true
		}
	}
	return 0, false
}

// Forbidden returns the position of the learner's first forge between two moments, or else to. Forged logs can reach
// almost any goal, so they are only allowed if the author needs them too, or mentions them.
func (task *Task) Forbidden(t *replay.Timeline, from, to int) (at int, found bool) {
	if task.allowsForge() {
		return to, false
	}
	for at, c := range commands(t, from, to) {
		if forges(c) && !slices.Contains(task.forged, c.String()) {
			return at, true
		}
	}
	return to, false
}

// allowsForge also reads the task's text, because a copy for students has no solution.
func (task *Task) allowsForge() bool {
	return slices.ContainsFunc(task.Solution, forges) || namesForge.MatchString(task.Text+" "+task.Hint)
}

var namesForge = regexp.MustCompile("`:?forge\\b")

func forges(c grammar.Command) bool { _, ok := c.(grammar.Forge); return ok }

// Spoiled reports whether a task cannot begin at a moment: its goal already holds, or the learner has forged a log.
func (task *Task) Spoiled(v replay.View) bool {
	_, forged := task.Forbidden(v.Timeline(), 0, v.Events())
	return forged && !slices.ContainsFunc(task.earlier, (*Task).allowsForge) || v.Holds(task.Goal)
}

// Steps returns the commands of the solution, without those that only look at the cluster.
func (task *Task) Steps() []grammar.Command {
	return slices.DeleteFunc(slices.Clone(task.Solution), Silent)
}

// StepText returns a step of the solution as the screen lists it. A learner presses space where the author types run until, whose
// condition is in a language that no lesson teaches. So the author's comment takes its place, if there is one.
func (task *Task) StepText(step grammar.Command) string {
	if _, waits := step.(grammar.RunUntil); waits && task.Remarks[step.Position()] != "" {
		return "run the clock"
	}
	return step.String()
}

// SolutionActions returns the number of actions in the solution.
func (task *Task) SolutionActions() (n int) {
	for _, c := range task.Solution {
		if _, undo := c.(grammar.Undo); !undo && grammar.Acts(c) {
			n++
		}
	}
	return n
}

// Score compares the number of actions that solved the task with the author's.
func (task *Task) Score(actions int) string {
	score := "with " + human.Plural(actions, "action") + "."
	if par := task.SolutionActions(); par > 0 {
		score += fmt.Sprintf(" The author needed %d.", par)
	}
	return score
}

// GiveUp returns the note that tells Check that the author's solution follows, not the learner's.
func (task *Task) GiveUp() grammar.Note {
	return grammar.Note{Text: fmt.Sprintf("the solution of task %d follows", task.N)}
}

// Actions returns the commands between two moments that do more than let time pass.
func Actions(t *replay.Timeline, from, to int) (all []string) {
	for _, c := range commands(t, from, to) {
		if grammar.Acts(c) {
			all = append(all, c.String())
		}
	}
	return all
}

// commands yields the commands between two moments, with the positions of their events.
func commands(t *replay.Timeline, from, to int) iter.Seq2[int, grammar.Command] {
	return func(yield func(int, grammar.Command) bool) {
		for _, at := range t.At(to).Commands()[len(t.At(min(from, to)).Commands()):] {
			if c := t.CommandAt(int(at)).Typed; c != nil && t.IsGiven(int(at)) && !yield(int(at), c) {
				return
			}
		}
	}
}
