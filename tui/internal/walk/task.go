package walk

import (
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/scenario/lesson"
	"raftscope/replay"
	"raftscope/tui/internal/theme"
)

// GoalMet looks at what has happened since its last call. It reports whether the goal of the open task was met, and
// after how many events. w may be nil.
func (w *Walk) GoalMet(t *replay.Timeline) (events int, ok bool) {
	if !w.IsLesson() || w.Over() || w.open != w.at || w.pages[w.at].Solves == nil || w.events == t.Events() {
		return 0, false
	}
	task := w.pages[w.at].Solves
	if met, ok := task.Met(t, w.events, t.Events()); ok && w.spoiled == "" {
		return met, true
	}
	if _, forged := task.Forbidden(t, w.events, t.Events()); forged {
		w.spoiled = whyUnsolvable(task, t.View(), w.pages[w.at-1].end)
	}
	w.change()
	w.events = t.Events()
	return 0, false
}

// Solved notes that the goal was met after some events. The lesson continues after the author's solution.
func (w *Walk) Solved(t *replay.Timeline, met int) []Action {
	p := &w.pages[w.at]
	began, _ := p.Solves.Began(t, w.pages[w.at-1].end)
	actions := len(lesson.Actions(t, began, met))
	w.result.Solved(p.Solves.N, actions)
	p.verdict, p.solved = answerResult{theme.Done, "Solved " + p.Solves.Score(actions)}, true
	if actions == 0 && p.Solves.GoesBack {
		p.verdict.text = "Solved by going back."
	}
	if t.At(met).Now() < t.View().Now() {
		p.goal = met
	}
	w.done = len(p.Solves.Solution) + 1 // and the goal
	return []Action{ShowMessage(""), ToEnd{}, BeginPage{}}
}

// backToGoal shows the moment at which the learner solved the task of the newest page, because its explanation is about
// that moment. A page that has run more commands, or asks something new, is about the present.
func (w *Walk) backToGoal(p *scenarioPage) []Action {
	if p.end > w.began || p.Question != nil || p.Task != nil {
		p.goal = 0
	}
	if p.goal == 0 {
		return nil
	}
	w.turned = w.at - 1
	p.verdict.text += " The screen shows that moment."
	return []Action{RevisitPage{End: PageEnd{Events: p.goal}, Subject: p.subject}}
}

// Solution returns the page of the newest task up to a moment. fresh is false if that page must start again before
// the author's solution can run. w may be nil.
func (w *Walk) Solution(events int, e AutoRunReason) (number int, fresh bool, err error) {
	number = -1
	for i := 0; w != nil && i < w.at && i <= w.shown(events); i++ {
		if w.pages[i].Task != nil {
			number = i
		}
	}
	switch {
	case number < 0:
		return 0, false, errors.New("solution: there is no task here")
	case e == SolveStepwise && len(w.pages[number].Task.Solution) == 0:
		return 0, false, errors.New("solution: this lesson does not contain one")
	}
	return number, !w.changed && w.open <= number+1, nil
}

// Solve starts the author's solution of the open task.
func (w *Walk) Solve(e AutoRunReason) []Action {
	w.stepwise = e == SolveStepwise
	return []Action{ToEnd{}, BeginPage{}}
}

// whyUnsolvable says why a task that appeared after some events can no longer be solved at a moment. It is empty if it can.
func whyUnsolvable(task *lesson.Task, v replay.View, shown int) string {
	began, ok := task.Began(v.Timeline(), shown)
	if !ok {
		return "You went back too far."
	}
	if task.Spoiled(v.Timeline().At(began)) {
		return "You changed too much before the task began."
	}
	if _, forged := task.Forbidden(v.Timeline(), began, v.Events()); forged {
		return "Forged logs do not count."
	}
	return ""
}

// Unsaved reports whether there is work on a task after the first saved of a branch's events. shown is the walk of the
// branch on the screen.
func (w *Walk) Unsaved(saved, events int, shown *Walk) bool {
	solved := slices.ContainsFunc(w.pages, func(p scenarioPage) bool { return p.solved && p.end > saved })
	if w != shown {
		return solved && w.solved() > shown.solved()
	}
	return solved || !w.Over() && w.pages[w.at].Solves != nil && w.changed && events > saved
}

// solved returns how many tasks the learner has solved.
func (w *Walk) solved() (n int) {
	for _, p := range w.pages {
		if p.solved {
			n++
		}
	}
	return n
}

// Other pages belong to a moment. A task that goes back stays open in the past, and in each branch that begins there.

// goesBack reports whether the newest page has such a task.
func (w *Walk) goesBack() bool {
	return w.at > 0 && w.open == w.at && w.pages[w.at-1].Task != nil && w.pages[w.at-1].Task.GoesBack
}

// keepTask opens such a task in c, the walk of a branch that begins before the task did.
func (w *Walk) keepTask(c *Walk, events int) {
	for number := c.at; number < w.at; number++ {
		if task := w.pages[number].Task; task == nil || !task.GoesBack {
			continue
		}
		c.passOver(number, events)
	}
}

// passOver goes to a page at a moment. That page and those on the way have run in another branch.
func (w *Walk) passOver(number, events int) {
	for i := w.at; i <= number; i++ {
		w.pages[i] = scenarioPage{Page: w.pages[i].Page, begin: events, end: events, elsewhere: true}
	}
	w.at = number + 1
	w.open = w.at
	w.turned = w.open
	w.done = 0
}

// staysFinished reports whether c, the walk of a new branch, would only reopen a task that the learner has left behind.
// A last page often suggests an undo. But if it explains a solution, an undo takes that solution back.
func (w *Walk) staysFinished(c *Walk) bool {
	if !w.Over() || c.Over() || c.spoiled != "" || w.pages[w.at-1].Explains() {
		return false
	}
	task := c.pages[c.at].Solves
	if task == nil {
		return false
	}

	// A learner who has skipped a task can still solve it at its own moment. One that goes back has no such moment.
	return task.GoesBack || len(w.result.Actions) == len(w.source.Tasks)
}

// Undone continues a solution after its undo. The rest of it runs in w, the walk of the new branch, which has some
// events. The task stays open in the old one.
func (w *Walk) Undone(u RunUndo, old *Walk, events int) []Action {
	stepwise, ahead, errand := old.stepwise, old.ahead, old.errand
	old.closeFrom(old.at)
	old.stepwise, old.ahead, old.errand = false, 0, Resume
	if w.spoiled != "" {
		w.stepwise = false
		return []Action{fmt.Errorf("line %d: %s goes back into the first slide, which must stay in the run", u.Cmd.Line, u.Cmd)}
	}
	w.turn(events)
	w.stepwise, w.ahead, w.errand = stepwise, ahead, errand
	w.busy, w.began, w.done, w.changed = true, events, 1, false
	return []Action{ShowMessage(""), GiveUp{w.pages[w.at].Solves.GiveUp()}}
}
