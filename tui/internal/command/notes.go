package command

import (
	"fmt"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/replay/cond/words"
)

// Bookmark is the command note at the prompt. In a scenario, that command is an event.
type Bookmark struct{ grammar.Note }

// WithBookmarks replaces the notes in a line that the user has typed.
func WithBookmarks(all []Command) []Command {
	for i, c := range all {
		if note, ok := c.(grammar.Note); ok {
			all[i] = Bookmark{note}
		}
	}
	return all
}

// Notes lists the notes, or goes to one, or changes it.
type Notes struct {
	grammar.Pos
	Number int // 0: list them
	Delete bool
	Text   string // the new one, or empty
}

func readNotes(r *grammar.Reader) Command {
	c := Notes{Pos: r.At}
	if r.Done() {
		return c
	}
	c.Number = int(r.Uint("the number of a note", 1, numberMax))
	if c.Delete = r.Word("delete", "delete the note"); c.Delete || !r.Word("edit", "replace its text") {
		return c
	}
	for r.Err == nil && (c.Text == "" || !r.Done()) {
		w := r.Peek()
		r.OfferFree(w, words.AnyText)
		if c.Text = strings.TrimSpace(c.Text + " " + human.Clean(w.Text)); c.Text == "" {
			r.Fail(w, "the new text")
		}
		r.Take()
	}
	return c
}

// String returns the command as text.
func (c Notes) String() string {
	switch {
	case c.Number == 0:
		return "notes"
	case c.Delete:
		return fmt.Sprintf("notes %d delete", c.Number)
	case c.Text != "":
		return fmt.Sprintf("notes %d edit %s", c.Number, words.Quote(c.Text))
	}
	return "notes " + strconv.Itoa(c.Number)
}
