package tui

import (
	"fmt"
	"sort"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/explain/history"
	"raftscope/internal/grammar"
	"raftscope/internal/script/lesson"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/grid"
)

// walk runs a scenario, or the plan of a truncation, page by page.
type walk struct {
	name  string
	title string
	pages []page
	at    int            // the next page to run
	open  int            // how many pages were shown
	done  int            // how many of its commands have run
	began int            // number of events before the commands that run now
	busy  bool           // its commands are running
	print *grammar.Print // what the page prints, unless the screen shows that anyway
	read  int            // rows of its text that were read, if it is too long for the screen

	turned int // the page that the user turned to, until the cursor moves; open if none

	lesson bool // it has questions or tasks, or belongs to a course
	learning

	plan bool   // remove the walk when it ends
	node string // the one that the plan is for; empty: any
	more bool   // plan again when this plan ends, because it is incomplete
}

// page is a text with the commands below it. The text of a scenario explains what its commands
// do, so it appears when they run. It stays until the next page, and comes back when the user
// goes back to its time.
type page struct {
	lesson.Page
	begin int // number of events when the page appeared

	ends    []int    // for each command that has run: the number of events from which a branch must not repeat it
	end     int      // number of events when all of them had run
	clock   sm.Time  // the time then
	subject sm.ID    // what the user had chosen to see then
	printed []string // what its commands printed, shown below the text
	logs    bool     // it shows the view of the logs

	elsewhere bool // it ran in another branch, before a task that goes back

	said    lesson.Answer // to the question that it answers, or nil
	solved  bool          // the learner has solved its task
	unfit   bool          // an expectation has failed, so its explanation is about another run
	verdict verdict
}

// ran notes that the first n commands of a page had run at a moment.
func (p *page) ran(n, events int) {
	for len(p.ends) < n {
		p.ends = append(p.ends, events)
	}
}

// newWalk returns the walk through the scenario of a source.
func newWalk(src Source) *walk {
	c := src.Course
	w := &walk{name: src.Name, title: src.Lesson.Title, open: 1, lesson: src.Lesson.Asks() || c.Of > 0}
	if c.Of > 1 {
		w.name = fmt.Sprintf("lesson %d of %d", c.Number, c.Of)
	}
	w.result, w.events = c.From, src.Timeline.Events()
	for _, p := range src.Lesson.Pages {
		w.pages = append(w.pages, page{Page: p})
	}
	return w
}

// over reports whether the last page has run.
func (w *walk) over() bool { return w.at >= len(w.pages) }

// shown returns the number of the page that belongs to a moment, from 0. The end of a page is
// also the beginning of the next one. There, it is the one that the user turned to, or else the
// last one.
func (w *walk) shown(events int) int {
	if len(w.pages) == 0 {
		return 0
	}
	if w.turned < w.open && w.pages[w.turned].end == events {
		return w.turned
	}
	if w.goesBack() {
		return w.at - 1
	}
	return max(0, sort.Search(w.open, func(i int) bool { return w.pages[i].begin > events })-1)
}

// nextPage shows the next page and runs its commands.
func (m *Model) nextPage() tea.Cmd {
	w := m.walk()
	switch {
	case w.busy && m.queue.busy: // an eager second press
		return nil
	case m.queue.busy:
		m.message.fail(m.queue.errBusy())
		return nil
	}
	p, events := &w.pages[w.at], m.run.Events()
	w.busy, w.began = true, events
	if events != w.events {
		w.change()
	}
	if w.open > w.at {
		return m.runPage(w)
	}
	w.turn(events)
	w.spoiled = ""
	if w.lesson && p.Solves == nil {
		m.showPage(p)
	}
	switch {
	case p.Solves == nil || p.solved:
	case !p.Solves.GoesBack || p.Unsolved():
		return m.giveUp(w)
	case w.stepwise: // undo would remove the note of giveUp, so that comes later
		w.busy = false
		return nil
	}
	return m.runPage(w)
}

// giveUp notes in the run that the author's solution follows, and continues with it.
func (m *Model) giveUp(w *walk) tea.Cmd {
	return m.do(job{cmd: w.pages[w.at].Solves.GiveUp(), after: func(Report) tea.Cmd {
		if w.events = m.run.Events(); w.stepwise {
			return nil
		}
		return m.runPage(w)
	}})
}

// showPage shows the view that a page of a lesson talks about.
func (m *Model) showPage(p *page) {
	v := viewTree
	if p.logs {
		v = viewLogs
	}
	if m.view != v {
		m.show(v)
	}
}

// turn shows the next page from a moment on.
func (w *walk) turn(events int) {
	w.pages[w.at].begin, w.open, w.read = events, w.at+1, 0
	w.turned = w.open
}

