package walk

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/explain/history"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// errChanged replaces the error of a page that the learner has caused.
var errChanged = errors.New("you changed the cluster, so this slide no longer fits. Press r to start it again")

// Start runs a lesson up to the page at which the learner left it, or its first page. Other walks wait for the user.
func (w *Walk) Start() []Action {
	if !w.IsLesson() || len(w.pages) == 0 || w.isResumed {
		return nil
	}
	w.ahead = max(1, min(w.result.Pages, len(w.pages)))
	for i, p := range w.pages[:w.ahead] {
		if p.Task != nil && len(w.result.Actions) > 0 { // the new run would lack the learner's solution
			w.ahead = i + 1
			break
		}
	}
	return []Action{BeginPage{}}
}

// Hurry makes the next page run without being played.
func (w *Walk) Hurry(e AutoRunReason) { w.ahead, w.errand = w.at+1, e }

// Begin shows the next page, in a run that has some events so far, and starts its commands.
func (w *Walk) Begin(events int) (all []Action) {
	p := &w.pages[w.at]
	w.busy, w.began = true, events
	if events != w.events {
		w.change()
	}
	if w.IsOnStill() {
		all = append(all, ShowView{AfterStill: true})
		w.held = 0
	}
	if w.open > w.at {
		return append(all, ContinuePage{})
	}
	w.turn(events)
	w.spoiled = ""
	switch {
	case p.Solves == nil && w.lesson:
		all = append(all, p.show)
	case p.Solves == nil || p.solved:
	case !p.Solves.GoesBack || p.Unsolved():
		return append(all, GiveUp{p.Solves.GiveUp()})
	case w.stepwise: // undo would remove the note of GiveUp, so that comes later
		w.busy = false
		return all
	}
	return append(all, ContinuePage{})
}

// GaveUp continues after the note in the run that the author's solution follows.
func (w *Walk) GaveUp(events int) []Action {
	if w.events = events; w.stepwise {
		return nil
	}
	return []Action{ContinuePage{}}
}

// Continue goes through the current page up to its next command for the cluster, unless the user has stopped it. If a
// command fails or is interrupted, the next call tries it again. A failed expectation does not stop the walk, as in a
// run of the scenario.
func (w *Walk) Continue(last replay.View, stopped bool) (all []Action) {
	p := &w.pages[w.at]
	w.events = last.Timeline().Events()
	for ; w.done < len(p.Commands); w.done++ {
		p.ran(w.done, w.events)
		if err := w.resolve(p, last); err != nil {
			w.busy = false
			return append(all, w.Explain(err))
		}
		switch c := p.Commands[w.done].(type) {
		case grammar.Expect:
			all = append(all, w.expect(p, c, last))
		case grammar.Print:
			all = append(all, w.pointAt(p, c, last))
		case grammar.Undo:
			w.busy = false
			return append(all, ToEnd{}, RunUndo{c})
		default:
			if stopped {
				return all
			}
			if w.stepwise && w.events > w.began && w.done < len(p.Solves.Solution) {
				return append(all, PlayEvents{w.began})
			}
			typed := w.typed[c.Position()]
			continues := typed != "" && w.done > 0 && p.Commands[w.done-1].Position() == c.Position()
			return append(all, RunCommand{Cmd: c, Typed: typed, Continues: continues})
		}
	}
	return append(all, FinishPage{})
}

// resolve replaces the next command of a page with its standard form.
func (w *Walk) resolve(p *scenarioPage, last replay.View) error {
	c := p.Commands[w.done]
	if _, deferred := c.(grammar.Deferred); !grammar.DependsOnState(c) || !deferred && w.changed { // the learner may have done it already
		return nil
	}
	standard, err := resolve.Command(last, c)
	if err == nil {
		w.keepWords(c)
		p.Commands = slices.Concat(p.Commands[:w.done], standard, p.Commands[w.done+1:])
	}
	return err
}

func (w *Walk) keepWords(c grammar.Command) {
	if w.typed == nil {
		w.typed = map[grammar.Pos]string{}
	}
	if _, deferred := c.(grammar.Deferred); deferred {
		w.typed[c.Position()] = c.String()
	}
}

// Ran continues after a command has succeeded.
func (w *Walk) Ran(r RunCommand) []Action {
	if w.done++; grammar.Acts(r.Cmd) { // after its first event, it only waits
		w.pages[w.at].ran(w.done, w.events+1)
	}
	return []Action{ContinuePage{}}
}

func (w *Walk) expect(p *scenarioPage, c grammar.Expect, last replay.View) error {
	if p.Answers != nil && p.Answers.Expect == c.Position() {
		p.right = p.Answers.Right(last, p.said)
	}
	if p.solved || p.Unsolved() {
		return nil // it is about the author's solution, which has not run
	}
	holds, saw, err := history.Expect(context.Background(), last, c.Cond)
	if holds || err != nil {
		return err
	}
	if w.hasLearnersCommands() && p.misfit == 0 {
		p.misfit = w.done + 1
	}
	return w.Explain(fmt.Errorf("%s: no, %s", c, saw))
}

