package lesson

import (
	"slices"
	"strings"

	"raftscope/replay/grammar"
)

// paragraph is a line with commands, or comments with the same mark in a row.
type paragraph struct {
	commands []grammar.Command
	back     bool // the commands have the mark #<
	mark     grammar.CommentMark
	lines    []string
	last     int  // the number of its last line
	apart    bool // there is an empty line above it
}

func paragraphsOf(lines []grammar.Line) (all []paragraph) {
	open, apart := false, false // the last paragraph can continue; there was an empty line after it
	for _, line := range lines {
		switch mark, text := line.Comment(); {
		case len(line.Commands)+len(line.Back) > 0:
			all = append(all, paragraph{commands: slices.Concat(line.Commands, line.Back), back: line.Back != nil, last: line.Number})
			open, apart = false, false
		case text == "" && mark == grammar.Text:
			open, apart = false, apart || strings.TrimSpace(line.Text) == ""
		case open && all[len(all)-1].mark == mark:
			last := &all[len(all)-1]
			last.lines, last.last = append(last.lines, text), line.Number
		default:
			all = append(all, paragraph{mark: mark, lines: []string{text}, last: line.Number, apart: apart})
			open, apart = true, false
		}
	}
	return all
}

// pageDivider puts paragraphs on pages.
type pageDivider struct {
	*Lesson
	page   Page
	open   bool     // the page answers or solves something, and its expect is still to come
	remark string   // about the next command of a solution
	forged []string // the forge commands so far
	end    int      // the last line so far, or 0 once all commands need the mark #<
}

func (l *Lesson) divide(all []paragraph) {
	d := &pageDivider{Lesson: l}
	goesBack := false
	for i, p := range all {
		switch {
		case p.commands != nil:
			if task := d.page.Solves; p.back && task != nil {
				task.GoesBack = true
			}
			for _, c := range p.commands {
				d.command(c)
			}
		case p.mark != grammar.Text:
			d.ask(p.mark, p.lines)
		case !d.open:
			d.text(join(p.lines), p.apart)
		case d.page.Solves != nil:
			d.remark = join(p.lines)
		case d.page.Commands == nil && all[i-1].mark == grammar.Question: // the second line of a question lacks its mark
			d.page.Answers.Text += " " + join(p.lines)
		}

		d.end = p.last
		if goesBack = goesBack || p.back; goesBack {
			d.end = 0
		}
	}
	if n := len(l.Pages); n > 0 && d.page.Text == nil && !d.page.Explains() { // nothing to read
		l.Pages[n-1].Commands = append(l.Pages[n-1].Commands, d.page.Commands...)
		l.Pages[n-1].End = d.end
	} else if d.page.Text != nil || d.page.Commands != nil {
		if d.page.Commands != nil || n == 0 { // else the text of the next slide would join this one
			d.page.End = d.end
		}
		d.turn()
	}
}

// turn ends the current page.
func (d *pageDivider) turn() {
	d.Pages = append(d.Pages, d.page)
	d.page = Page{Answers: d.page.Question, Solves: d.page.Task}
	d.open = d.page.Explains()
}

func (d *pageDivider) text(text string, apart bool) {
	if p := &d.page; p.Text != nil && p.Commands != nil && (apart || !p.Explains()) {
		p.End = d.end
		d.turn()
	}
	d.page.Text = append(d.page.Text, text)
}

func (d *pageDivider) ask(mark grammar.CommentMark, lines []string) {
	if d.page.Explains() {
		d.turn()
	}
	if mark == grammar.Question {
		d.page.Question = &Question{N: len(d.Questions) + 1, Text: join(lines)}
		d.Questions = append(d.Questions, d.page.Question)
	} else {
		hint := slices.Index(append(lines, ""), "")
		d.page.Task = &Task{
			N: len(d.Tasks) + 1, Text: join(lines[:hint]), Hint: join(lines[hint:]), Remarks: map[grammar.Pos]string{},
			forged: d.forged, earlier: d.Tasks,
		}
		d.page.Task.before = append(slices.Clone(d.Pages), d.page)
		d.Tasks = append(d.Tasks, d.page.Task)
	}
	d.turn()
}

func (d *pageDivider) command(c grammar.Command) {
	if _, ok := c.(grammar.Cluster); ok {
		if len(d.Pages) == 0 {
			d.Intro = len(d.page.Text)
		}
		return
	}
	p := &d.page
	if p.Explains() && p.Text != nil && !Silent(c) { // the screen must stay as the explanation describes it
		d.turn()
	}
	if forges(c) {
		d.forged = append(d.forged, c.String())
	}
	if d.remark != "" {
		p.Solves.Remarks[c.Position()], d.remark = d.remark, ""
	}
	if e, ok := c.(grammar.Expect); ok && d.open {
		d.open = false
		if p.Answers != nil {
			p.Answers.about(e, d.File.Cluster.NodeNames())
		} else {
			p.Solves.Goal, p.Solves.Solution = e.Cond, p.Commands
		}
	}
	p.Commands = append(p.Commands, c)
}

func join(lines []string) string { return strings.TrimSpace(strings.Join(lines, " ")) }
