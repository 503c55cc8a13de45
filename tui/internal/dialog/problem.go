package dialog

import (
	"errors"
	"unicode/utf8"

	"raftscope/replay/cond/words"
	"raftscope/tui/internal/prompt"
)

// problem is an error in a line, and the position of the wrong word: the characters
// from..to-1. If something is missing before from, the word is empty.
type problem struct {
	text     string
	from, to int
	meant    string // the word that text suggests; may be empty
}

// newProblem finds the word at the column of an error (see words.Error).
func newProblem(line string, err error) *problem {
	var e *words.Error
	if !errors.As(err, &e) {
		return &problem{text: err.Error()}
	}
	from := max(0, min(e.Column-1, utf8.RuneCountInString(line)))
	b := &problem{e.Message(), from, from, e.Suggestion()}
	for _, s := range prompt.SplitLine(line) {
		for _, word := range s.Words {
			if from < word.From || from >= word.To {
				continue
			}
			b.to = word.To
			// The error may be in a part of the word, as between operators.
			if n := utf8.RuneCountInString(e.Word); n > 0 && !word.Quoted {
				b.to = min(b.to, from+n)
			}
			return b
		}
	}
	return b
}
