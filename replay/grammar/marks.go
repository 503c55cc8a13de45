package grammar

import (
	"regexp"
	"slices"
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
