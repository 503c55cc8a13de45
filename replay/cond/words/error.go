package words

import (
	"fmt"

	"raftscope/internal/base/human"
)

// emptyWord is an empty quoted word in an error.
const emptyWord = `""`

// Error is an error at a position in a line.
type Error struct {
	Line   int // from 1
	Column int // from 1, in runes

	Word     string // the wrong word; empty at the end of the command
	Expected string // what is allowed instead

	known []string // known words, to suggest one

	// Unfinished means that a later word could still fix the error. For example, an option may
	// conflict with the default of another one.
	Unfinished bool

	// Problem is the whole message if no single word is wrong, for example if the line is too long.
	Problem string
}

// Error returns "LINE:COLUMN: got "wrod", expected ...". It escapes control characters.
func (e *Error) Error() string { return fmt.Sprintf("%d:%d: %s", e.Line, e.Column, e.Message()) }

// Message returns the error without its position.
func (e *Error) Message() string {
	if e.Problem != "" {
		return e.Problem
	}
	if e.Word == "" {
		return "got nothing, expected " + e.Expected
	}
	got := human.QuoteWord(e.Word)
	if e.Word == emptyWord {
		got = emptyWord
	}
	if near := e.Suggestion(); near != "" {
		return fmt.Sprintf("unknown word %s. Did you mean %q?", got, near)
	}
	return "got " + got + ", expected " + e.Expected
}

// Suggestion returns the word that Message suggests instead of Word, or "".
func (e *Error) Suggestion() string {
	if near := Nearest(e.Word, e.known); near != e.Word {
		return near
	}
	return ""
}

// Nearest returns the known word that is most similar to a word, or "".
func Nearest(word string, known []string) string { return human.Nearest(word, known) }

// OneOf returns the known words as a phrase for Error.Expected.
func OneOf(known []string) string { return human.OneOf(known) }
