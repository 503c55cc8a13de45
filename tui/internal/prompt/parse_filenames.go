package prompt

import (
	"errors"
	"os"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftscope/internal/base/plaintext"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
)

// People paste paths of Windows, like "C:\temp\new run.rsc", whose backslashes are no escapes. Only this file knows that. It gives
// such a name its escapes before the parser reads the line, so all that a run records is in the language of scenarios.

// EscapedLine is a typed line in which every quoted file name has Go's escapes.
type EscapedLine struct {
	Text string

	typed string
	added []int // the positions in Text of the backslashes that were not typed, in runes from 0
}

// EscapeFileNames escapes the file names of a typed line that keep their backslashes. A name does if its escapes are invalid, or give
// a control character or invalid UTF-8.
func EscapeFileNames(line string) EscapedLine {
	e := EscapedLine{Text: line, typed: line}
	if !strings.Contains(line, `\`) {
		return e
	}

	runes := []rune(line)
	for _, span := range SplitLine(line) {
		for _, w := range span.Words {
			for at := w.literal.from; at < w.literal.to; at++ {
				if runes[at] == '\\' || runes[at] == '"' {
					e.added = append(e.added, at+len(e.added))
				}
			}
		}
	}
	if len(e.added) == 0 {
		return e
	}

	escaped := make([]rune, 0, len(runes)+len(e.added))
	pending := e.added
	for _, r := range runes {
		if len(pending) > 0 && pending[0] == len(escaped) {
			escaped = append(escaped, '\\')
			pending = pending[1:]
		}
		escaped = append(escaped, r)
	}
	e.Text = string(escaped)
	return e
}

// Parse returns the commands of the line. Their positions are in Text, but an error points at what was typed.
func (e EscapedLine) Parse(p grammar.Parser) ([]grammar.Command, error) {
	all, err := p.Line(1, e.Text)
	if wrong, ok := errors.AsType[*words.Error](err); ok {
		return nil, e.typedError(wrong)
	}
	return all, err
}

// typedPosition returns where a position of Text is in the typed line. Both are in runes from 0.
func (e EscapedLine) typedPosition(at int) int {
	addedBefore, _ := slices.BinarySearch(e.added, at)
	return at - addedBefore
}

// typedError returns an error about Text as one about the typed line. It returns nil for nil.
func (e EscapedLine) typedError(wrong *words.Error) *words.Error {
	if wrong == nil || len(e.added) == 0 {
		return wrong
	}

	moved := *wrong
	moved.Column = e.typedPosition(wrong.Column-1) + 1
	if wrong.Word == fromColumn(e.Text, wrong.Column) { // an error about quotes repeats the rest of the line
		moved.Word = fromColumn(e.typed, moved.Column)
	}
	return &moved
}

// fromColumn returns the rest of a line, from a column on.
func fromColumn(line string, column int) string {
	runes := []rune(line)
	return string(runes[min(max(column-1, 0), len(runes)):])
}

// runeRange is the runes from..to-1 of a line.
type runeRange struct{ from, to int }

// fileName skips a file name after its opening quote, and reports whether it is closed. literal is empty if the name has escapes.
func (s *splitter) fileName() (literal runeRange, closed bool) {
	from := s.at
	closed = s.closing()

	if closed && s.endsWord(s.at) {
		inner := string(s.r[from : s.at-1])
		name, err := strconv.Unquote(`"` + inner + `"`)
		switch {
		case err != nil:
		case isMangled(name, inner): // the grammar accepts this word, so it must end where it does there
			return runeRange{from, s.at - 1}, true
		default:
			return runeRange{}, true
		}
	}

	// No path of Windows contains a quote, but one can end with a backslash.
	if length := slices.Index(s.r[from:], '"'); length >= 0 && s.endsWord(from+length+1) {
		s.at = from + length + 1
		closed = true
	}
	if closed {
		return runeRange{from, s.at - 1}, true
	}
	return runeRange{from, s.at}, false
}

// endsWord reports whether a quoted word can end before a position.
func (s *splitter) endsWord(at int) bool {
	if at == len(s.r) {
		return true
	}
	next := s.r[at]
	isInvisible := plaintext.Plain(next) < 0
	return isBlank(next) || next == ';' || isInvisible
}

// isMangled reports whether escapes have put something other than text into a name, like the \t in "C:\temp" or the \202 in "C:\2024".
func isMangled(name, typed string) bool {
	return !utf8.ValidString(name) || countControls(name) > countControls(typed)
}

func countControls(text string) (n int) {
	for _, r := range text {
		if unicode.IsControl(r) || words.IsControl(r) {
			n++
		}
	}
	return n
}

// ExpandHome replaces a leading ~ in the path that a command for the cluster reads. So a recording of the command means the same
// file for every user.
func ExpandHome(c grammar.Command) grammar.Command {
	if forge, ok := c.(grammar.Forge); ok {
		forge.From = expandHome(forge.From)
		return forge
	}
	return c
}

// expandHome replaces ~ with the home directory, if it is the first element of a path. Unlike in a shell, quotes make no
// difference, because a name with spaces needs them.
func expandHome(path string) string {
	rest, hasTilde := strings.CutPrefix(path, "~")
	isElement := rest == "" || os.IsPathSeparator(rest[0])
	home, err := os.UserHomeDir()
	if !hasTilde || !isElement || err != nil {
		return path
	}
	return home + rest
}
