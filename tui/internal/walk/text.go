package walk

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/scenario/lesson"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// answerResult says whether an answer was right, or a task solved.
type answerResult struct {
	mark rune // theme.Done, theme.Failed, or 0
	text string
}

// TextSpan is a part of a row of a page.
type TextSpan struct {
	Text   string
	Style  grid.Style
	choice int // the choice that a click on it picks, from 1; 0: none
}

// pageText lays out the rows of a page.
type pageText struct {
	rows    [][]TextSpan
	width   int
	tall    bool // there is room for lists
	unsaved bool // the learner has work that is in no file
}

func (s ScreenState) layPage(t *pageText, w *Walk, number int) {
	p := &w.pages[number]
	played := number < w.at && !s.Playing && (!s.AtHit || s.Behind())
	switch {
	case w.onCover():
		for _, paragraph := range p.Text[:w.source.CoverLength()] {
			t.paragraph(theme.Ink, paragraph)
		}
		t.paragraph(theme.Soft, "Press `space` to run the first slide.")
		return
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
	case p.Explains() && !w.fits(number):
		text = []string{"Without your changes, the run would have been different."}
	case w.hasCover() && number == 0:
		text = text[w.source.CoverLength():]
	case w.lesson && number == 0 && len(text) > 1 && text[0] == w.title: // the hairline has it
		text = text[1:]
	}
	for _, paragraph := range text {
		t.paragraph(theme.Ink, paragraph)
	}
	if p.printed != nil && s.View.Events() >= p.end {
		t.gap()
		for _, line := range p.printed {
			t.row(TextSpan{Text: line})
		}
	}
	switch last := w.Over() && (s.End || s.AtGoal()) && number == len(w.pages)-1; {
	case p.Question != nil && (played || t.rows == nil):
		t.paragraph(theme.Strong, p.Question.Text)
		if s.Question() != nil {
			t.choices(p.Question, w.reply, s.Answering())
		}
	case p.Task != nil && (played || t.rows == nil):
		s.layTask(t, p)
	case last && w.lesson:
		t.paragraph(theme.Strong, w.farewell(t.unsaved))
	case last && p.still() == nil: // the page that a still has chosen keeps its rows
		t.paragraph(theme.Ink, w.farewell(t.unsaved))
	}
}

// layTask adds a task. Once the learner has begun, the text above it is about the past, so it makes
// room for what is still missing.
func (s ScreenState) layTask(t *pageText, p *scenarioPage) {
	begun := s.Task() != nil && (s.View.Events() != p.end || p.elsewhere)
	if begun {
		t.rows = nil
	}
	t.paragraph(theme.Strong, "Your task: "+p.Task.Text)
	if p.Task.Hint != "" {
		t.item(TextSpan{}, TextSpan{Text: p.Task.Hint})
	}
	if !begun {
		return
	}
	text := "Not solved yet."
	began, _ := p.Task.Began(s.Last.Timeline(), p.end)
	hasOnlyGoneBack := p.Task.GoesBack && began >= s.Last.Events()
	if hasOnlyGoneBack { // the goal is about what the learner does next
		text += " Go back further, or continue from here."
	} else if missing := p.Task.MissingForScreen(s.Last, began); missing != "" {
		text = "Not solved yet: " + missing + "."
		if !p.Task.GoesBack && p.Task.Hopeless(s.Last) {
			text = "Not solved: " + missing + ". This attempt has failed. Press `r` to start over."
		} else if p.Task.NeedsAnotherWrite(s.Last) {
			text += " Press `w` for another write, or `r` to start over."
		}
	}
	if why := s.Walk.spoiled; why != "" {
		text = why + " Press `r` to start over."
	}
	if s.Running {
		text += " The clock is running."
	}
	t.paragraph(theme.Soft, text)
}

// farewell returns the last words of a walk.
func (w *Walk) farewell(unsaved bool) string {
	text := "This was the last slide. The cluster is yours."
	if !w.lesson {
		return text
	}
	if summary := w.result.Summary(w.source); summary != "" {
		text = "Lesson done: " + summary + "."
	}
	if c := w.course; c.Next != nil {
		text += fmt.Sprintf(" Press enter for lesson %d.", c.Number+1)
		if unsaved {
			text += " If this is homework, press q instead, to save it."
		}
	}
	return text
}