// pointAt points at what a page prints. The action is nil if the screen shows that anyway.
func (w *Walk) pointAt(p *scenarioPage, c grammar.Print, last replay.View) Action {
	switch at := last.Find(c.Machine); {
	case c.What == grammar.PrintView:
		p.view = pinNames(c, last)
	case c.What == grammar.PrintStack && at.Known():
		p.show = ShowView{Source: pane.SourceTopic{Machine: at.ID()}}
		return p.show
	case c.What == grammar.PrintGoroutines || c.What == grammar.PrintRaft:
		node, err := last.ResolveNode(c.Node)
		if err != nil {
			return w.Explain(err)
		}
		p.show = ShowView{Source: pane.SourceTopic{Node: node}}
		return p.show
	case slices.Contains(printedOnPage, c.What) || c.Node != "":
		w.print = &c
	case (c.What == grammar.PrintTree || c.What == grammar.PrintPages) && at.Known():
		p.show = ShowView{}
		return OpenSubject{at.ID()}
	case (c.What == grammar.PrintLogs || c.What == grammar.PrintNodes) && w.lesson:
		p.show = ShowView{Logs: c.What == grammar.PrintLogs, Nodes: c.What == grammar.PrintNodes}
		return p.show
	}
	return nil
}

// printedOnPage are the subjects of print whose output a page shows as text.
var printedOnPage = []grammar.PrintSubject{grammar.PrintOutcomes, grammar.PrintHistory, grammar.PrintSettings, grammar.PrintMachine, grammar.PrintWinners}

// Explain returns what to say if a command or an expectation of a page has failed.
func (w *Walk) Explain(err error) error {
	switch {
	case w.changed:
		return errChanged
	case w.checkpoint.pages > 0: // the page only works after the author's solution
		w.checkpoint = restartPoint{}
		return errors.New("this slide does not fit your solution of the task. Press r to continue from the author's")
	}
	return err
}

// Finish ends a page whose commands have run. subject is what the user has chosen to see.
func (w *Walk) Finish(last replay.View, subject sm.ID) (all []Action) {
	p := &w.pages[w.at]
	p.end, p.clock, p.subject = last.Timeline().Events(), last.Now(), subject
	p.ran(len(p.Commands), p.end)
	if p.Answers != nil {
		w.judge(w.at)
	}
	w.at, w.done, w.busy, w.stepwise = w.at+1, 0, false, false
	if p.view != nil {
		w.held = w.at
	}
	if p.Task != nil { // the old subject says nothing about what the learner causes
		all = append(all, AwaitElection{p.end})
	}
	if p.Task != nil && p.Task.Spoiled(last) {
		w.spoiled = whyUnsolvable(p.Task, last, p.end)
		all = append(all, w.Explain(fmt.Errorf("the goal of this task holds before it begins: %s", p.Task.Goal)))
	}
	if p.Question != nil && w.changed {
		all = append(all, OfferMessage("you changed the cluster, so this text may not fit. Press r to undo that"))
	}
	if p.solved {
		w.checkpoint, w.changed = restartPoint{w.at, p.end, p.clock}, false
	}
	if w.at > w.ahead {
		all = append(all, w.learned())
	}
	if w.print != nil {
		all, w.print = append(all, RunPrint{*w.print, w.at - 1}), nil
	}
	return append(append(all, w.backToGoal(p)...), Rest{})
}

// Rest plays what happened on a page, unless there is an error to read, or the walk is on its way to a later page.
func (w *Walk) Rest(failed bool) (all []Action) {
	var then Action = PlayEvents{w.began}
	if w.at < w.ahead {
		return []Action{BeginPage{}}
	}
	if w.IsOnStill() {
		all, then = []Action{w.pages[w.held-1].still()}, nil
	}
	if w.ahead > 0 {
		if then, w.ahead, w.errand = w.errand, 0, Resume; w.Over() {
			if err := w.learned(); err != nil {
				return append(all, err)
			}
		}
	}
	if failed || then == nil {
		return all
	}
	return append(all, then)
}

// learned tells the course how far the learner has come. It does not repeat an error.
func (w *Walk) learned() (err error) {
	w.result.Pages = max(w.result.Pages, w.at)
	if c := w.course; w.lesson && c.Learned != nil {
		if err = c.Learned(w.result); err != nil {
			c.Learned = nil
		}
	}
	return err
}

// Printed keeps the output of a print command for its page.
func (w *Walk) Printed(p RunPrint, text string) { w.pages[p.Page].printed = cleanLines(text) }

// Planned adds the plan of a truncation to the output of the running page.
func (w *Walk) Planned(c grammar.Truncate, plan string) {
	p := &w.pages[w.at]
	p.printed = slices.Concat(p.printed, cleanLines("> "+c.String()+"\n"+plan))
}

func cleanLines(text string) []string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = grid.Clean(line)
	}
	return lines
}
