package lesson

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/base/plaintext"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Grade says whether a run solves a task.
type Grade struct {
	Solved bool
	Text   string // one line with the reason
}

// Check grades a learner's run, with one Grade for each task. It trusts the events, so the caller must verify them.
// It fails if the run belongs to another lesson.
//
// A task begins when the run has had all of the lesson's commands before it, in order. The learner's own commands may
// be in between. So the run can come from the cockpit, or from a copy of the lesson with another solution.
func (l *Lesson) Check(t *replay.Timeline) (grades []Grade, err error) {
	r := &runGrader{t: t}
	if r.follow([]grammar.Command{l.File.Cluster}); r.lacks != nil {
		return nil, fmt.Errorf("this is not a run of the lesson %s, which begins with: %s", l.Name, r.lacks)
	}
	for i, p := range l.Pages {
		if task := p.Task; task != nil && task.GoesBack { // the run may lack the pages after the first one
			r.at, _ = task.Began(t, 0)
			r.lacks, r.extra = nil, nil
			return append(grades, r.grade(task)), nil
		}
		if p.Solves != nil {
			p.Commands = p.Commands[len(p.Solves.Solution):]
		}
		if r.follow(p.Commands); r.lacks != nil && i == 0 {
			return nil, fmt.Errorf("this is not a run of the lesson %s, whose first slide has: %s", l.Name, r.lacks)
		}
		if p.Task != nil {
			grades, r.extra = append(grades, r.grade(p.Task)), nil
		}
	}
	return grades, nil
}

// quote lists a learner's actions.
func quote(actions []string) string {
	const bytesMax = 300
	return "[" + human.Clip(strings.Join(actions, " ; "), bytesMax) + "]"
}

// runGrader reads a run from its beginning to its end.
type runGrader struct {
	t     *replay.Timeline
	at    int             // events that were read
	lacks grammar.Command // the lesson's first command that the run does not have, or nil
	extra []string        // the learner's actions between the lesson's commands, since the last task
}

// records reports whether an event is a command of the lesson. Earlier releases did not tidy a lesson's notes and accents.
func records(e sm.Event, c grammar.Command) bool {
	return grammar.Records(e.Text, c) || plaintext.TidyString(e.Text) == plaintext.TidyString(grammar.EventText(c))
}

// next returns the position of the next command c, or of any command if c is nil. If there is none, it returns the end
// of the run.
func (r *runGrader) next(c grammar.Command) (at int, ok bool) {
	for at = r.at; at < r.t.Events(); at++ {
		if e := r.t.Event(at); r.t.IsGiven(at) && (c == nil || records(e, r.standard(c, at)[0])) {
			return at, true
		}
	}
	return at, false
}

// standard returns what a run records for a command of the lesson that begins at an event.
func (r *runGrader) standard(c grammar.Command, at int) []grammar.Command {
	if all, err := resolve.Command(r.t.At(at), c); err == nil && !records(r.t.Event(at), c) {
		return all
	}
	return []grammar.Command{c}
}

// pass reads such a command.
func (r *runGrader) pass(c grammar.Command, at int) {
	r.at = at
	for _, part := range r.standard(c, at) {
		if at, ok := r.next(part); ok {
			r.at = at + 1
		}
	}
}

// follow reads on until the run has had some commands of the lesson.
func (r *runGrader) follow(commands []grammar.Command) {
	for _, c := range commands {
		if Silent(c) || r.lacks != nil {
			continue
		}
		if truncate, ok := c.(grammar.Truncate); ok {
			r.followPlan(truncate)
		} else if at, ok := r.next(c); ok {
			r.extra = append(r.extra, Actions(r.t, r.at, at)...)
			r.pass(c, at)
		} else {
			r.lacks = c
		}
	}
}

// followPlan is follow for truncate. In its place, a run has notes with plans, and the commands of these plans.
func (r *runGrader) followPlan(c grammar.Truncate) {
	left, more := 0, true // commands of the current plan; another plan follows
	for ; r.at < r.t.Events() && (left > 0 || more); r.at++ {
		e := r.t.Event(r.at)
		if plan, ok := catalog.ParsePlan(e.Text); ok && e.Type == sm.Note && c.Plan {
			more = false
		} else if ok && e.Type == sm.Note {
			left, more = len(plan.Lines), plan.Depends
		} else if e.Type == sm.Command && left > 0 {
			left--
		}
	}
	if left > 0 || more {
		r.lacks = c
	}
}

func (r *runGrader) grade(task *Task) Grade {
	if r.lacks != nil {
		return Grade{Text: fmt.Sprintf("not reached. The run lacks line %d of the lesson: %s", r.lacks.Position().Line, r.lacks)}
	}
	from, _ := r.next(nil)
	to, gaveUp := r.next(task.GiveUp())
	met, ok := task.Met(r.t, from, to)
	switch {
	case task.Spoiled(r.t.At(from)):
		return Grade{Text: "not solved. Before the task began, its goal already held, or a log was forged."}
	case ok:
		r.at = met
		actions := Actions(r.t, from, met)
		text := fmt.Sprintf("solved %s %s", task.Score(len(actions)), quote(actions))
		if r.extra != nil { // they may have done a part of the work
			text += " Before the task: " + quote(r.extra)
		}
		return Grade{Solved: true, Text: text}
	case gaveUp:
		r.at = to + 1
		for _, c := range task.Steps() { // the learner's copy of the lesson may lack them
			if at, ok := r.next(nil); ok && records(r.t.Event(at), r.standard(c, at)[0]) {
				r.pass(c, at)
			}
		}
		return Grade{Text: "not solved. The learner skipped it, or asked for the solution."}
	case from == to:
		return Grade{Text: "not solved. The run ends where the task begins."}
	}
	if _, found := task.Forbidden(r.t, from, to); found {
		return Grade{Text: "not solved. Forged logs do not count."}
	}
	if missing := task.Missing(r.t.View(), from); missing != "" {
		return Grade{Text: "not solved. At the end, " + missing + "."}
	}
	return Grade{Text: fmt.Sprintf("not solved. This never held: %s", task.Goal)}
}
