package tui

import (
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/script/lesson"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// verdict says whether an answer was right, or a task solved.
type verdict struct {
	mark rune // theme.Done, theme.Failed, or 0
	text string
}

// span is a part of a row of a page.
type span struct {
	text   string
	style  grid.Style
	choice int // the choice that a click on it picks, from 1; 0: none
}

// pageText lays out the rows of a page.
type pageText struct {
	rows  [][]span
	width int
	tall  bool // there is room for lists
}

// pageRows returns the page on the screen, row by row. Paragraphs have a blank row between them,
// if there is room for that.
func (m *Model) pageRows() [][]span {
	w := m.walk()
	if w == nil || len(w.pages) == 0 {
		return nil
	}
	if rows := m.bugRows(); rows != nil {
		return rows
	}
	number := w.shown(m.scene.View.Events())
	t := &pageText{width: min(pane.ProseWidth, m.size.W-2), tall: m.size.H >= heightTall}
	m.layPage(t, w, number)
	const others = 14 // rows for the frame and a small tree
	room := m.size.H - m.frame.nodes - others
	if t.tall {
		room -= 6 // for blank rows
	}
	if m.size.H < heightSmall || !t.tall && w.pages[number].printed != nil || w.lesson && len(t.rows) > room {
		return slices.DeleteFunc(t.rows, func(row []span) bool { return row == nil })
	}
	if t.tall && (w.lesson || len(t.rows) < room) {
		return slices.Insert(t.rows, 0, nil)
	}
	return t.rows
}

func (m *Model) layPage(t *pageText, w *walk, number int) {
	p := &w.pages[number]
	played := number < w.at && !m.pace.playing()
	switch {
	case p.Answers != nil && !played:
		t.paragraph(theme.Strong, p.Answers.Text)
		if p.said != nil {
			t.paragraph(theme.Ink, "You expect: "+p.Answers.Say(p.said)+".")
		}
		return
	case p.Solves != nil && !played && !p.solved:
		t.solution(p.Solves, w, number < w.at)
		return
	}
	t.verdict(p)
	text := p.Text
	switch {
	case p.unfit && p.Explains():
		text = []string{"Without your changes, the run would have been different."}
	case w.lesson && number == 0 && len(text) > 1 && text[0] == w.title: // the hairline has it
		text = text[1:]
	}
	for _, paragraph := range text {
		t.paragraph(theme.Ink, paragraph)
	}
	if p.printed != nil && m.scene.View.Events() >= p.end {
		t.gap()
		for _, line := range p.printed {
			t.row(span{text: line})
		}
	}
	switch last := w.over() && m.moment.end && number == len(w.pages)-1; {
	case p.Question != nil && (played || t.rows == nil):
		t.paragraph(theme.Strong, p.Question.Text)
		if m.question() != nil {
			t.choices(p.Question, w.reply, m.answering())
		}
	case p.Task != nil && (played || t.rows == nil):
		m.layTask(t, p)
	case last && w.lesson:
		t.paragraph(theme.Strong, m.farewell(w))
	case last:
		t.paragraph(theme.Ink, m.farewell(w))
	}
}

// layTask adds a task. Once the learner has begun, the text above it is about the past, so it makes
// room for what is still missing.
func (m *Model) layTask(t *pageText, p *page) {
	begun := m.task() != nil && (m.scene.View.Events() != p.end || p.elsewhere)
	if begun {
		t.rows = nil
	}
	t.paragraph(theme.Strong, "Your task: "+p.Task.Text)
	if p.Task.Hint != "" {
		t.item(span{}, span{text: p.Task.Hint})
	}
	if !begun {
		return
	}
	text := "Not solved yet."
	began, _ := p.Task.Began(m.run, p.end)
	if missing := p.Task.Missing(m.scene.Last, began); missing != "" {
		text = "Not solved yet: " + missing + "."
		if !p.Task.GoesBack && p.Task.Hopeless(m.scene.Last) {
			text = "Not solved: " + missing + ". This attempt has failed. Press `r` to start over."
		}
	}
	if why := m.lesson().spoiled; why != "" {
		text = why + " Press `r` to start over."
	}
	if m.pace.on {
		text += " The clock is running."
	}
	t.paragraph(theme.Soft, text)
}

func (t *pageText) row(spans ...span) { t.rows = append(t.rows, spans) }

func (t *pageText) gap() {
	if len(t.rows) > 0 {
		t.row()
	}
}

func (t *pageText) paragraph(style grid.Style, text string) {
	t.gap()
	t.item(span{}, span{text: text, style: style})
}

// quoted matches a key or a command in a text.
var quoted = regexp.MustCompile("`[^`]+`")

// While a text is wrapped, the blanks in backquotes do not break, and the backquotes have no width.
var (
	beforeWrap = strings.NewReplacer(" ", "\u00a0", "`", "\u2060")
	afterWrap  = strings.NewReplacer("\u00a0", " ", "\u2060", "`")
)

// item wraps a text to the right of a mark. Keys and commands in `backquotes` are strong, and stay
// in one row.
func (t *pageText) item(mark, s span) {
	text := quoted.ReplaceAllStringFunc(grid.Clean(s.text), beforeWrap.Replace)
	indent := grid.Width(mark.text)
	for _, line := range grid.Wrap(text, t.width-indent, 100) {
		row, from := []span{mark}, 0
		line = afterWrap.Replace(line)
		for _, at := range quoted.FindAllStringIndex(line, -1) {
			row = append(row, span{text: line[from:at[0]], style: s.style}, span{text: line[at[0]+1 : at[1]-1], style: theme.Strong})
			from = at[1]
		}
		t.row(append(row, span{text: line[from:], style: s.style})...)
		mark.text = strings.Repeat(" ", indent)
	}
}

func (t *pageText) verdict(p *page) {
	text := span{text: p.verdict.text, style: theme.Strong}
	switch {
	case p.verdict.mark == theme.Done:
		t.item(span{text: string(theme.Done) + " ", style: theme.Good}, text)
	case p.verdict.mark == theme.Failed:
		t.item(span{text: string(theme.Failed) + " ", style: theme.Bad}, text)
	case p.Unsolved():
		t.paragraph(theme.Strong, "You skipped the task. Press r to try it.")
	case p.Solves != nil:
		t.paragraph(theme.Strong, "That was the author's solution. Press r to try your own.")
	case p.Answers != nil:
		t.item(span{}, text)
	}
}

// choices lists the choices of a question. On a low screen, they share rows.
func (t *pageText) choices(q *lesson.Question, r reply, focused bool) {
	t.gap()
	cursor := func(on bool) (mark string, style grid.Style) {
		if on && focused {
			return string(theme.Cursor) + " ", grid.Selected
		}
		return "  ", 0
	}
	if q.Form == lesson.Number {
		mark, style := cursor(true)
		t.row(span{text: mark + "Type a number: ", style: style}, span{text: q.Say(r.said) + "_ ", style: style | theme.Strong})
	}
	used := t.width
	for i, text := range q.Choices {
		mark, style := cursor(i == r.cursor)
		key := span{mark + choiceKeys[i:i+1] + "  ", style | theme.Strong, i + 1}
		choice := span{grid.Clean(text) + "  ", style, i + 1}
		if slices.Contains(r.said, i) {
			key.style, choice.style = style|theme.Soft, style|theme.Soft
		}
		width := grid.Width(key.text + choice.text)
		if used += width; t.tall && len(q.Choices) <= listMax || q.Form == lesson.Order || used > t.width {
			t.row()
			used = width
		}
		row := &t.rows[len(t.rows)-1]
		*row = append(*row, key, choice)
		if at := slices.Index(r.said, i); at >= 0 {
			*row = append(*row, span{text: ordinals[at], style: theme.Strong})
		}
	}
}

// listMax is the largest number of choices with a row for each.
const listMax = 4

var ordinals = [...]string{"first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth"}

// solution lists the author's commands around the next one.
func (t *pageText) solution(task *lesson.Task, w *walk, over bool) {
	steps := task.Steps()
	next := len(steps)
	if !over && w.done < len(task.Solution) {
		next = len(slices.DeleteFunc(slices.Clone(task.Solution[:w.done]), lesson.Silent))
	}
	t.paragraph(theme.Strong, "The author's solution:")
	rows := 3
	if t.tall {
		rows = 6
	}
	first := max(0, min(next-1, len(steps)-rows))
	for i := first; i < min(first+rows, len(steps)); i++ {
		mark, style := span{text: "      "}, theme.Soft
		switch {
		case i < next:
			mark = span{text: "   " + string(theme.Done) + "  ", style: theme.Good}
		case i == next:
			mark, style = span{text: "next  ", style: theme.Soft}, theme.Strong
		}
		t.item(mark, span{text: steps[i].String(), style: style})
		if remark := task.Remarks[steps[i].Position()]; remark != "" && i == next {
			t.item(span{text: "      "}, span{text: remark})
		}
	}
}