// runPage runs the rest of the current page. If a command fails or is interrupted, the next
// call tries it again. A failed expectation does not stop the walk, as in a run of the
// scenario.
func (m *Model) runPage(w *walk) tea.Cmd {
	p := &w.pages[w.at]
	w.events = m.run.Events()
	for ; w.done < len(p.Commands); w.done++ {
		p.ran(w.done, w.events)
		switch c := p.Commands[w.done].(type) {
		case grammar.Expect:
			m.pageExpects(w, p, c)
		case grammar.Print:
			m.pagePrints(w, p, c)
		case grammar.Undo:
			return m.undoForAuthor(w, c)
		default:
			if m.queue.stopped {
				return nil
			}
			if w.stepwise && w.events > w.began && w.done < len(p.Solves.Solution) {
				return m.playFrom(w.began)
			}
			began := w.events
			return m.carryOut([]command.Command{c}, true, func() tea.Cmd {
				if w.done++; grammar.Acts(c) { // after its first event, it only waits
					p.ran(w.done, began+1)
				}
				return m.runPage(w)
			})
		}
	}
	return m.pageDone(w)
}

func (m *Model) pageExpects(w *walk, p *page, c grammar.Expect) {
	if p.Answers != nil && p.Answers.Expect == c.Position() {
		m.judge(w, p)
	}
	if p.solved || p.Unsolved() {
		return // it is about the author's solution, which has not run
	}
	if holds, saw := history.Expect(m.scene.Last, c.Cond); !holds {
		p.unfit = w.changed
		m.message.fail(m.pageError(w, fmt.Errorf("%s: no, %s", c, saw)))
	}
}

// pagePrints points at what a page prints, unless the screen shows that anyway.
func (m *Model) pagePrints(w *walk, p *page, c grammar.Print) {
	switch at := m.scene.Last.Find(c.Machine); {
	case c.What == grammar.PrintOutcomes || c.What == grammar.PrintHistory:
		w.print = &c
	case c.What == grammar.PrintTree && at.Known():
		p.logs, m.awaited = false, awaited{}
		m.openSubject(at.ID())
	case c.What == grammar.PrintLogs && w.lesson:
		p.logs = true
		m.showPage(p)
	}
}

// pageDone plays what happened on a page, or shows what the page printed.
func (m *Model) pageDone(w *walk) tea.Cmd {
	p := &w.pages[w.at]
	p.end, p.clock, p.subject = m.run.Events(), m.scene.Last.Now(), m.chosen
	p.ran(len(p.Commands), p.end)
	w.at, w.done, w.busy, w.stepwise = w.at+1, 0, false, false
	if p.Task != nil { // the old subject says nothing about what the learner causes
		m.awaited = awaited{catalog.Election, p.end}
	}
	if p.Task != nil && p.Task.Spoiled(m.scene.Last) {
		w.spoiled = spoils(p.Task, m.scene.Last, p.end)
		m.message.fail(m.pageError(w, fmt.Errorf("the goal of this task holds before it begins: %s", p.Task.Goal)))
	}
	if p.Question != nil && w.changed && m.message.text == "" {
		m.message.say("you changed the cluster, so this text may not fit. Press r to undo that")
	}
	if p.solved {
		w.checkpoint, w.changed = checkpoint{w.at, p.end, p.clock}, false
	}
	if w.at > w.ahead {
		m.learned(w)
	}
	switch {
	case w.plan && !w.over(): // its text says what comes next
		w.turn(m.run.Events())
	case w.plan: // look removes it when its last page has been played
		if cmd := m.planDone(w); cmd != nil {
			return cmd
		}
	case w.print != nil:
		c := *w.print
		w.print = nil
		return tea.Batch(m.print(c, m.scene.Last, func(text string) tea.Cmd {
			p.printed = printedLines(c, text)
			return nil
		}), m.playPage(w))
	}
	return m.playPage(w)
}

// playPage plays what happened on a page, unless there is an error to read, or the walk is on
// its way to a later page.
func (m *Model) playPage(w *walk) tea.Cmd {
	switch ahead, arrived := w.ahead, w.arrived; {
	case w.at < ahead:
		return m.nextPage()
	case ahead > 0:
		w.ahead, w.arrived = 0, nil
		if w.over() {
			m.learned(w)
		}
		if arrived != nil && !m.message.bad {
			return arrived()
		}
	case !m.message.bad:
		return m.playFrom(w.began)
	}
	return nil
}

// printedLines returns the output of a print command for a page. It leaves out the columns of
// the outcomes that contain names to type, so that the others fit.
func printedLines(c grammar.Print, text string) []string {
	lines := strings.Split(text, "\n")
	from, to := 0, len(text)
	if c.What == grammar.PrintOutcomes {
		from = max(0, strings.Index(lines[0], "node "))
		if i := strings.Index(lines[0], "  retry of"); i > 0 {
			to = i
		}
	}
	for i, line := range lines {
		lines[i] = grid.Clean(line[min(from, len(line)):min(to, len(line))])
	}
	return lines
}

// turnPage goes to the end of the previous or the next page that has run, with the subject that
// it had.
func (m *Model) turnPage(dir int) {
	w := m.walk()
	to := w.shown(m.scene.View.Events()) + dir
	for to > 0 && to < w.at && w.pages[to].elsewhere && w.pages[to].Task == nil {
		to += dir
	}
	w.read = 0
	switch {
	case to < 0:
		m.message.say("this is the first page")
	case to >= w.at:
		m.moveTo(moment{end: true})
	default:
		p := &w.pages[to]
		m.jump(p.end)
		m.chosen, m.roots, w.turned = p.subject, false, to
		if w.lesson {
			m.look()
			m.showPage(p)
		}
	}
}
