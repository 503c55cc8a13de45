package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/script/lesson"
	"raftscope/replay"
	"raftscope/sm"
)

// checkpoint is where a restart of a page begins. It is after the last solved task, so that the
// solution stays in the run. The zero value is the beginning of the lesson.
type checkpoint struct {
	pages  int // that have run
	events int
	at     sm.Time
}

// again starts the page on the screen again. From an explanation, it goes back to its question or task.
func (m *Model) again() tea.Cmd {
	if len(m.walks) == 0 || m.walks[0].plan || len(m.walks[0].pages) == 0 {
		m.message.say("only a scenario or a lesson has pages to start again")
		return nil
	}
	w := m.walks[0]
	number := w.shown(m.scene.View.Events())
	if w.pages[number].Explains() {
		number--
	}
	return m.restart(number, func() tea.Cmd {
		m.message.say("the cluster is back to how this page left it")
		return nil
	})
}

// restart starts a branch without what the user did, and runs the pages up to and including one. Then it calls then.
func (m *Model) restart(number int, then func() tea.Cmd) tea.Cmd {
	if m.queue.blocked() {
		m.message.fail(m.queue.errBusy())
		return nil
	}
	m.halt()
	from := m.walks[0].checkpoint
	if number < from.pages {
		from = checkpoint{}
	}
	return m.whenIdle(func() tea.Cmd {
		return m.fork(m.branch, m.run.At(from.events).Later(from.at), func() tea.Cmd {
			m.view, m.dialogs, m.branch.again = viewTree, nil, number+1
			m.pick(0)
			w := m.walks[0]
			w.closeFrom(from.pages)
			w.learning = learning{
				result: w.result, events: m.run.Events(), changes: w.changes, checkpoint: from, ahead: number + 1, arrived: then,
			}
			return m.nextPage()
		})
	})
}

// closeFrom forgets that the pages from one on have run.
func (w *walk) closeFrom(number int) {
	for i := number; i < len(w.pages); i++ {
		w.pages[i] = page{Page: w.pages[i].Page}
	}
	w.at, w.open, w.done, w.print = number, max(1, number), 0, nil
}

// until returns the walk as it was at the end of a branch's run. In the middle of a page, the page
// stays open, and continues with the command that was running.
func (w *walk) until(v replay.View) *walk {
	n, c := v.Events(), *w
	c.pages = slices.Clone(w.pages)
	ran := 0
	for ran < w.at && w.pages[ran].end <= n {
		ran++
	}
	c.closeFrom(ran)
	c.busy, c.read, c.learning = false, 0, learning{result: w.result, events: min(w.events, n)}
	if ran < w.open && w.pages[ran].begin < n {
		c.pages[ran], c.open, c.stepwise = w.pages[ran], ran+1, w.stepwise && ran == w.at
		c.done = c.pages[ran].cut(n)
	}
	w.keepTask(&c, n)
	c.turned = c.open
	for i, p := range c.pages[:min(ran, w.checkpoint.pages)] {
		if p.solved {
			c.checkpoint = checkpoint{i + 1, p.end, p.clock}
		}
	}
	c.changes = slices.DeleteFunc(slices.Clone(w.changes), func(at int) bool { return at >= n })
	c.changed = slices.ContainsFunc(c.changes, func(at int) bool { return at >= c.checkpoint.events })
	if c.open == c.at && c.at > 0 && c.pages[c.at-1].Task != nil {
		p := &c.pages[c.at-1]
		c.spoiled, c.changed = spoils(p.Task, v, p.end), c.changed || p.elsewhere
	}
	return &c
}

// cut forgets what a page did after a moment. It returns how many of its commands have run.
func (p *page) cut(events int) (done int) {
	for done < len(p.ends) && p.ends[done] <= events {
		done++
	}
	p.ends, p.end, p.printed, p.unfit = slices.Clone(p.ends[:done]), 0, nil, false
	return done
}

// spoils says why a task that appeared after some events can no longer be solved at a moment. It is empty if it can.
func spoils(task *lesson.Task, v replay.View, shown int) string {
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
