// Package walk runs a scenario or a lesson, page by page.
//
// A Walk knows which pages have run, and what the learner has answered and solved. It runs nothing itself: its methods
// return Actions, which the cockpit carries out. A ScreenState is a walk at the moment on the screen, and makes a PageLayout.
package walk

import (
	"cmp"
	"fmt"
	"sort"

	"raftscope/internal/scenario/lesson"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/sm"
	"raftscope/tui/internal/place"
)

// Course connects a lesson with its course.
type Course struct {
	Number, Of int           // the lesson's place, from 1
	From       lesson.Result // what the learner has done before; the lesson continues there

	Learned func(lesson.Result) error // called after each page; may be nil
	Next    func()                    // called if the learner leaves for the next lesson; nil if there is none
}

// Walk is the progress through the pages, in one branch of a run.
type Walk struct {
	typed map[grammar.Pos]string // the commands with roles that resolve has replaced

	name  string
	title string
	pages []scenarioPage
	at    int            // the next page to run
	open  int            // how many pages were shown
	done  int            // how many of its commands have run
	began int            // number of events before the commands that run now
	busy  bool           // its commands are running
	print *grammar.Print // what the page prints, unless the screen shows that anyway
	read  int            // rows of its text that were read, if it is too long for the screen

	turned int // the page that the user turned to, until the cursor moves; open if none
	held   int // the still on the screen, from 1; 0: none

	isOfNotes bool
	isResumed bool // it comes from a file, and waits where the user has left it

	lesson bool // it has questions or tasks, or belongs to a course
	source *lesson.Lesson
	course *Course
	learnerState
}

// learnerState is the part of a walk that depends on what the learner does.
type learnerState struct {
	result lesson.Result
	reply  draftAnswer

	events   int    // of the run when the walk last ran a command, or last looked at the goal of a task
	changed  bool   // the learner has run commands since the checkpoint
	changes  []int  // the moments at which changed became true; a branch from the past needs the earlier ones too
	spoiled  string // why the open task can no longer be solved, or empty
	stepwise bool   // a solution runs one command at a time

	checkpoint restartPoint
	ahead      int           // the pages before this one run without waiting for the learner
	errand     AutoRunReason // what follows them
}

// change notes that the learner has run commands after the walk's last one.
func (l *learnerState) change() {
	if !l.changed {
		l.changed, l.changes = true, append(l.changes, l.events)
	}
}

// scenarioPage is a text with the commands below it. The text of a scenario explains what its commands
// do, so it appears when they run. It stays until the next page, and comes back when the user
// goes back to its time.
type scenarioPage struct {
	lesson.Page
	begin int // number of events when the page appeared

	ends    []int    // for each command that has run: the number of events from which a branch must not repeat it
	end     int      // number of events when all of them had run
	goal    int      // number of events when the learner solved its task, if the clock ran on after that; else 0
	clock   sm.Time  // the time at its end
	subject sm.ID    // what the user had chosen to see then
	printed []string // what its commands printed, shown below the text
	show    ShowView // its view

	view *grammar.Print  // the print view that makes it a still, or nil
	note *notes.Note     // the note that it is, or nil
	seen *place.Waypoint // its picture, once the screen has rested there

	instant *notes.Moment // of the --at of its print view, once Slides has found it

	elsewhere bool // it ran in another branch, before the learner went back

	said    lesson.Answer // to the question that it answers, or nil
	right   lesson.Answer // what the run answered, or nil
	solved  bool          // the learner has solved its task
	misfit  int           // its first expectation that failed after the learner's commands, as a command's number from 1; 0: none
	verdict answerResult
}

// fits reports whether the text of a page is about this run. An answer also needs the scene in which its question was asked.
func (w *Walk) fits(number int) bool {
	p := &w.pages[number]
	return p.misfit == 0 && (p.Answers == nil || w.fits(number-1))
}

// hasLearnersCommands reports whether the run is not only the author's.
func (w *Walk) hasLearnersCommands() bool { return w.changed || w.solved() > 0 }

// moment returns the number of events at the moment that the page's text is about.
func (p *scenarioPage) moment() int { return cmp.Or(p.goal, p.end) }

// ran notes that the first n commands of a page had run at a moment.
func (p *scenarioPage) ran(n, events int) {
	for len(p.ends) < n {
		p.ends = append(p.ends, events)
	}
}

// New returns the walk through a scenario, in a run that has some events so far. name is that of its file.
func New(l *lesson.Lesson, name string, c *Course, events int) *Walk {
	w := &Walk{name: name, title: l.Title, open: 1, lesson: l.Asks() || c.Of > 0, source: l, course: c}
	if c.Of > 1 {
		w.name = fmt.Sprintf("lesson %d of %d", c.Number, c.Of)
	}
	w.result, w.events = c.From, events
	for _, p := range l.Pages {
		w.pages = append(w.pages, scenarioPage{Page: p})
	}
	return w
}

