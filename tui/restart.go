package tui

import (
	"errors"

	tea "charm.land/bubbletea/v2"

	"raftscope/replay"
	"raftscope/tui/command"
)

// checkpoint is where a restart of a page begins. It is after the last solved task, so that the
// solution stays in the run. The zero value is the beginning of the lesson.
type checkpoint struct {
	pages int // that have run
	view  replay.View
}

// again starts the page on the screen again. From an explanation, it goes back to its question or task.
func (m *Model) again() tea.Cmd {
	if m.src.Lesson == nil || len(m.walks[0].pages) == 0 {
		m.say("only a scenario or a lesson has pages to start again")
		return nil
	}
	w := m.walks[0]
	number := w.shown(m.scene.View.Events())
	if w.pages[number].Explains() {
		number--
	}
	return m.restart(number, func() tea.Cmd {
		m.say("the cluster is back to how this page left it")
		return nil
	})
}

// restart replaces the cluster, and runs the pages up to and including one. Then it calls then.
func (m *Model) restart(number int, then func() tea.Cmd) tea.Cmd {
	w := m.walks[0]
	switch {
	case m.src.Rewind == nil:
		m.fail(errors.New("this needs a new cluster, but --record can only record one. Start without it, and save the run at the end"))
		return nil
	case m.work.busy && !m.work.job.pace:
		m.failBusy()
		return nil
	case number < w.checkpoint.pages && w.checkpoint.view.Events() > m.savedAt && !m.insists("this discards your solution. To keep it, type :save FILE first. Otherwise, do the same again"):
		return nil
	case !w.lesson && (w.changed || w.events != m.timeline().Events()) && m.unsaved() && !m.insists("this discards what you did. To keep it, type :save FILE first. Otherwise, press r again"):
		return nil
	}
	m.halt()
	from := w.checkpoint
	if number < from.pages {
		from = checkpoint{}
	}
	return m.do(job{cmd: command.Again{}, rewind: &from.view, after: func(Report) tea.Cmd {
		m.walks = m.walks[:1]
		for i := from.pages; i < len(w.pages); i++ {
			w.pages[i] = page{Page: w.pages[i].Page}
		}
		w.at, w.open, w.done, w.print = from.pages, max(1, from.pages), 0, nil
		w.learning = learning{result: w.result, events: m.timeline().Events(), checkpoint: from, ahead: number + 1, arrived: then}
		return m.nextPage()
	}})
}

// warning is a message that a key would discard unsaved work.
type warning struct {
	text   string
	events int // of the run at that time
}

// insists reports whether the user has just seen a warning. If not, it shows the warning.
func (m *Model) insists(text string) bool {
	now := warning{text, m.timeline().Events()}
	if m.warned == now {
		m.warned = warning{}
		return true
	}
	m.warned = now
	m.say(text)
	return false
}
