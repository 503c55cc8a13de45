package lesson

import (
	"fmt"
	"hash/fnv"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
)

// Lesson is a scenario, divided into pages.
type Lesson struct {
	File      *grammar.File
	Name      string // of the file, without its folder and .txt
	Title     string // the question that the scenario begins with, or empty
	IsOfPaper bool   // its course says that it teaches the Raft paper, and not only this library
	Pages     []Page
	Intro     int // how many paragraphs of the first page stand above the cluster line, and so are about the whole scenario
	Questions []*Question
	Tasks     []*Task
}

// Page is a text with the commands that it is about.
type Page struct {
	Text     []string          // paragraphs
	Commands []grammar.Command // without cluster
	End      int               // its last line, if another slide can be inserted there without changing its neighbors; else 0

	// A page can end with a question or with a task.
	Question *Question
	Task     *Task

	// The next page then answers or solves it, with its first expect. Its text explains what has happened.
	Answers *Question
	Solves  *Task
}

// Of divides a scenario into pages. docs/reference/lessons.md has the rules.
func Of(f *grammar.File) *Lesson {
	l := &Lesson{File: f, Name: strings.TrimSuffix(filepath.Base(f.Name), ".txt")}
	l.divide(paragraphsOf(f.Lines))
	if len(l.Pages) > 0 && len(l.Pages[0].Text) > 0 && strings.HasSuffix(l.Pages[0].Text[0], "?") {
		l.Title = l.Pages[0].Text[0]
	}
	return l
}

// Asks reports whether there is a question or a task. Without either, the lesson is a plain scenario.
func (l *Lesson) Asks() bool { return len(l.Questions)+len(l.Tasks) > 0 }

// edition returns a hash of the lesson's text.
func (l *Lesson) edition() string {
	h := fnv.New32a()
	for _, line := range l.File.Lines {
		fmt.Fprintln(h, line.Saved)
	}
	return fmt.Sprintf("%08x", h.Sum32())
}

// Explains reports whether the page answers a question or solves a task. Its text must stay hidden until its commands
// have run.
func (p *Page) Explains() bool { return p.Answers != nil || p.Solves != nil }

// Unsolved reports whether the page belongs to a task without a solution, as in a copy for students. Its expectations
// are about a solution that has not run.
func (p *Page) Unsolved() bool { return p.Solves != nil && len(p.Solves.Solution) == 0 }

// View returns the print view that chooses what the page shows. ok is false if there is none.
func (p *Page) View() (_ grammar.Print, ok bool) {
	for _, c := range slices.Backward(p.Commands) {
		if asked, ok := c.(grammar.Print); ok && asked.What == grammar.PrintView {
			return asked, true
		}
	}
	return grammar.Print{}, false
}

// Place returns what a picture of the page shows: its view, the last tree that it prints, or else the logs.
func (p *Page) Place() grammar.Place {
	if view, ok := p.View(); ok {
		return view.Place
	}

	for _, c := range slices.Backward(p.Commands) {
		if asked, ok := c.(grammar.Print); ok && (asked.What == grammar.PrintTree || asked.What == grammar.PrintPages) {
			return grammar.Place{Page: grammar.PageTree, Subject: asked.Machine}
		}
	}
	return grammar.Place{Page: grammar.PageLogs}
}

// CoverLength returns how many paragraphs of the first page introduce the whole scenario. The last one is always about the commands
// below it.
func (l *Lesson) CoverLength() int {
	if len(l.Pages) == 0 {
		return 0
	}
	return max(0, min(l.Intro, len(l.Pages[0].Text)-1))
}

// TextOf returns the text of a page in one line, with its question or task. Pages count from 0.
func (l *Lesson) TextOf(page int) string {
	p := &l.Pages[page]
	all := slices.Clip(p.Text)
	if page == 0 {
		all = all[l.CoverLength():]
	}

	switch {
	case p.Question != nil:
		all = append(all, p.Question.Text)
	case p.Task != nil:
		all = append(all, p.Task.Text)
	}
	return human.Clean(join(all))
}

// Silent reports whether a command only looks at the cluster.
func Silent(c grammar.Command) bool { return grammar.VerbOf(c).Class == grammar.QueryClass }