// IsLesson reports whether the walk has questions or tasks, or belongs to a course. w may be nil.
func (w *Walk) IsLesson() bool { return w != nil && w.lesson }

// Staging returns the author's changes of timeouts. Those in the solution of a task are what the learner should find.
func (w *Walk) Staging() (all []grammar.Timeouts) {
	for _, p := range w.pages {
		for _, cmd := range p.Commands {
			if c, ok := cmd.(grammar.Timeouts); ok && p.Solves == nil {
				all = append(all, c)
			}
		}
	}
	return all
}

// Over reports whether the last page has run.
func (w *Walk) Over() bool { return w.at >= len(w.pages) }

// Progress is how far a walk has come.
type Progress struct {
	Ran, Shown int // pages
	Commands   int // of the next page that have run
}

// Progress returns how far the walk has come.
func (w *Walk) Progress() Progress { return Progress{w.at, w.open, w.done} }

// onCover reports whether a scenario waits for its first page to run. That page's text is about what its commands do, so
// the screen has the introduction instead.
func (w *Walk) onCover() bool { return w.hasCover() && w.at == 0 && w.done == 0 && !w.busy }

// hasCover reports whether the walk waits for the user before its first page. A lesson does not.
func (w *Walk) hasCover() bool { return !w.lesson }

// Busy reports whether the commands of a page are running. w may be nil.
func (w *Walk) Busy() bool { return w != nil && w.busy }

// Idle notes that no command is running. w may be nil.
func (w *Walk) Idle() {
	if w != nil {
		w.busy = false
	}
}

// Moved forgets which page the user turned to, because the cursor has moved. w may be nil.
func (w *Walk) Moved() {
	if w != nil {
		w.turned = w.open
	}
}

// shown returns the number of the page that belongs to a moment, from 0. The end of a page is
// also the beginning of the next one. There, it is the one that the user turned to, or else the
// last one.
func (w *Walk) shown(events int) int {
	if len(w.pages) == 0 {
		return 0
	}
	if w.IsOnStill() {
		return w.held - 1
	}
	if w.turned < w.open && w.pages[w.turned].moment() == events {
		return w.turned
	}
	if w.goesBack() {
		return w.at - 1
	}
	return max(0, sort.Search(w.open, func(i int) bool { return w.pages[i].begin > events })-1)
}

// turn shows the next page from a moment on.
func (w *Walk) turn(events int) {
	w.pages[w.at].begin, w.open, w.read = events, w.at+1, 0
	w.turned = w.open
}

// Turn goes from a moment to the end of the previous or the next page that has run.
func (w *Walk) Turn(events, dir int) []Action {
	from := w.shown(events)
	to := from + dir
	for to > 0 && to < w.at && w.pages[to].elsewhere && w.pages[to].Task == nil {
		to += dir
	}
	w.read = 0
	switch {
	case to < 0:
		return []Action{ShowMessage("this is the first slide")}
	case to < w.at:
		return w.turnTo(to, w.pages[from].seen, w.IsOnStill())
	case w.RunsOnTurn():
		return []Action{ToEnd{}, BeginPage{}}
	case w.IsOnStill() && w.Over():
		return []Action{ShowMessage("this is the last slide")}
	}
	return []Action{ToEnd{}}
}

// RunsOnTurn reports whether turning forward runs the next page. Next to a still, there is nothing to play first.
func (w *Walk) RunsOnTurn() bool {
	return !w.lesson && !w.busy && !w.Over() && (w.IsOnStill() || w.pages[w.at].choosesView())
}

// Return goes from the notes back to the newest page.
func (w *Walk) Return() []Action {
	if w.at == 0 {
		return []Action{ToEnd{}, ShowView{AfterStill: true}}
	}
	return w.turnTo(w.at-1, nil, true)
}

// turnTo goes to a page that has run. left is the picture of the page that the user leaves, and may be nil.
func (w *Walk) turnTo(number int, left *place.Waypoint, leavesStill bool) (all []Action) {
	p := &w.pages[number]
	w.turned, w.held = number, 0
	if still := p.still(); still != nil {
		w.held = number + 1
		return []Action{still}
	}

	if leavesStill {
		all = append(all, ShowView{AfterStill: true})
	}
	back := RevisitPage{End: p.endOfText(), Subject: p.subject, Seen: p.seen}
	if left != nil {
		back.LeftView = left.View
	}
	all = append(all, back)
	if w.lesson {
		all = append(all, p.show)
	}
	return all
}

// IsTurnedBack reports whether the user has turned to an earlier page than the newest one, and has not moved since.
func (w *Walk) IsTurnedBack() bool { return w.turned < w.open-1 && w.at > 0 }

// IsOnFirstPage reports whether no page is before the one that a moment shows.
func (w *Walk) IsOnFirstPage(events int) bool { return w.shown(events) <= 0 }

// IsOnLastPage reports whether no page after the one that a moment shows has begun.
func (w *Walk) IsOnLastPage(events int) bool { return w.shown(events)+1 >= w.at }
