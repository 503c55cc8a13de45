package tui

import (
	"errors"
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/engine/grammar"
	"raftscope/lesson"
	"raftscope/replay"
	"raftscope/tui/command"
)

// learning is the part of a walk that depends on what the learner does.
type learning struct {
	result lesson.Result
	reply  reply

	events   int  // of the run when the walk last ran a command, or last looked at the goal of a task
	changed  bool // the learner has run commands since the checkpoint
	forged   bool // one of them is forbidden in the open task
	stepwise bool // a solution runs one command at a time

	checkpoint checkpoint
	ahead      int            // the pages before this one run without waiting for the learner
	arrived    func() tea.Cmd // called after them; may be nil
}

// checkpoint is where a restart of a page begins. It is after the last solved task, so that the
// solution stays in the run. The zero value is the beginning of the lesson.
type checkpoint struct {
	pages int // that have run
	view  replay.View
}

var errChanged = errors.New("you changed the cluster, so this page no longer fits. Press r to start it again")

// lesson returns the current walk if it is a lesson, else nil.
func (m *Model) lesson() *walk {
	if w := m.walk(); w != nil && w.lesson {
		return w
	}
	return nil
}

// waiting returns the newest page of a lesson if it has played and is on the screen, else nil.
func (m *Model) waiting() *page {
	w := m.lesson()
	if w == nil || w.open != w.at || w.ahead > 0 || m.playing() || w.shown(m.scene.View.Events()) != w.at-1 {
		return nil
	}
	return &w.pages[w.at-1]
}

// beginLesson runs a lesson up to the page at which the learner left it, or its first page.
func (m *Model) beginLesson() tea.Cmd {
	w := m.lesson()
	if w == nil || len(w.pages) == 0 {
		return nil
	}
	w.ahead = max(1, min(w.result.Pages, len(w.pages)))
	return m.nextPage()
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

// pageError returns what to say if a command or an expectation of a page has failed.
func (m *Model) pageError(w *walk, err error) error {
	switch {
	case w.plan || m.src.Rewind == nil:
		return err
	case w.changed:
		return errChanged
	case w.checkpoint.pages > 0: // the page only works after the author's solution
		w.checkpoint = checkpoint{}
		return errors.New("this page does not fit your solution of the task. Press r to continue from the author's")
	}
	return err
}

// reading reports whether a lesson shows only its own words. The explanation and what comes next
// would give its answers away, so they are for learners who look around or act.
func (m *Model) reading() bool {
	w := m.lesson()
	if w == nil || len(w.pages) == 0 || w.reply.aside || m.task() != nil {
		return false
	}
	events := m.scene.View.Events()
	return w.busy || m.playing() || events == w.pages[w.shown(events)].end
}

// confirm says that a learner's command has worked, if nothing else on the screen does.
func (m *Model) confirm(cmd grammar.Command) {
	switch cmd.(type) {
	case grammar.Fault, grammar.Elect, grammar.Clear, grammar.Release:
		if w := m.lesson(); w != nil && !w.busy && !m.pace.on && m.size.H < heightTall {
			m.say(cmd.String() + ": you will see the effect when the clock runs")
		}
	}
}

// learned tells the course how far the learner has come. It does not repeat an error.
func (m *Model) learned(w *walk) {
	w.result.Pages = max(w.result.Pages, w.at)
	if c := &m.src.Course; c.Learned != nil && w.lesson {
		if err := c.Learned(w.result); err != nil {
			c.Learned = nil
			m.fail(err)
		}
	}
}

// offersNext reports whether the lesson has ended, and the course has another one.
func (m *Model) offersNext() bool {
	return m.waiting() != nil && m.lesson().over() && m.src.Course.Next != nil
}

// farewell returns the last words of a walk.
func (m *Model) farewell(w *walk) string {
	text := "This was the last page. The cluster is yours."
	if !w.lesson {
		return text
	}
	if summary := w.result.Summary(m.src.Lesson); summary != "" {
		text = "Lesson done: " + summary + "."
	}
	if c := m.src.Course; c.Next != nil {
		text += fmt.Sprintf(" Press enter for lesson %d.", c.Number+1)
	}
	return text
}