// Item returns the rows of a text that is wrapped to the right of a mark.
func Item(width int, mark, s TextSpan) [][]TextSpan {
	t := pageText{width: width}
	t.item(mark, s)
	return t.rows
}
func (t *pageText) row(spans ...TextSpan) { t.rows = append(t.rows, spans) }

func (t *pageText) gap() {
	if len(t.rows) > 0 {
		t.row()
	}
}

func (t *pageText) paragraph(style grid.Style, text string) {
	t.gap()
	t.item(TextSpan{}, TextSpan{Text: text, Style: style})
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
func (t *pageText) item(mark, s TextSpan) {
	text := quoted.ReplaceAllStringFunc(grid.Clean(s.Text), beforeWrap.Replace)
	indent := grid.Width(mark.Text)
	for _, line := range grid.Wrap(text, t.width-indent, 100) {
		row, from := []TextSpan{mark}, 0
		line = afterWrap.Replace(line)
		for _, at := range quoted.FindAllStringIndex(line, -1) {
			row = append(row, TextSpan{Text: line[from:at[0]], Style: s.Style}, TextSpan{Text: line[at[0]+1 : at[1]-1], Style: theme.Strong})
			from = at[1]
		}
		t.row(append(row, TextSpan{Text: line[from:], Style: s.Style})...)
		mark.Text = strings.Repeat(" ", indent)
	}
}

func (t *pageText) verdict(p *scenarioPage) {
	text := TextSpan{Text: p.verdict.text, Style: theme.Strong}
	switch {
	case p.verdict.mark == theme.Done:
		t.item(TextSpan{Text: string(theme.Done) + " ", Style: theme.Good}, text)
	case p.verdict.mark == theme.Failed:
		t.item(TextSpan{Text: string(theme.Failed) + " ", Style: theme.Bad}, text)
	case p.Unsolved():
		t.paragraph(theme.Strong, "You skipped the task. Press r to try it.")
	case p.Solves != nil:
		t.paragraph(theme.Strong, "That was the author's solution. Press r to try your own.")
	case p.Answers != nil:
		t.item(TextSpan{}, text)
	}
}

// choices lists the choices of a question. On a low screen, they share rows.
func (t *pageText) choices(q *lesson.Question, r draftAnswer, focused bool) {
	t.gap()
	cursor := func(on bool) (mark string, style grid.Style) {
		if on && focused {
			return string(theme.Cursor) + " ", grid.Selected
		}
		return "  ", 0
	}
	if q.Form == lesson.Number {
		mark, style := cursor(true)
		t.row(TextSpan{Text: mark + "Type a number: ", Style: style}, TextSpan{Text: q.Say(r.said) + "_ ", Style: style | theme.Strong})
	}
	used := t.width
	for i, text := range q.Choices {
		mark, style := cursor(i == r.cursor)
		key := TextSpan{mark + choiceKeys[i:i+1] + "  ", style | theme.Strong, i + 1}
		choice := TextSpan{grid.Clean(text) + "  ", style, i + 1}
		if slices.Contains(r.said, i) {
			key.Style, choice.Style = style|theme.Soft, style|theme.Soft
		}
		width := grid.Width(key.Text + choice.Text)
		if used += width; t.tall && len(q.Choices) <= listMax || q.Form == lesson.Order || used > t.width {
			t.row()
			used = width
		}
		row := &t.rows[len(t.rows)-1]
		*row = append(*row, key, choice)
		if at := slices.Index(r.said, i); at >= 0 {
			*row = append(*row, TextSpan{Text: ordinals[at], Style: theme.Strong})
		}
	}
}

// listMax is the largest number of choices with a row for each.
const listMax = 4

var ordinals = [...]string{"first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth"}

// solution lists the author's commands around the next one.
func (t *pageText) solution(task *lesson.Task, w *Walk, over bool) {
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
		mark, style := TextSpan{Text: "      "}, theme.Soft
		switch {
		case i < next:
			mark = TextSpan{Text: "   " + string(theme.Done) + "  ", Style: theme.Good}
		case i == next:
			mark, style = TextSpan{Text: "next  ", Style: theme.Soft}, theme.Strong
		}
		t.item(mark, TextSpan{Text: task.StepText(steps[i]), Style: style})
		if remark := task.Remarks[steps[i].Position()]; remark != "" && i == next {
			t.item(TextSpan{Text: "      "}, TextSpan{Text: remark})
		}
	}
}
