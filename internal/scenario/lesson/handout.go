package lesson

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
)

// Handout turns a lesson into Markdown. It needs a new cluster, because the run gives the answers.
type Handout struct {
	Do       func(grammar.Command) error       // runs any command of the lesson
	Timeline *replay.Timeline                  // of that run
	Figure   func(replay.View) (string, error) // returns the logs at a moment as Markdown

	drawn int  // the moment of the last figure before the answers
	back  bool // a task has gone back in time, where the run cannot follow
}

// Markdown runs a lesson and returns its handout. Answers, solutions and the pages after the last of them come at the
// end. It returns the first error of Do or Figure.
func (h *Handout) Markdown(l *Lesson) (string, error) {
	front := []string{"# " + cmp.Or(l.Title, l.Name)}
	back := []string{"## Answers"}
	open := len(l.Questions) + len(l.Tasks)
	for i, p := range l.Pages {
		if i == 0 && len(p.Text) > 0 && p.Text[0] == l.Title {
			p.Text = p.Text[1:]
		}
		blocks, err := h.page(p)
		switch {
		case err != nil:
			return "", err
		case p.Explains():
			open--
			fallthrough
		case open == 0 && l.Asks():
			back = append(back, blocks...)
		default:
			front = append(front, blocks...)
		}
	}
	if len(back) > 1 {
		front = append(front, back...)
	}
	return strings.Join(front, "\n\n") + "\n", nil
}

// run runs a command in its standard form.
func (h *Handout) run(c grammar.Command) error {
	all, err := resolve.Command(h.Timeline.View(), c)
	if err != nil {
		return fmt.Errorf("line %d: %w", c.Position().Line, err)
	}
	for i := 0; i < len(all) && err == nil; i++ {
		err = h.Do(all[i])
	}
	return err
}

// page runs a page and returns its blocks of Markdown.
func (h *Handout) page(p Page) (blocks []string, err error) {
	if h.back = h.back || p.Solves != nil && p.Solves.GoesBack; h.back {
		p.Commands = nil
	}
	if p.Unsolved() { // its text would give the solution away
		return nil, nil
	}
	for _, c := range p.Commands {
		if err := h.run(c); err != nil {
			return nil, err
		}
		if q := p.Answers; q != nil && q.Expect == c.Position() {
			right := q.Say(q.Right(h.Timeline.View(), nil))
			blocks = append(blocks, fmt.Sprintf("**Question %d: %s.**", q.N, cmp.Or(right, "no answer fits")))
		}
	}
	if task := p.Solves; task != nil {
		var lines strings.Builder
		for _, c := range task.Steps() {
			if remark := task.Remarks[c.Position()]; remark != "" {
				fmt.Fprintln(&lines, "#", remark)
			}
			fmt.Fprintln(&lines, grammar.Typed(c))
		}
		blocks = append(blocks, fmt.Sprintf("**Task %d.** One solution:", task.N), "```text\n"+lines.String()+"```")
	}
	blocks = append(blocks, p.Text...)
	shows := p.Question != nil || p.Task != nil || p.Answers != nil || slices.ContainsFunc(p.Commands, printsLogs)
	if shows && (p.Explains() || h.Timeline.Events() != h.drawn) {
		if !p.Explains() {
			h.drawn = h.Timeline.Events()
		}
		figure, err := h.Figure(h.Timeline.View())
		if err != nil {
			return nil, err
		}
		blocks = append(blocks, figure)
	}
	if q := p.Question; q != nil {
		blocks = append(blocks, fmt.Sprintf("**Question %d.** %s", q.N, q.Text), q.blanks())
	}
	if task := p.Task; task != nil {
		blocks = append(blocks, join([]string{fmt.Sprintf("**Task %d.**", task.N), task.Text, task.Hint}))
	}
	return blocks, nil
}

func printsLogs(c grammar.Command) bool {
	p, ok := c.(grammar.Print)
	return ok && p.What == grammar.PrintLogs
}

// blanks returns what the reader fills in.
func (q *Question) blanks() string {
	list := func(mark string) string { return mark + strings.Join(q.Choices, "\n"+mark) }
	switch q.Form {
	case Number:
		return "The number: ______"
	case Order:
		return "Number the steps:\n\n" + list("- ___ ")
	}
	return list("- [ ] ")
}
