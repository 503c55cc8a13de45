package grammar

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/plaintext"
)

// CommentMark says what a comment on a line of its own is when a scenario is read as a lesson. When it runs, all of them are
// comments.
type CommentMark uint8

// The marks.
const (
	Text     CommentMark = iota // "# text"
	Question                    // "#? text": the next expect is the answer
	Task                        // "#! text": the next expect is the goal, and the commands before it are a solution
)

// Comment returns the text of a line without commands. It is empty for a blank line.
func (l Line) Comment() (mark CommentMark, text string) {
	text = strings.TrimSpace(plaintext.TidyString(l.Text))
	switch {
	case strings.HasPrefix(text, "#?"):
		return Question, strings.TrimSpace(text[2:])
	case strings.HasPrefix(text, "#!/"): // it names the program that runs a script
		return Text, ""
	case strings.HasPrefix(text, "#!"):
		return Task, strings.TrimSpace(text[2:])
	}
	return Text, strings.TrimSpace(strings.TrimLeft(text, "#"))
}

// markAfterCommand matches a line up to a comment that begins with a mark. It skips quoted text, and names like exec#7.
var markAfterCommand = regexp.MustCompile(`^(?:"(?:[^"\\]|\\.)*"|[^\s"#]#|[^"#])*\s#[?!]`)

// checkMarks checks that each question and each task is followed by an expect, and has a line of its own.
func checkMarks(lines []Line) error {
	var open Line // the last question or task without an expect
	last := Text  // the mark of the previous line
	for _, l := range lines {
		if len(l.Commands) > 0 {
			_, note := l.Commands[len(l.Commands)-1].(Note) // it takes the rest of the line
			if found := markAfterCommand.FindString(l.Text); found != "" && !note {
				return Pos{l.Number, utf8.RuneCountInString(found) - 1}.problem("a question or a task needs a line of its own")
			}
		}
		if all := slices.Concat(l.Commands, l.Back); len(all) > 0 {
			if slices.ContainsFunc(all, is[Expect]) {
				open = Line{}
			}
			last = Text
			continue
		}
		mark, text := l.Comment()
		switch {
		case mark == Text:
		case text == "" && mark != last:
			return l.problem("this " + mark.String() + " has no text")
		case mark != last && open.Number > 0:
			return noExpect(open)
		case mark != last:
			open = l
		}
		last = mark
	}
	if open.Number > 0 {
		return noExpect(open)
	}
	return nil
}

func noExpect(l Line) error {
	mark, _ := l.Comment()
	needs := "its answer"
	if mark == Task {
		needs = "its goal"
	}
	return l.problem("this " + mark.String() + " has no expect after it, which would be " + needs)
}

// String returns "text", "question" or "task".
func (m CommentMark) String() string { return [...]string{"text", "question", "task"}[m] }

// backMark begins a line whose commands belong to a task in which the learner goes back in time. Only the cockpit can
// do that, so the line is a comment when the file runs.
const backMark = "#<"

// Undo starts a branch before the last commands that changed the cluster. Only the cockpit can carry it out.
type Undo struct {
	Pos
	N int // how many, at least 1
}

const undoMax = 9999

// ReadUndo reads the arguments of undo.
func ReadUndo(r *Reader) Command {
	if r.Done() {
		return Undo{Pos: r.At, N: 1}
	}
	return Undo{Pos: r.At, N: int(r.Uint("a number of commands", 1, undoMax))}
}

// String returns the command as text.
func (c Undo) String() string { return "undo" + optional(c.N != 1, strconv.Itoa(c.N)) }

// backCommands returns the commands after the mark #<. It returns nil for a line without that mark.
func (s scriptState) backCommands(l Line) ([]Command, error) {
	if !strings.HasPrefix(strings.TrimSpace(l.Text), backMark) {
		return nil, nil
	}
	s.begun, s.more = true, []Verb{{Name: "undo", Read: ReadUndo}}
	all, _, err := s.parse(l.Number, strings.Replace(l.Saved, backMark, "  ", 1)) // the columns stay
	if err == nil && len(all) == 0 {
		return nil, l.problem("this #< has no command after it")
	}
	return all, err
}

// checkBack checks that the mark #< begins right after the last task, and that all later commands have it. Without
// the mark, they would run in one future in the cockpit, and in another one in raftscope run.
func checkBack(lines []Line) error {
	inTask, back := false, false // no command has followed the last task; a line had the mark
	for _, l := range lines {
		switch mark, _ := l.Comment(); {
		case len(l.Commands) > 0 && back:
			return l.problem("after a task that goes back, every command needs the mark #<")
		case len(l.Commands) > 0:
			inTask = false
		case mark != Text && back:
			return l.problem("this " + mark.String() + " follows a task that goes back, which must be the last one")
		case mark != Text:
			inTask = mark == Task
		case l.Back != nil && !inTask:
			return l.problem("the mark #< must begin at the first command after a task (#!)")
		case l.Back != nil:
			rest := l.Back
			if !back {
				if !is[Undo](rest[0]) && !is[Expect](rest[0]) {
					return l.problem("a solution with the mark #< must begin with undo")
				}
				rest, back = rest[1:], true
			}
			if slices.ContainsFunc(rest, is[Undo]) {
				return l.problem("only the first command of a solution can be undo. To go back further, write undo 2")
			}
		}
	}
	return nil
}

func is[T Command](c Command) bool { _, ok := c.(T); return ok }
