package tui

import (
	"errors"
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/grammar"
	"raftscope/internal/script/lesson"
)

// learning is the part of a walk that depends on what the learner does.
type learning struct {
	result lesson.Result
	reply  reply

	events   int    // of the run when the walk last ran a command, or last looked at the goal of a task
	changed  bool   // the learner has run commands since the checkpoint
	changes  []int  // the moments at which changed became true; a branch from the past needs the earlier ones too
	spoiled  string // why the open task can no longer be solved, or empty
	stepwise bool   // a solution runs one command at a time

	checkpoint checkpoint
	ahead      int            // the pages before this one run without waiting for the learner
	arrived    func() tea.Cmd // called after them; may be nil
}

var errChanged = errors.New("you changed the cluster, so this page no longer fits. Press r to start it again")

// change notes that the learner has run commands after the walk's last one.
func (l *learning) change() {
	if !l.changed {
		l.changed, l.changes = true, append(l.changes, l.events)
	}
}

// waiting returns the newest page of a lesson if it has played and is on the screen, else nil.
func (m *Model) waiting() *page {
	w := m.lesson()
	if w == nil || w.open != w.at || w.ahead > 0 || m.pace.playing() || w.shown(m.scene.View.Events()) != w.at-1 {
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
	for i, p := range w.pages[:w.ahead] {
		if p.Task != nil && len(w.result.Actions) > 0 { // the new run would lack the learner's solution
			w.ahead = i + 1
			break
		}
	}
	return m.nextPage()
}

// nextLesson ends the cockpit, so that the course opens its next lesson.
func (m *Model) nextLesson() {
	m.src.Course.Next()
	m.quits = true
}

// skip goes to the next page of a lesson without an answer or a solution. ok is false in the past,
// and on the last page.
func (m *Model) skip() (cmd tea.Cmd, ok bool) {
	switch w := m.lesson(); {
	case w == nil || w.over() || !m.atNow():
	case m.question() != nil:
		return m.answer(nil), true
	case m.task() != nil:
		return m.solve(false), true
	case m.waiting() != nil || w.stepwise:
		w.stepwise = false
		return m.nextPage(), true
	}
	return nil, false
}

// pageError returns what to say if a command or an expectation of a page has failed.
func (m *Model) pageError(w *walk, err error) error {
	switch {
	case w.plan:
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
	return w.busy || m.pace.playing() || events == w.pages[w.shown(events)].end
}

// confirm says that a learner's command has worked, if nothing else on the screen does.
func (m *Model) confirm(cmd grammar.Command) {
	switch cmd.(type) {
	case grammar.Fault, grammar.Elect, grammar.Clear, grammar.Release, grammar.Restart:
		if w := m.lesson(); w != nil && !w.busy && !m.pace.on && m.size.H < heightTall {
			m.message.say(cmd.String() + ": you will see the effect when the clock runs")
		}
	}
}

// learned tells the course how far the learner has come. It does not repeat an error.
func (m *Model) learned(w *walk) {
	w.result.Pages = max(w.result.Pages, w.at)
	if c := &m.src.Course; c.Learned != nil && w.lesson {
		if err := c.Learned(w.result); err != nil {
			c.Learned = nil
			m.message.fail(err)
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
		if len(m.branches.unsaved(m.branch, m.queue.commanding())) > 0 {
			text += " If this is homework, press q instead, to save it."
		}
	}
	return text
}
