package cond

import (
	"strings"

	"raftscope/replay/cond/words"
)

// ParseFilter parses a filter for machines and events, like "set x" or "node:n2 kind:append set x".
// Only words with a colon are conditions, and slow>5ms. All others are text to search for, in the
// order typed, so nobody finds a condition by accident. Next to a condition, a filter can also
// have "and", "or", "not" and parentheses. Words in quotes are always text. An empty filter returns
// nil. The error is an *Error.
func ParseFilter(line int, text string, s Scope) (Cond, error) {
	c, err := readLine(line, text)
	if err != nil {
		return nil, err
	}
	return ReadFilter(c, s)
}

// ReadFilter reads all remaining words as a filter, like ParseFilter.
func ReadFilter(c *words.Cursor, s Scope) (Cond, error) {
	if c.Done() {
		return nil, nil
	}
	return read(c, s, true)
}

// hasConditions reports whether any of the next words is a condition, or was meant as one.
func (p *conditionParser) hasConditions() bool {
	start := *p.Cursor
	defer func() { *p.Cursor = start }()
	for ; !p.Done(); p.Take() {
		if p.atAtom() || misspelledAtom(p.Peek()) {
			p.conditions = true
		}
	}
	return p.conditions
}

// plainText reads the words up to the next condition as one text to search for.
func (p *conditionParser) plainText() (Cond, error) {
	first, text, end := p.Peek(), "", 0
	for ; !p.Done() && !p.atAtom() && !(p.conditions && joinsConditions(p.Peek())); p.Take() {
		w := p.Peek()
		if misspelledAtom(w) {
			return nil, p.Unknown(w, atomsExpected, nearAtoms(w))
		}
		if text != "" && w.Column > end {
			text += " "
		}
		text, end = text+w.Text, after(w)
		p.offerAtoms(w)
		p.OfferFree(w, words.AnyText)
	}
	if p.Done() {
		p.offerAtoms(p.Peek())
	}
	p.atoms, p.afterAtom = append(p.atoms, first), true
	return p.says(first, text)
}

// joinsConditions reports whether a word has a meaning between conditions.
func joinsConditions(w words.Word) bool {
	return w.Is("and") || w.Is("or") || w.Is("not") || w.Is("(") || w.Is(")")
}

// misspelledAtom reports whether a word was probably meant as an atom: nodes:n2. Log lines have
// many other words with a colon.
func misspelledAtom(w words.Word) bool {
	key, value, _ := strings.Cut(w.Text, ":")
	if w.Quoted || value == "" {
		return false
	}
	var known []string
	for _, a := range atoms() {
		known = append(known, strings.TrimSuffix(a.text, ":"))
	}
	return words.Nearest(key, known) != ""
}
