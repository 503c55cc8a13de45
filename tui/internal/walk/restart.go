package walk

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
)

// restartPoint is where a restart of a page begins. It is after the last solved task, so that the
// solution stays in the run. The zero value is the beginning of the lesson.
type restartPoint struct {
	pages  int // that have run
	events int
	at     sm.Time
}

// Again returns the page that starts again for a user who looks at a moment. From an explanation, it goes back to its
// question or task. ok is false if there is no such page.
func (w *Walk) Again(events int) (number int, ok bool) {
	if w == nil || len(w.pages) == 0 {
		return 0, false
	}
	if number = w.shown(events); w.pages[number].Explains() {
		number--
	}
	return number, true
}

// PageRestart is a page that starts again, in a branch without what the user did.
type PageRestart struct {
	page int
	from restartPoint
}

// Restart returns how a page starts again.
func (w *Walk) Restart(number int) PageRestart {
	if number < w.checkpoint.pages {
		return PageRestart{page: number}
	}
	return PageRestart{number, w.checkpoint}
}

// At returns the moment of a run at which the new branch begins.
func (r PageRestart) At(t *replay.Timeline) replay.View { return t.At(r.from.events).Later(r.from.at) }

// Restarted makes the walk of that branch, which has some events, run up to and including the page.
func (w *Walk) Restarted(r PageRestart, events int, e AutoRunReason) []Action {
	w.closeFrom(r.from.pages)
	w.held = 0
	w.learnerState = learnerState{result: w.result, events: events, changes: w.changes, checkpoint: r.from, ahead: r.page + 1, errand: e}
	return []Action{BeginPage{}}
}

// TakeResult takes over what the learner has done in the walk of another branch.
func (w *Walk) TakeResult(of *Walk) { w.result = of.result }

// closeFrom forgets that the pages from one on have run.
func (w *Walk) closeFrom(number int) {
	for i := number; i < len(w.pages); i++ {
		w.pages[i] = scenarioPage{Page: w.pages[i].Page}
	}
	w.at, w.open, w.done, w.print = number, max(1, number), 0, nil
	if w.held > number {
		w.held = 0
	}
}

// Until returns the walk as it was at the end of a branch's run. In the middle of a page, the page
// stays open, and continues with the command that was running.
func (w *Walk) Until(v replay.View) *Walk {
	n, c := v.Events(), *w
	c.pages = slices.Clone(w.pages)
	ran := 0
	for ran < w.at && w.pages[ran].end <= n {
		ran++
	}
	c.closeFrom(ran)
	c.busy, c.read, c.learnerState = false, 0, learnerState{result: w.result, events: min(w.events, n)}
	if ran < w.open && w.pages[ran].begin < n {
		c.pages[ran], c.open, c.stepwise = w.pages[ran], ran+1, w.stepwise && ran == w.at
		c.done = c.pages[ran].cut(n)
	}
	w.keepTask(&c, n)
	c.turned = c.open
	for i, p := range c.pages[:min(ran, w.checkpoint.pages)] {
		if p.solved {
			c.checkpoint = restartPoint{i + 1, p.end, p.clock}
		}
	}
	c.changes = slices.DeleteFunc(slices.Clone(w.changes), func(at int) bool { return at >= n })
	c.changed = c.hasChangedSinceCheckpoint()
	if c.open == c.at && c.at > 0 && c.pages[c.at-1].Task != nil {
		p := &c.pages[c.at-1]
		c.spoiled, c.changed = whyUnsolvable(p.Task, v, p.end), c.changed || p.elsewhere
	}
	if w.staysFinished(&c) {
		c.passOver(len(c.pages)-1, n)
	}
	return &c
}

// cut forgets what a page did after a moment. It returns how many of its commands have run.
func (p *scenarioPage) cut(events int) (done int) {
	for done < len(p.ends) && p.ends[done] <= events {
		done++
	}
	p.ends, p.end, p.goal, p.printed = slices.Clone(p.ends[:done]), 0, 0, nil
	p.seen, p.instant = nil, nil
	if p.misfit > done {
		p.misfit = 0
	}
	return done
}
