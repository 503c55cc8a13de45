package words

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Cursor reads the words of a command or condition.
type Cursor struct {
	line  int
	words []Word
	next  int
	end   int // column after the last word

	offers *Offers // only for completion
}

// NewCursor returns a cursor at the first word. end is the column for errors about missing words.
func NewCursor(line int, words []Word, end int) *Cursor {
	return &Cursor{line: line, words: words, end: end}
}

// ReadCommand reads the words up to the next separator. The error is an *Error.
func ReadCommand(s *Scanner) (*Cursor, error) {
	var all []Word
	for {
		end := s.column
		w, ok, err := s.Next()
		if err != nil {
			return nil, err
		}
		if !ok {
			c := NewCursor(s.line, all, end)
			c.offers = s.offers
			return c, nil
		}
		all = append(all, w)
	}
}

// Line returns the number of the line.
func (c *Cursor) Line() int { return c.line }

// Done reports whether there are no more words.
func (c *Cursor) Done() bool { return c.next >= len(c.words) }

// Peek returns the next word, and does not move. At the end, it returns an empty word with the
// column where another word would begin.
func (c *Cursor) Peek() Word {
	if c.Done() {
		return Word{Column: c.end}
	}
	return c.words[c.next]
}

// PeekSecond returns the word after the next one, like Peek.
func (c *Cursor) PeekSecond() Word {
	if c.next+1 >= len(c.words) {
		return Word{Column: c.end}
	}
	return c.words[c.next+1]
}

// Take returns the next word and moves past it.
func (c *Cursor) Take() Word {
	w := c.Peek()
	if !c.Done() {
		c.next++
	}
	return w
}

// TakeAll skips all remaining words.
func (c *Cursor) TakeAll() { c.next = len(c.words) }

// Accept moves past the next word if it is the keyword. doc explains the keyword in completions.
func (c *Cursor) Accept(keyword, doc string) bool {
	if c.Done() || !c.Peek().Is(keyword) {
		c.Offer(c.Peek(), Choice{Text: keyword, Doc: doc})
		return false
	}
	c.next++
	return true
}

// CutEnd removes the last words for which is returns true, such as options. It returns a cursor for
// them. An unfinished word after them belongs to them.
func (c *Cursor) CutEnd(is func(Word) bool) *Cursor {
	at := len(c.words)
	for i := at - 1; i >= c.next && (is(c.words[i]) || c.Completes(c.words[i])); i-- {
		if is(c.words[i]) {
			at = i
		}
	}
	cut := &Cursor{line: c.line, words: c.words[at:], end: c.end, offers: c.offers}
	if !cut.Done() {
		c.end = cut.Peek().Column
	}
	c.words = c.words[:at]
	return cut
}

// MayEnd is for completion. It returns the unfinished word, if the line is also complete without
// it.
func (c *Cursor) MayEnd() (Word, bool) {
	if c.offers == nil || !c.offers.End || len(c.words) == 0 {
		return Word{}, false
	}
	return c.words[len(c.words)-1], true
}

// Choose reads one of the known words. An error's text begins with what.
func (c *Cursor) Choose(what string, known []Choice) (string, error) {
	w := c.Peek()
	for _, k := range known {
		if !c.Done() && w.Is(k.Text) {
			c.next++
			return k.Text, nil
		}
	}
	c.Offer(w, known...)
	all := Texts(known)
	return "", c.Unknown(w, what+OneOf(all), all)
}

// Texts returns the words without their docs.
func Texts(all []Choice) []string {
	out := make([]string, len(all))
	for i, c := range all {
		out[i] = c.Text
	}
	return out
}

// End fails if there are more words.
func (c *Cursor) End(expected string) error {
	if c.Done() {
		return nil
	}
	if c.Completes(c.Peek()) {
		c.offers.End = true
	}
	return c.Fail(c.Peek(), expected)
}

// Fail returns an *Error about a word.
func (c *Cursor) Fail(w Word, expected string) error { return c.Unknown(w, expected, nil) }

// Unknown returns an *Error about an unknown word. It suggests the most similar known word.
func (c *Cursor) Unknown(w Word, expected string, known []string) error {
	e := &Error{Line: c.line, Column: w.Column, Word: shownWord(w), Expected: expected}
	if !w.Quoted {
		e.known = known
	}
	return e
}

// shownWord returns the word for an error. An empty quoted word must not look like the end of the
// line.
func shownWord(w Word) string {
	if w.Quoted && w.Text == "" {
		return emptyWord
	}
	return w.Text
}

// Uint reads a number from lo to hi.
func (c *Cursor) Uint(what string, lo, hi uint64) (uint64, error) {
	w := c.Peek()
	n, err := c.Number(w, what, lo, hi)
	if err == nil {
		c.Take()
	}
	return n, err
}

// Number parses a word, or a part of one, as a number from lo to hi.
func (c *Cursor) Number(w Word, what string, lo, hi uint64) (uint64, error) {
	n, ok := ParseUint(w, lo, hi)
	if ok {
		return n, nil
	}
	if _, small := ParseUint(Word{Text: w.Typed()}, 0, hi); small || w.Typed() == "" {
		c.OfferFree(w, Digits)
	}
	limit := fmt.Sprint(hi)
	switch hi {
	case math.MaxUint64:
		return 0, c.Fail(w, what+" of at most 64 bits")
	case 1 << 62:
		limit = "2^62"
	case 1<<63 - 1:
		limit = "2^63-1"
	}
	return 0, c.Fail(w, fmt.Sprintf("%s from %d to %s", what, lo, limit))
}

// ParseUint parses a number from lo to hi. Only decimal digits are allowed.
func ParseUint(w Word, lo, hi uint64) (uint64, bool) {
	if w.Quoted || strings.Trim(w.Text, "0123456789") != "" {
		return 0, false
	}
	n, err := strconv.ParseUint(w.Text, 10, 64)
	return n, err == nil && n >= lo && n <= hi
}

// Split splits unquoted words at operators and parentheses, so that spaces around them are
// optional. If several operators match, the longest one wins.
func (c *Cursor) Split(operators ...string) *Cursor {
	out := &Cursor{line: c.line, end: c.end, offers: c.offers}
	for _, w := range c.words[c.next:] {
		if w.Quoted {
			out.words = append(out.words, w)
			continue
		}
		for rest, column := w.Text, w.Column; rest != ""; {
			part := firstPart(rest, operators)
			out.words = append(out.words, Word{Text: part, Column: column})
			rest, column = rest[len(part):], column+utf8.RuneCountInString(part)
		}
	}
	return out
}

// firstPart returns the text before the first operator, or that operator if the text begins with it.
func firstPart(text string, operators []string) string {
	for i := range text {
		if op := longestPrefix(text[i:], operators); op != "" {
			return cmp.Or(text[:i], op)
		}
	}
	return text
}

func longestPrefix(s string, operators []string) string {
	best := ""
	for _, op := range operators {
		if len(op) > len(best) && strings.HasPrefix(s, op) {
			best = op
		}
	}
	return best
}
