package words

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftscope/internal/base/human"
)

// LineBytesMax is the largest length of a line, in bytes.
const LineBytesMax = 64 << 10

// Word is one word of a line.
type Word struct {
	Text   string // without quotes and escapes
	Column int    // its first column, in runes from 1
	Quoted bool   // in double quotes, so it is never a keyword
	Label  string // prefix of a quoted word, see Scanner.TakeLabel
}

// Is reports whether the word is the keyword.
func (w Word) Is(keyword string) bool { return !w.Quoted && w.Text == keyword }

// Scanner splits a line into words.
type Scanner struct {
	line   int
	rest   string
	column int // first column of rest
	blank  bool
	label  string
	offers *Offers // only for completion
}

// NewScanner returns a scanner for a line. It fails if CheckLine does. The error is an *Error.
func NewScanner(line int, text string) (*Scanner, error) {
	if err := CheckLine(line, text); err != nil {
		return nil, err
	}
	return &Scanner{line: line, rest: text, column: 1, blank: true}, nil
}

// TakeLabel allows a label directly before a quoted word, as in text:"a b". It also allows opening
// parentheses there. It returns the scanner.
func (s *Scanner) TakeLabel(label string) *Scanner {
	s.label = label
	return s
}

// CheckLine refuses lines that are too long or not UTF-8. It also refuses control characters,
// because the line may be printed to a terminal later. The error is an *Error.
func CheckLine(line int, text string) error {
	column := 0
	for i, r := range text {
		column++
		var problem string
		switch {
		case i >= LineBytesMax:
			problem = tooLong
		case r == utf8.RuneError && !strings.HasPrefix(text[i:], string(utf8.RuneError)):
			problem = fmt.Sprintf("this is not a text file: byte 0x%02x is not UTF-8", text[i])
		case r == 0:
			problem = "this is not a text file: it has a NUL byte"
		case IsControl(r):
			problem = fmt.Sprintf("control character %U: remove it, or write it in double quotes as an escape like \\x1b", r)
		default:
			continue
		}
		return &Error{Line: line, Column: column, Problem: problem}
	}
	if len(text) > LineBytesMax { // the last rune can cross the limit
		return &Error{Line: line, Column: column, Problem: tooLong}
	}
	return nil
}

var tooLong = "the line is longer than " + strconv.Itoa(LineBytesMax) + " bytes"

// IsControl reports whether r could change how a terminal shows the following text. These are
// control characters except tab, line and paragraph separators, and characters that change the
// direction of text.
func IsControl(r rune) bool {
	return r != '\t' && human.Unsafe(r) || unicode.Is(unicode.Bidi_Control, r)
}

// Line returns the number of the line.
func (s *Scanner) Line() int { return s.line }

// Column returns the column of the next rune.
func (s *Scanner) Column() int { return s.column }

// SkipBlanks skips spaces, tabs and comments. It reports whether anything follows.
func (s *Scanner) SkipBlanks() bool {
	for s.rest != "" && (s.rest[0] == ' ' || s.rest[0] == '\t') {
		s.advance(1)
		s.blank = true
	}
	if s.blank && strings.HasPrefix(s.rest, "#") {
		s.advance(len(s.rest))
	}
	return s.rest != ""
}

// Separator skips a semicolon. It reports whether there was one.
func (s *Scanner) Separator() bool {
	if !s.SkipBlanks() || s.rest[0] != ';' {
		return false
	}
	s.advance(1)
	s.blank = true
	return true
}

// Rest returns the rest of the line, trimmed.
func (s *Scanner) Rest() (text string, column int) {
	s.advance(len(s.rest) - len(strings.TrimLeft(s.rest, " \t")))
	text, column = strings.TrimRight(s.rest, " \t"), s.column
	s.advance(len(s.rest))
	return text, column
}

// Next returns the next word. ok is false at a semicolon, at a comment and at the end of the line.
// The error is an *Error about quotes.
func (s *Scanner) Next() (w Word, ok bool, err error) {
	if !s.SkipBlanks() || s.rest[0] == ';' {
		return Word{}, false, nil
	}
	if s.rest[0] == '"' {
		w, err = s.quoted()
		return w, err == nil, err
	}
	end := strings.IndexAny(s.rest, " \t;\"")
	if end < 0 {
		end = len(s.rest)
	}
	if s.label != "" && strings.HasPrefix(s.rest[end:], `"`) {
		before := strings.TrimLeft(s.rest[:end], "(")
		switch {
		case before == s.label && end == len(before):
			return s.labeled()
		case before == s.label || before == "":
			brackets := end - len(before)
			w = Word{Text: s.rest[:brackets], Column: s.column}
			s.advance(brackets)
			return w, true, nil
		}
	}
	w = Word{Text: s.rest[:end], Column: s.column}
	s.advance(end)
	if strings.HasPrefix(s.rest, `"`) {
		return Word{}, false, s.fail(s.rest, "a space before the double quote")
	}
	return w, true, nil
}

// labeled reads a label and the quoted word after it.
func (s *Scanner) labeled() (w Word, ok bool, err error) {
	column := s.column
	s.advance(len(s.label))
	if w, err = s.quoted(); err != nil {
		return Word{}, false, err
	}
	w.Column, w.Label = column, s.label
	return w, true, nil
}

// quoted reads a word in double quotes, with Go's escapes.
func (s *Scanner) quoted() (Word, error) {
	prefix, err := strconv.QuotedPrefix(s.rest)
	if err != nil {
		return Word{}, s.fail(s.rest, `a closing double quote, and only escapes like \n, \" and \\`)
	}
	text, _ := strconv.Unquote(prefix) // QuotedPrefix has checked it
	w := Word{Text: text, Column: s.column, Quoted: true}
	s.advance(len(prefix))
	if s.rest != "" && !strings.ContainsRune(" \t;)", rune(s.rest[0])) {
		return Word{}, s.fail(s.rest, "a space after the closing double quote")
	}
	return w, nil
}

func (s *Scanner) fail(word, expected string) error {
	return &Error{Line: s.line, Column: s.column, Word: word, Expected: expected}
}

func (s *Scanner) advance(bytes int) {
	s.column += utf8.RuneCountInString(s.rest[:bytes])
	s.rest = s.rest[bytes:]
	s.blank = false
}
