package source

import (
	"go/scanner"
	"go/token"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
)

const tabWidth = 4

// Line is a line of source, as clean text without tabs.
type Line []Span

// Span is a part of a line with one color.
type Span struct {
	Text  string
	Class TokenClass
}

// TokenClass is a kind of token.
type TokenClass int

// The classes.
const (
	Plain TokenClass = iota
	Keyword
	Literal // a string, character or number
	Comment
)

// String returns the line's text.
func (l Line) String() string {
	var b strings.Builder
	for _, s := range l {
		b.WriteString(s.Text)
	}
	return b.String()
}

// split turns Go source into lines. It keeps what does not scan.
func split(raw []byte) *File {
	text := display(string(raw))
	file := token.NewFileSet().AddFile("", -1, len(text))
	var s scanner.Scanner
	s.Init(file, []byte(text), nil, scanner.ScanComments)
	f, done := &File{Lines: []Line{nil}}, 0
	for pos, tok, literal := s.Scan(); tok != token.EOF; pos, tok, literal = s.Scan() {
		if class := classOf(tok); class != Plain {
			start := file.Offset(pos)
			f.add(text[done:start], Plain)
			f.add(literal, class)
			done = start + len(literal)
		}
	}
	f.add(text[done:], Plain)
	f.Lines = f.Lines[:len(f.Lines)-1] // nothing follows the last line break
	return f
}

// display cleans a text, expands its tabs, and ends each line with a line feed.
func display(text string) string {
	var b strings.Builder
	for line := range strings.Lines(strings.TrimPrefix(text, "\ufeff")) {
		cells := strings.Split(strings.TrimRight(line, "\r\n"), "\t")
		for i, cell := range cells {
			cell = human.Clean(cell)
			b.WriteString(cell)
			if i < len(cells)-1 {
				b.WriteString(strings.Repeat(" ", tabWidth-utf8.RuneCountInString(cell)%tabWidth))
			}
		}
		b.WriteByte('\n')
	}
	return b.String()
}

func classOf(tok token.Token) TokenClass {
	switch {
	case tok == token.COMMENT:
		return Comment
	case tok.IsKeyword():
		return Keyword
	case tok.IsLiteral() && tok != token.IDENT:
		return Literal
	}
	return Plain
}

// add continues the last line with a text, which may have line breaks.
func (f *File) add(text string, class TokenClass) {
	for i, part := range strings.Split(text, "\n") {
		if i > 0 {
			f.Lines = append(f.Lines, nil)
		}
		if last := &f.Lines[len(f.Lines)-1]; part != "" {
			*last = append(*last, Span{part, class})
		}
	}
}
