package dialog

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/scenario/lesson"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// LessonList is a dialog that fills the screen. It ends the cockpit when the learner has chosen a lesson, or quits.
type LessonList struct {
	keysOnly
	course  *lesson.Course
	results []lesson.Result
	problem error
	cursor  pane.ListCursor
	rows    grid.Rect // of the lessons when they were last drawn
	chosen  keys.Verb
}

const (
	verbAgain keys.Verb = "again"
	verbQuit  keys.Verb = "quit"
)

var courseKeys = keyMap("course", nil,
	bind(pane.Open, "open", "enter", "space"),
	bind(pane.Down, "choose", "up down"),
	bind(verbAgain, "open at slide 1", "r"),
	bind(verbQuit, "quit", "q", "ctrl+c"),
)

// NewLessonList returns the list. The cursor is on the first lesson from position at on that is not done. problem says why there
// is no progress, or is nil.
func NewLessonList(c *lesson.Course, p lesson.Progress, problem error, at int) *LessonList {
	d := &LessonList{course: c, problem: problem}
	for _, l := range c.Lessons {
		d.results = append(d.results, p.Of(l))
	}
	d.cursor.At = at + max(0, slices.IndexFunc(c.Lessons[at:], func(l *lesson.Lesson) bool { return !p.Of(l).Done(l) }))
	return d
}

// Chosen returns the position of the lesson to open, and the result to continue from. ok is false if the learner quit.
func (d *LessonList) Chosen() (at int, from lesson.Result, ok bool) {
	at = d.cursor.At
	if d.chosen == pane.Open && !d.results[at].Done(d.course.Lessons[at]) {
		from = d.results[at]
	}
	return at, from, d.chosen == pane.Open || d.chosen == verbAgain
}

// Key implements Dialog.
func (d *LessonList) Key(key, _ string) Result {
	if v := courseKeys.Verb(key); v != "" && d.chosen == "" {
		d.chosen = v
		return Result{Action: pane.Quit{}}
	}
	if n, err := strconv.Atoi(key); err == nil && n >= 1 && n <= len(d.results) {
		d.cursor.At = n - 1
	}
	d.cursor.Do(pane.Motion.Verb(key), len(d.results), d.rows.H)
	return Result{}
}

// Click implements Dialog.
func (d *LessonList) Click(x, y int) Result {
	if !d.rows.Contains(x, y) {
		return Result{}
	}
	d.cursor.At = d.cursor.Top + y - d.rows.Y
	return d.Key("enter", "")
}

// Wheel implements Dialog.
func (d *LessonList) Wheel(lines int) {
	d.cursor.Wheel(lines, len(d.results), max(1, d.rows.H))
}

// Keys implements Dialog.
func (d *LessonList) Keys() *keys.Map { return &courseKeys }

const welcome = "Each lesson asks what you expect, and a real raft cluster shows what happens. Then you get a task."

// Draw implements Dialog.
func (d *LessonList) Draw(c grid.Canvas) (x, y int, cursor bool) {
	w, h := c.Size()
	c.Rows(0, h-1).Clear()
	total := d.total()
	x = c.Cut(1, 0, w-4-len(total), theme.Strong, grid.Clean(d.course.Title))
	c.Text(x+2, 0, theme.Soft, total)
	c.Fill(0, 1, w, theme.Line, theme.Shaft)

	text, style := welcome, theme.Soft
	if l, r := d.course.Lessons[d.cursor.At], d.results[d.cursor.At]; d.problem != nil {
		text, style = d.problem.Error(), theme.Strong
	} else if summary := r.Summary(l); summary != "" {
		text = l.Name + ": " + summary + "."
	}
	below := grid.Wrap(grid.Clean(text), min(pane.ProseWidth, w-2), 4)
	d.rows = grid.Rect{Y: 3, W: w, H: max(1, min(len(d.results), h-6-max(2, len(below))))}
	d.cursor.Fit(len(d.results), d.rows.H)
	d.drawLessons(c.Sub(d.rows), d.cursor.Top)
	y = d.rows.Y + d.cursor.At - d.cursor.Top
	pane.MarkChoice(c, 0, y, w)
	y = d.rows.Y + d.rows.H
	if more := len(d.results) - d.cursor.Top - d.rows.H; more > 0 {
		c.Text(nameColumn, y, theme.Soft, fmt.Sprint(more, " more"))
	}
	c.Lines(1, y+1, style, below)
	return 0, 0, false
}

func (d *LessonList) total() string {
	done := 0
	for i, l := range d.course.Lessons {
		if d.results[i].Done(l) {
			done++
		}
	}
	return fmt.Sprintf("%d of %s done", done, human.Plural(len(d.results), "lesson"))
}

const (
	nameColumn = 7
	nameMax    = 24 // columns
)

// drawLessons draws a row for each lesson from top on. It shortens the results if they do not all fit.
func (d *LessonList) drawLessons(c grid.Canvas, top int) {
	w, _ := c.Size()
	var names, titles, results int
	for i, l := range d.course.Lessons {
		names = max(names, min(nameMax, grid.Width(grid.Clean(l.Name))))
		titles = max(titles, grid.Width(titleOf(l)))
		results = max(results, len(d.results[i].Summary(l)))
	}
	x := nameColumn + names + 2
	for y, l := range d.course.Lessons[top:] {
		r := d.results[top+y]
		if r.Done(l) {
			c.Rune(1, y, theme.Good, theme.Done)
		}
		c.Right(nameColumn-2, y, theme.Soft, strconv.Itoa(top+y+1))
		c.Cut(nameColumn, y, names, theme.Strong, grid.Clean(l.Name))
		c.Line(x, y, theme.Ink, titleOf(l))
		summary, at := r.Summary(l), x+titles+2
		if at+results >= w {
			summary = r.Brief(l)
		}
		if at+len(summary) <= w {
			c.Text(at, y, theme.Soft, summary)
		}
	}
}

func titleOf(l *lesson.Lesson) string {
	if l.IsOfPaper {
		return grid.Clean(l.Title) + " (paper)"
	}
	return grid.Clean(l.Title)
}

// String returns the list as plain text.
func (d *LessonList) String() string {
	var g grid.Grid
	g.Resize(200, len(d.results))
	d.drawLessons(g.All(), 0)
	return fmt.Sprintf("%s: %s\n\n%s\n", grid.Clean(d.course.Title), d.total(), strings.TrimRight(g.Plain(), "\n"))
}
